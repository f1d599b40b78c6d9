/** Refuses a plan that piles up siblings without end. */
import type { Sentence } from '#model/sentence.ts';
import type { Scenario } from '#model/trace.ts';
import { isWrite, keyOf } from '#protocols/ring/node/commands.ts';
import { conflicts } from '#protocols/ring/node/settings.ts';
import { inputError } from '#protocols/ring/strings/errors.ts';
import { MAX_VALUES_PER_KEY, plannedRequests } from '#protocols/shared/conflicts/text/planned-requests.ts';
import { ringCommands } from './commands.ts';

/** A write replaces only the versions that its client has read. */
export function planProblem(scenario: Scenario): Sentence | null {
  if (conflicts(scenario) !== 'siblings') return null;
  const keys = new Map<string, { readonly written: number; readonly replaced: number }>();
  /** How many writes of a key came before a client's latest read of it, keyed like `c1 x`. */
  const read = new Map<string, number>();
  for (const [client, command, readsFirst] of plannedRequests(scenario, ringCommands)) {
    const key = keyOf(command);
    if (key === null) continue;
    const { written, replaced } = keys.get(key) ?? { written: 0, replaced: 0 };
    if (!isWrite(command)) {
      read.set(`${client} ${key}`, written);
      continue;
    }
    if (readsFirst && command.blind !== true) read.set(`${client} ${key}`, written);
    const seen = command.blind === true ? 0 : (read.get(`${client} ${key}`) ?? 0);
    const next = { written: written + 1, replaced: Math.max(replaced, seen) };
    if (next.written - next.replaced > MAX_VALUES_PER_KEY)
      return inputError((says, _language, names) => says.tooManySiblings(key, MAX_VALUES_PER_KEY, names)).said;
    keys.set(key, next);
  }
  return null;
}
