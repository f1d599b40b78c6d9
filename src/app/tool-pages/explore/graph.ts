/** The full graph of a small state space. */
import type { Drawing } from '#checks/explore/graph.ts';
import type { Choice } from '#model/choice.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import { endsOf, RESET } from '#model/world.ts';

export type StateGraph = Drawing;

/** The maximum number of states that can be drawn. */
export const DRAWABLE = 500;

/** Formats a value with one field per line, indenting nested values and omitting quotes and brackets. */
export function linesOf(value: Plain): string {
  return JSON.stringify(value, null, 1)
    .replace(/^\s*[[\]{}]+,?$/gm, '')
    .replace(/[[{]$|,$|"/gm, '')
    .replace(/\n{2,}/g, '\n')
    .trim();
}

/** A transition in a plugin's state space: the choice, and the message that it consumes. */
export interface Step {
  readonly choice: Choice;
  readonly packet: { readonly from: NodeId; readonly to: NodeId; readonly message: unknown } | null;
}

/** Parses a transition label such as `deliver n1>n2#1 {"type":"RequestVote"}`. */
export function stepOf(action: string): Step {
  const end = action.indexOf(' {');
  const choice = parse(end < 0 ? action : action.slice(0, end));
  if (end < 0 || !('packet' in choice)) return { choice, packet: null };
  const message = JSON.parse(action.slice(end + 1)) as { readonly type?: string };
  const [from, to] = endsOf(choice.packet);
  // The kernel's reset message is recognised by object identity.
  return { choice, packet: { from, to, message: message.type === RESET.type ? RESET : message } };
}
