/** Converts the comparison on screen to and from a link or a file. */
import type { Lab } from '#app/lab.ts';
import type { Link } from '#app/share/codec.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { explain } from '#app/share/strings/strings.ts';
import { appStrings } from '#app/strings/en.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { Comparison } from './comparison.ts';
import { secondRunInFile, writePair } from './pair-file.ts';
import { encodePair, secondRunIn } from './pair-link.ts';
import { mapPair } from './pair.ts';
import { openBeside } from './start.ts';
import { comparisonStrings } from './strings/en.ts';

type Source = 'link' | 'file';

export function linkToPair(comparison: Comparison): Promise<Link> {
  return encodePair(...onScreen(comparison));
}

export function fileOfPair(comparison: Comparison): string {
  return writePair(...onScreen(comparison));
}

function onScreen({ labs, store }: Comparison) {
  const states = mapPair(labs, (lab) => lab.store.getState());
  return [states, Math.min(...states.map(({ time }) => time)), store.getState().locked] as const;
}

/** Opens run B next to run A, which is already on screen and stays there even if B cannot be opened. */
export async function openSecondRun(
  lab: Lab,
  plugins: readonly PluginSource[],
  kind: Source,
  text: string,
): Promise<void> {
  const second = kind === 'link' ? secondRunIn(text) : secondRunInFile(text);
  if (second === null) return;
  const opened = await lab.fetched('', second.open(plugins));
  if (opened === null) return;
  if (opened.plugin === null) return report(lab, kind, opened.loadError);
  const task = async (): Promise<void> => {
    const { problem } = lab.store.getState();
    const { comparison, loadError } = await openBeside(lab, opened.plugin, opened.shared);
    comparison.setLocked(second.locked);
    const states = mapPair(comparison.labs, ({ store }) => store.getState());
    // The event positions take priority: the time is clamped between the later of them and the next event.
    const next = Math.min(second.time ?? 0, ...comparison.labs.map(({ run }) => run.nextEvent()));
    await comparison.show([states[0].cursor, states[1].cursor], Math.max(next, states[0].time, states[1].time));
    lab.showProblem(problem);
    report(lab, kind, loadError ?? opened.loadError);
  };
  await lab.screen.act(lab.run, task, undefined);
}

function report(lab: Lab, kind: Source, loadError: LoadError | null): void {
  if (loadError === null) return;
  const { language } = lab.store.getState();
  const detail = appStrings[language].sentence(explain(loadError, language));
  lab.showProblem({ kind, title: comparisonStrings[language].problems.secondRun[kind], detail });
}
