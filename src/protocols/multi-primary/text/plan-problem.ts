/** Refuses a plan that makes a set too large. */
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { isCommand } from '#protocols/multi-primary/node/commands.ts';
import { inputError } from '#protocols/multi-primary/strings/errors.ts';
import { MAX_VALUES_PER_KEY, plannedRequests } from '#protocols/shared/conflicts/text/planned-requests.ts';
import { commands } from './commands.ts';

/** A removed element counts too, because it leaves a tombstone. */
export function planProblem(scenario: Scenario): Sentence | null {
  const sets = new Map<string, Set<string>>();
  for (const [, command] of plannedRequests(scenario, commands)) {
    if (!isCommand(command) || (command.op !== 'add' && command.op !== 'remove')) continue;
    const { key, value } = command;
    const elements = (sets.get(key) ?? new Set<string>()).add(value);
    if (elements.size > MAX_VALUES_PER_KEY)
      return inputError((says) => says.tooManyElements(key, MAX_VALUES_PER_KEY)).said;
    sets.set(key, elements);
  }
  return null;
}
