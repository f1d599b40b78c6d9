/** What the user's actions do to the scenario's plan, which the page calls the script. */
import { momentOf, type RunState } from '#app/state.ts';
import type { Choice } from '#model/choice.ts';
import { isHeldRequest, linesAhead } from '#model/detours.ts';
import { endsWorkload, parseIfValid } from './commands.ts';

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
