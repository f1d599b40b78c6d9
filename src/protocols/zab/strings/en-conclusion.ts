/** The English conclusion of a ZAB run. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const en = {
  looking: (nodes: Nodes, isCutOff: boolean) =>
    `${does(nodes, 'is', 'are')} ${isCutOff ? 'cut off and ' : ''}still LOOKING.`,
  votesDiffer: (nodes: Nodes) =>
    `${does(nodes, 'is', 'are')} still LOOKING, and the votes that the others report do not match.`,
  notServing: (nodes: Nodes, isCutOff: boolean) =>
    `${does(nodes, 'is', 'are')} ${isCutOff ? 'cut off and ' : ''}not serving clients.`,
  unreachable: (candidate: NodeId, nodes: Nodes) =>
    `${candidate} keeps being elected but cannot lead, because it is cut off from ${nodeList(nodes)}.`,
  wonByHistory: (leader: NodeId, losers: Nodes) =>
    `${leader} beat ${nodeList(losers)} despite its lower id, because its history was more recent.`,
  leftOut: (writes: Writes, epoch: number) => `epoch ${epoch} began without ${writes.length === 1 ? 'it' : 'them'}`,
  why: 'A proposal is lost once a later epoch starts broadcasting without it.',
};

export const zabConclusionStrings = defineStrings('zab-conclusion', en);
