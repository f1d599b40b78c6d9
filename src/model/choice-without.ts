/** Adapts a choice to a cluster with one node fewer. Shrinking and random tests remove nodes. */
import { nodesOf, withFields, type NodeField, type Value } from './choice-nodes.ts';
import type { Choice } from './choice.ts';
import type { NodeId } from './protocol.ts';
import { endsOf } from './world.ts';

/** Each function returns null if nothing is left of the field. */
const WITHOUT: { readonly [F in NodeField]: (value: Value<F>, gone: NodeId) => Value<F> | null } = {
  node: (id, gone) => (id === gone ? null : id),
  to: (id, gone) => (id === gone ? null : id),
  packet: (id, gone) => (endsOf(id).includes(gone) ? null : id),
  before: (input, gone) => (endsOf(input).includes(gone) ? null : input),
  links: (links, gone) =>
    atLeast(
      1,
      links.filter((link) => !endsOf(link).includes(gone)),
    ),
  groups: (groups, gone) =>
    atLeast(
      2,
      groups.map((group) => group.filter((id) => id !== gone)).filter((group) => group.length > 0),
    ),
};

/** Returns what is left of the choice after a node is removed, or null if nothing is. */
export function choiceWithout(choice: Choice, gone: NodeId): Choice | null {
  if (!nodesOf(choice).includes(gone)) return choice;
  // A request that named the server to ask first may go to any server.
  if (choice.type === 'request' && choice.to === gone) {
    const { to: _, ...anybody } = choice;
    return choiceWithout(anybody, gone);
  }
  let left = true;
  const rest = withFields(choice, (field, value) => {
    const some = WITHOUT[field](value, gone);
    if (some === null) left = false;
    return some;
  });
  return left ? rest : null;
}

function atLeast<T>(count: number, list: readonly T[]): readonly T[] | null {
  return list.length < count ? null : list;
}
