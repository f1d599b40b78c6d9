/** The English conclusion of a Raft run. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, writesDo } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const cutOffAnd = (nodes: Nodes, isCutOff: boolean): string =>
  isCutOff ? does(nodes, 'is cut off and keeps', 'are cut off and keep') : does(nodes, 'keeps', 'keep');

const en = {
  raisesTerm: (nodes: Nodes, isCutOff: boolean) =>
    `${cutOffAnd(nodes, isCutOff)} raising ${nodes.length === 1 ? 'its term' : 'their terms'}.`,
  asksInVain: (nodes: Nodes, isCutOff: boolean) => `${cutOffAnd(nodes, isCutOff)} trying to get elected.`,
  displaced: (writes: Writes, by: NodeId) =>
    `${writesDo(writes)} lost, because ${by} has committed ${writes.length === 1 ? 'a conflicting entry' : 'conflicting entries'}`,
  skipped: (writes: Writes) =>
    `${writesDo(writes, 'was', 'were')} not executed, because the session had expired or moved on`,
  why: (count: number) =>
    count === 0
      ? 'No entry is committed yet.'
      : `The log is committed up to entry ${count}, and an entry that conflicts with that part is lost.`,
};

export const raftConclusionStrings = defineStrings('raft-conclusion', en);
