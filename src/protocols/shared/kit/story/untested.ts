/** Finds the fault or repair that no request has tested yet. */
import { CATEGORY } from '#model/choice.ts';
import { serversIn } from '#model/servers.ts';
import type { EndOfRun } from '#model/story/conclusion.ts';
import type { Identified } from '#model/wording.ts';

/** The event of the latest fault, repair or operator's command, if it came after event `requested`. */
export function untestedChange({ moments, scenario }: EndOfRun, requested: number): number | null {
  const change = moments.slice(requested + 1).findLast(({ choice, world }) => {
    if (choice === null) return false;
    if (choice.type === 'request') return serversIn(world, scenario).includes(choice.node);
    // Every node begins with a restart.
    if (choice.type === 'restart') return world.nodes[choice.node]!.boots > 1;
    return CATEGORY[choice.type] === 'fault' || CATEGORY[choice.type] === 'repair';
  });
  return change?.world.seq ?? null;
}

/** A question is asked only once, but each change makes it a new one. */
export const askAfter = (change: number, { id, text }: Identified): Identified => ({ id: `${id}-${change}`, text });
