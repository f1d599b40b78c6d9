/** Requests that are typed into the search. */
import type { Lab } from '#app/lab.ts';
import type { TypedLine } from '#app/play/faults/typed-line.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { momentOf } from '#app/state.ts';
import { clientsIn } from '#model/clients.ts';
import type { TypedRequest } from './send.ts';

/**
 * The request that the line sends now, if it takes the same route as the dialog's. A line that begins with `request` is
 * carried out as it is written, and so is every line in an exercise.
 */
export function requestIn(lab: Lab, { choice, at }: TypedLine, typed: string): TypedRequest | null {
  if (at !== null || choice.type !== 'request' || choice.held || controllerOf(lab).exercise !== null) return null;
  const { node, to = null, command } = choice;
  const state = lab.store.getState();
  const { world } = momentOf(state);
  const words = typed.trim().split(/[\s>:]+/);
  if (!clientsIn(world, state.branch.scenario).includes(node)) return null;
  if (words[0]!.toLowerCase() === 'request' || (to !== null && !(to in world.nodes))) return null;
  const anyClient = !words.includes(node);
  return { command, client: node, to, anyClient };
}
