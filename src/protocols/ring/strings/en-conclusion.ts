/** The English conclusion of a run of the ring. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, shortList, writesDo } from '#model/strings/en-phrases.ts';
import { withCause } from '#model/wording.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const en = {
  noRing: 'No server is on the ring.',
  joined: (nodes: Nodes) => `${does(nodes, 'has', 'have')} joined the ring.`,
  left: (nodes: Nodes) => `${does(nodes, 'is', 'are')} no longer on the ring.`,
  noValue: (key: string) => `No server stores ${key}.`,
  version: (key: string, values: readonly string[]) =>
    values.length === 1
      ? `${key} = ${values[0]}`
      : `${values.length === 0 ? 'The deletion' : 'The full set of versions'} of ${key}`,
  upToDate: (version: string, replicas: Nodes) =>
    `${version} is on ${replicas.length === 1 ? `its only replica, ${replicas[0]}` : replicas.length === 2 ? 'both replicas' : `all ${replicas.length} replicas`}.`,
  behind: (version: string, current: Nodes, behind: Nodes) =>
    current.length === 0
      ? `${version} is on none of its replicas.`
      : `${version} is on ${nodeList(current)}, but not on ${nodeList(behind, 'or')}.`,
  keepsHint: (node: NodeId, home: NodeId, hasCopy: boolean) =>
    `${node} keeps a hint${hasCopy ? `, because ${home}’s copy was not confirmed` : ` for ${home}`}.`,
  conflict: (key: string, values: readonly string[], isCauseKnown: boolean) =>
    `${shortList(values.map((value) => `${key} = ${value}`))} conflict${isCauseKnown ? `, because each was written without having read the ${values.length === 2 ? 'other' : 'others'}` : ''}.`,
  readFailed: (client: NodeId, node: NodeId, count: number, needs: number) =>
    `${client}’s read failed, because ${node} got ${count} of the R = ${needs} responses that it needs.`,
  writeUnconfirmed: (client: NodeId, key: string, needs: number) =>
    `${client}’s write to ${key} missed its quorum: fewer than W = ${needs} replicas confirmed it.`,
  succeeded: (client: NodeId) => `${client}’s write succeeded all the same.`,
  resolve: 'They are all kept until a client reads them and writes a new value.',
  cameBack: (write: string, node: NodeId) =>
    withCause(`The acknowledged write ${write} was on no disk for a while`, `, after ${node} lost the last copy.`),
  stored: (writes: Writes, owners: Nodes, hinted: Nodes) =>
    `${writesDo(writes)} stored ${[...(owners.length === 0 ? [] : [`on ${nodeList(owners)}`]), ...(hinted.length === 0 ? [] : [`as a hint on ${nodeList(hinted)}`])].join(', and ')}`,
  overwritten: (writes: Writes) => `${writesDo(writes, 'has', 'have')} been overwritten`,
  inTransit: (writes: Writes) => `${writesDo(writes)} still open: on no disk, but still being passed on`,
  lost: (writes: Writes) => `${writesDo(writes)} lost, because no server has a copy`,
  questions: {
    crash: 'Does the request succeed?',
    isolate: 'Where do the copies go?',
    write: 'Which servers store it?',
  },
};

export const ringConclusionStrings = defineStrings('ring-conclusion', en);
