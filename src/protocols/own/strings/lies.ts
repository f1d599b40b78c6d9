/** The words for the lies of a Byzantine server. */
import { joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { nodeNames } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];
type Change = { readonly field: string; readonly sent: string; readonly correct: string };

export const lieStrings = defineStrings('own-protocol-lies', {
  title: (node: NodeId) => `${node} lies`,
  round: 'Lie',
  reply: 'reply',
  label: (content: string | null) => (content === null ? 'lie' : `lie: ${content}`),
  altered(node: NodeId, to: Nodes, type: string, changes: readonly Change[], spared: Nodes): string {
    const values = changes.map(({ field, sent, correct }) => `${field} “${sent}”, not “${correct}”`);
    const others = spared.length === 0 ? '' : `, which it sends to ${nodeNames(spared)}`;
    return `${node} lies to ${nodeNames(to)}: its ${type} has ${joinList(values)}${others}.`;
  },
  moreChanges: (count: number) => `It also alters ${quantity(count, 'other field')}.`,
  matched: {
    name: 'Reply',
    text: (client: NodeId, from: Nodes, command: string, result: string | null) =>
      `${client} has f + 1 matching replies, from ${nodeNames(from)}, so it accepts that “${command}” ${result === null ? 'succeeded' : `returned ${result}`}.`,
  },
  invented: (node: NodeId, to: Nodes, type: string) =>
    `${node}’s ${type} to ${nodeNames(to)} is one that a correct server would not send.`,
  withheld: (node: NodeId, to: Nodes, type: string) => `${node} withholds its ${type} from ${nodeNames(to)}.`,
});
