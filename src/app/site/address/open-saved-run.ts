/** Puts the run of a link or a file on screen, and reports any problem with it. */
import { joinSentences } from '#base/prose.ts';
import type { PluginSource } from '#model/plugin.ts';
import { placeIn } from '#app/learn/guide/place-in-run.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Opened } from '#app/share/shared.ts';
import { appStrings } from '#app/strings/en.ts';
import { showPictureOfLink } from './screen-place.ts';
import { originalNamed, scenarioIdOf } from '#app/play/scenarios/scenario-id.ts';

import { decodeLink } from '#app/share/codec.ts';
import { explain, shareStrings } from '#app/share/strings/strings.ts';

/** Returns false if nothing was opened. */
export async function openRunOfLink(lab: Lab, plugins: readonly PluginSource[], fragment: string): Promise<boolean> {
  const parameters = new URLSearchParams(fragment.slice(1));
  const opened = await lab.fetched('', decodeLink(plugins, fragment));
  if (opened === null) return true;
  const shown = await openWhatCanBe(lab, opened, 'link', parameters);
  const [question, { branch }] = [parameters.get('ask'), lab.store.getState()];
  if (shown && question !== null)
    await (await import('./question-in-link.ts')).showQuestionOfLink(lab, branch, question);
  if (shown && parameters.has('b'))
    await (await import('#app/play/compare/address.ts')).openSecondRun(lab, plugins, 'link', fragment);
  return shown;
}

/** Opens as much of the run as can be recovered, and resumes its guide if the link has a position in one. */
export async function openWhatCanBe(
  lab: Lab,
  opened: Opened,
  kind: 'link' | 'file',
  parameters = new URLSearchParams(),
): Promise<boolean> {
  type Kept = (typeof shareStrings.en)['kept'];
  const report = (loadError: NonNullable<Opened['loadError']>, rest: (kept: Kept) => string): void =>
    lab.showProblem((language) => {
      const { problems, sentence } = appStrings[language];
      // A run from a newer version is not damaged, so there is nothing to recover.
      const kept = loadError.kind === 'newer-version' ? [] : [rest(shareStrings[language].kept)];
      // A file names settings by their keys, and its author has to find them there.
      const detail = joinSentences([
        sentence(explain(loadError, language, kind === 'link' ? opened.plugin : null)),
        ...kept,
      ]);
      return { kind, title: problems[kind], detail };
    });
  if (opened.plugin === null) {
    report(opened.loadError, (kept) => kept.nothing);
    return false;
  }
  const { plugin, omittedFixes } = opened;
  const shared = { ...opened.shared, provenance: { ...opened.shared.provenance, omittedFixes } };
  const place = placeIn(plugin, shared.trace.scenario, parameters.get('g'));
  const story = parameters.get('story');
  const source =
    place?.scenarioId ??
    (story === '' ? null : (originalNamed(plugin, story) ?? scenarioIdOf(plugin, shared.trace.scenario)));
  const { embedded, preferences } = lab.store.getState();
  // The run opens without its guide if guides are turned off or the lab is embedded.
  const isGuided = place !== null && !embedded && preferences.guides;
  const open = async (): Promise<void> => {
    const loadError = (await lab.openShared(plugin, shared, source)) ?? opened.loadError;
    showPictureOfLink(lab, parameters);
    const { length } = lab.store.getState();
    if (loadError !== null)
      report(loadError, (kept) =>
        loadError.kind === 'differs' ? kept.whole : length > 1 ? kept.upTo(length - 1) : kept.scenario,
      );
    else if (isGuided) await (await import('#app/learn/open/guide.ts')).startGuide(lab, place);
  };
  controllerOf(lab).enter();
  await (isGuided ? controllerOf(lab).whileLoading(open) : open());
  return true;
}
