/** Starts the guide for a newly opened run, using the written one if it exists and generating one otherwise. */
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { ScenarioPreset } from '#model/scenario-preset.ts';
import type { Guide } from '#model/story/guide.ts';
import type { Language } from '#model/language.ts';
import type { Lab } from '#app/lab.ts';
import { followLanguage } from './language.ts';
import { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import type { GuideOptions } from '#app/learn/guide/guide-state.ts';
import type { GuidePlace } from '#app/learn/guide/place.ts';
import { withRuleHints } from '#app/learn/guide/rule-hints.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';

/** Loaded lazily, because the introduction has a written guide and should not wait for the generator. */
const made = () => import('#app/learn/guide/plain-guide.ts');

/**
 * Starts the guide for the scenario on screen, from the beginning or a saved position. Returns null if another run was
 * opened in the meantime.
 */
export async function startGuide(lab: Lab, said: GuidePlace | null = null): Promise<GuidePlayer | null> {
  const { plugin, scenarioId: id } = lab.store.getState();
  const preset = plugin.scenarios.find((other) => other.id === id);
  if (preset === undefined) return null;
  return lead(lab, (language) => guideFor(plugin, preset, language), { until: preset.until }, said);
}

/**
 * Starts a guide from the beginning of the run to its violation. Returns null if another run was opened in the
 * meantime.
 */
export async function startViolation(lab: Lab, property: string): Promise<GuidePlayer | null> {
  const { plugin, branch } = lab.store.getState();
  const until = branch.moments.at(-1)!.world.now;
  const run = { plugin, trace: lab.trace(), until, violates: property };
  return lead(lab, (language) => made().then(({ guideWithoutRule }) => guideWithoutRule(run, language)), { until });
}

/**
 * Starts a guide for the run on screen. `make` is called again whenever the language changes. Returns null if another run
 * was opened in the meantime.
 */
export async function lead(
  lab: Lab,
  make: (language: Language) => Promise<Guide>,
  options: Omit<GuideOptions, 'ended'>,
  said: GuidePlace | null = null,
): Promise<GuidePlayer | null> {
  const { branch, language } = lab.store.getState();
  const guide = await make(language);
  const before =
    said === null
      ? null
      : await (await import('#app/learn/guide/resume.ts')).resumed(guide, lab.store.getState(), said, options);
  if (lab.store.getState().branch !== branch) return null;
  const controller = controllerOf(lab);
  const player: GuidePlayer = new GuidePlayer(lab, guide, {
    ...options,
    ended: (run) => controller.ended(player, run),
  });
  const translate = followLanguage(lab, language, make, (translated) => player.translate(translated));
  controller.enter({ kind: 'guide', player, translate });
  if (before === null) await player.begin();
  else player.resume(before);
  return player;
}

async function guideFor(plugin: ProtocolPlugin, preset: ScenarioPreset, language: Language): Promise<Guide> {
  const written = (await plugin.guides?.(preset.id))?.[language][preset.id];
  if (written !== undefined) return withRuleHints(written, plugin, language);
  return (await made()).guideOfScenario(plugin, preset, language);
}
