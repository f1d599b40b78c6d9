/** The English conclusion of a run of the ring. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, writesDo } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const en = {
  noRing: 'No server is on the ring.',
  joined: (nodes: Nodes) => `${does(nodes, 'has', 'have')} joined the ring.`,
  left: (nodes: Nodes) => `${does(nodes, 'is', 'are')} no longer on the ring.`,
  noValue: (key: string) => `No server stores ${key}.`,
  upToDate: (key: string, replicas: Nodes) =>
    `${key} is up to date on ${replicas.length === 1 ? 'its only replica' : 'all its replicas'}, ${nodeList(replicas)}.`,
  behind: (key: string, current: Nodes, behind: Nodes) =>
    current.length === 0
      ? `No replica of ${key} is up to date.`
      : `${key} is up to date on ${nodeList(current)}, but not on ${nodeList(behind, 'or')}.`,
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
