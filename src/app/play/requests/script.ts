/** What the user's actions do to the scenario's plan, which the page calls the script. */
import { findDifference } from '#app/share/scenario-difference.ts';
import { momentOf, type RunState } from '#app/state.ts';
import type { Choice } from '#model/choice.ts';
import { isHeldRequest, linesAhead } from '#model/detours.ts';
import { isOwnName } from '#model/own-name.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { endsWorkload, parseIfValid } from '#app/plugins/command-kinds.ts';

type At = Pick<RunState, 'branch' | 'cursor'>;

/** The lines that are still to come, including the requests that wait for a leader. */
export function remainingLines(at: At): readonly Choice[] {
  const { world } = momentOf(at);
  const waiting = world.postponed?.requests.filter((one) => !isHeldRequest(one)) ?? [];
  return [...waiting, ...linesAhead(at.branch.scenario, world)];
}

/** The choices of Stop the script. A workload that the script would have stopped later stops now, or it would never end. */
export function stopScript(at: At): readonly Choice[] {
  const stops = remainingLines(at).filter((line) => {
    const command = line.type === 'request' ? parseIfValid(at.branch.plugin.commands, line.command) : null;
    return endsWorkload(command);
  });
  return [...stops, { type: 'skip', lines: 'rest' }];
}

/**
 * The choice with which the user's write takes the place of the requests in a subject's first story, if any are left.
 * `original` is run A of a comparison, whose story run B may play in another protocol.
 */
export function cancelStoryRequests(at: RunState, original: RunState = at): readonly Choice[] {
  const isDue = remainingLines(at).some(({ type }) => type === 'request') && [at, original].some(isFirstStory);
  return isDue ? [{ type: 'skip', lines: 'requests' }] : [];
}

/** After a change of its start, and in a file, a changed story can only be recognised by its plan. */
function isFirstStory({ branch: { plugin, scenario }, original: { scenarioId } }: RunState): boolean {
  if (isOwnName(scenario.protocol)) return false;
  const story = openingScenario(plugin);
  if (scenarioId !== null) return scenarioId === story.id;
  return (
    findDifference(plugin.protocol, story.scenario, scenario, ['servers', 'stopped', 'disks', 'config', 'off']) === null
  );
}
