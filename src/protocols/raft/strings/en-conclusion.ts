/** The English conclusion of a Raft run. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, writesDo } from '#model/strings/en-phrases.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

const cutOffAnd = (nodes: Nodes, isCutOff: boolean): string =>
  isCutOff ? does(nodes, 'is cut off and keeps', 'are cut off and keep') : does(nodes, 'keeps', 'keep');

const en = {
  raisesTerm: (nodes: Nodes, isCutOff: boolean) =>
    `${cutOffAnd(nodes, isCutOff)} raising ${nodes.length === 1 ? 'its term' : 'their terms'}.`,
  asksInVain: (nodes: Nodes, isCutOff: boolean) => `${cutOffAnd(nodes, isCutOff)} trying to get elected.`,
  displaces: (leader: NodeId) => `the new leader, ${leader}, committed another entry`,
  votedAnyway: (voters: Nodes, leader: NodeId) =>
    `${nodeList(voters)} had the write, and voted for ${leader} only because a rule is switched off.`,
  disrupts: (node: NodeId) => `${node} does not know that it was removed, so its elections keep deposing the leader.`,
  remedy: (node: NodeId) => `To stop this, shut ${node} down, or switch on pre-vote and check-quorum.`,
  stalledChange: (need: number, voters: number, missing: Nodes) =>
    `The membership change cannot commit: it needs ${need} of ${voters} voters, and ${does(missing, 'is', 'are')} out of reach.`,
  stuck: (nodes: Nodes, leader: NodeId) =>
    `${does(nodes, 'lacks entries that it', 'lack entries that they')} once acknowledged, and cannot catch up until ${leader} is replaced or sends a snapshot.`,
  recovered: (survivor: NodeId) => `${survivor} forced a new cluster, which has every write acknowledged until then.`,
  oldMustStayDown: 'If a majority of the old members returns, there will be two clusters.',
  twoClusters: (survivor: NodeId) => `There are two clusters, because ${survivor} was forced to start a new one.`,
  bothCommit: (old: Nodes, fresh: Nodes) =>
    `The old one has ${nodeList(old)}, and the new one has ${nodeList(fresh)}. Each commits its own writes.`,
  lostByForcing: (writes: Writes, survivor: NodeId) =>
    `${writesDo(writes, 'was acknowledged, but is', 'were acknowledged, but are')} lost: ${survivor} forced a new cluster without ${writes.length === 1 ? 'it' : 'them'}.`,
  missedBySurvivor: (writes: Writes, survivor: NodeId) =>
    `${writesDo(writes)} lost, because ${survivor} forced a new cluster without ${writes.length === 1 ? 'it' : 'them'}`,
  onlyInOld: (writes: Writes) => `${writesDo(writes)} committed only in the old cluster`,
  onlyInNew: (writes: Writes) => `${writesDo(writes)} committed only in the new cluster`,
  loseEntry: 'Does the write still commit?',
  endDisruption: 'Does a leader last now?',
  unstable: (count: number) => `No leader lasts: new elections have deposed ${count} in a row.`,
  forcedElection: (node: NodeId) =>
    `${node} raised its term while it was cut off from the leader, and that later forced an election.`,
  wasUnstable: (count: number) => `Earlier, new elections deposed ${count} leaders in a row.`,
  skipped: (writes: Writes) =>
    `${writesDo(writes, 'was', 'were')} not executed, because the session had expired or moved on`,
  why: (count: number) =>
    count === 0
      ? 'No entry is committed yet.'
      : `The log is committed up to entry ${count}, and an entry that conflicts with that part is lost.`,
};

export const raftConclusionStrings = defineStrings('raft-conclusion', en);
