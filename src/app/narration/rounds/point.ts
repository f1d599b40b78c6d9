/** A scenario's description as its ending. It is written for one exact run, so any change rules it out. */
import type { Branch } from '#app/run/branch.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { Millis } from '#model/protocol.ts';
import { openingScenario, versionsOf } from '#model/scenario-preset.ts';
import type { Round } from '#model/story/story.ts';
import type { Voice } from './voice.ts';

export interface Point {
  readonly text: string;
  /** The time at which the scenario ends. A workload may go on beyond it. */
  readonly until: Millis;
}

/** `rounds` lead up to event `seq`. They must include the scenario's main event, which shows that the description came true. */
export function findPoint(
  { plugin, language }: Voice,
  branch: Branch,
  rounds: readonly Round[],
  seq: number,
): Point | null {
  if (branch.script.some(([after]) => after < seq)) return null;
  if (!rounds.some(({ key, to }) => key === 'event' && to <= seq)) return null;
  // `isScenarioOf` would overlook a change to one of the newer rules or settings.
  const preset = plugin.scenarios.find((one) =>
    versionsOf(one).some(
      (version) =>
        version.plan.length === branch.scenario.plan.length &&
        findDifference(plugin.protocol, version, branch.scenario) === null &&
        // The description does not fit a former version with another seed or plan.
        findDifference(plugin.protocol, version, one.scenario, ['config']) === null,
    ),
  );
  // The first story and its unlisted predecessors show the normal case, whose point is the final state.
  if (preset === undefined || preset.unlisted || preset === openingScenario(plugin)) return null;
  return { text: plugin.strings[language].scenarios[preset.id]!.watch, until: preset.until };
}
