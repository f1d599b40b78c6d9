/** The English outlook and conclusion of a multi-primary run. */
import { joinList } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, shortList, writesDo } from '#model/strings/en-phrases.ts';
import { defineStrings } from '#model/language.ts';
import { withCause, type Explained } from '#model/wording.ts';
import type { Loss } from '#protocols/multi-primary/verify/updates.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];
type Value = string | null;

const copy = (key: string, value: Value): string => (value === null ? `the deletion of ${key}` : `${key} = ${value}`);

function whyLost(node: NodeId, loss: Loss | null): string {
  if (loss === null) return `${node} lost its only copy`;
  const { key, kept, excuse, timestamps } = loss;
  if (excuse === 'type-conflict') return `another server gave ${key} a different type`;
  if (timestamps === null) return `${node} dropped it in a merge`;
  const winner =
    kept === null
      ? copy(key, kept)
      : `the ${excuse === 'last-writer-wins' ? 'concurrent' : 'older'} ${copy(key, kept)}`;
  return `${winner} ${timestamps[0] === timestamps[1] ? 'won the tie-break' : 'has a later timestamp'}`;
}

export const conflictStrings = defineStrings('multi-primary-conclusion', {
  noneRunning: 'Clients cannot write, because no server is running.',
  accept: (nodes: Nodes) => `${does(nodes, 'accepts', 'each accept')} writes without waiting for another server.`,
  split: 'Each side of the partition still accepts writes, so they can conflict.',
  agree: (values: readonly (readonly [string, Value])[]) =>
    values.length === 0
      ? 'No server has any data.'
      : `All servers agree on ${shortList(values.map((one) => copy(...one)))}.`,
  behind: (nodes: Nodes, keys: readonly string[]) =>
    `${does(nodes, 'is', 'are')} missing updates of ${shortList(keys)}.`,
  lost: (write: string, node: NodeId, loss: Loss | null) =>
    withCause(`The acknowledged write ${write} was lost`, `, because ${whyLost(node, loss)}.`),
  conflict(
    key: string,
    copies: readonly { readonly node: NodeId; readonly value: Value }[],
    isFinal: boolean,
  ): Explained {
    const values = joinList(copies.map(({ node, value }) => `${node} has ${copy(key, value)}`));
    return isFinal
      ? withCause(values, ', although both received the same writes.')
      : { text: `Concurrent writes conflict: ${values}.` };
  },
  siblings: (key: string, values: readonly string[]) =>
    `Concurrent writes conflict, so ${key} keeps ${shortList(values)} as siblings.`,
  overdrawn: (key: string, total: number) =>
    withCause(`The counter ${key} falls to ${total}`, ', because each server checked only its own copy.'),
  stale: (client: NodeId, node: NodeId, key: string, value: Value) =>
    `${client} ${value === null ? `found no value for ${key}` : `read the stale ${key} = ${value}`}, because ${node} had missed an acknowledged write.`,
  stored: (writes: Writes, nodes: Nodes) =>
    `${writesDo(writes)} stored ${nodes.length === 1 ? 'only ' : ''}on ${nodeList(nodes)}`,
  overwritten: (writes: Writes) => `${writesDo(writes, 'was', 'were')} overwritten`,
  gone: (writes: Writes) => `${writesDo(writes)} lost`,
  questions: {
    isolate: 'Does it still accept writes?',
    write: 'Which servers get the write?',
    merge: 'How is the conflict resolved?',
    conflict: 'Will the writes conflict?',
  },
});
