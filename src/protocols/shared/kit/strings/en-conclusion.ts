/** The English conclusion of a replicated log, and the sentences about servers that every conclusion uses. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { does, nodeList, writesDo } from '#model/strings/en-phrases.ts';
import { withCause } from '#model/wording.ts';

type Nodes = readonly NodeId[];
type Writes = readonly string[];

/** Why a server could not take part. */
export interface Absence {
  readonly node: NodeId;
  readonly kind: 'down' | 'unreplicated' | 'paused' | 'disk' | 'cut';
}

const en = {
  steppedDown: (old: NodeId, leader: NodeId, epoch: string) =>
    `Only one remains: ${old} stepped down, and ${leader} leads ${epoch}.`,
  readUnconfirmed: (node: NodeId, client: NodeId) =>
    `${node} could not confirm that it still leads, so it never answered ${client}’s read.`,
  readWithoutLeader: (node: NodeId, client: NodeId) =>
    `${node} is cut off from the majority, so it could not serve ${client}’s read.`,
  /** `cause` is a clause about what the next leader did. */
  lost: (writes: Writes, absence: Absence | null, cause: string) =>
    `${writesDo(writes)} lost${absence === null ? ', because' : `: ${absence.node} ${{ down: 'crashed', unreplicated: `crashed before replicating ${writes.length === 1 ? 'it' : 'them'}`, paused: 'was paused', disk: 'was waiting for its disk', cut: 'was cut off' }[absence.kind]}, and`} ${cause}`,
  lostCommit: (writes: Writes, leader: NodeId | null) =>
    withCause(
      `The committed ${writes.length === 1 ? 'write' : 'writes'} ${writesDo(writes, 'was', 'were')} lost`,
      leader && `, because ${leader} was elected without ${writes.length === 1 ? 'it' : 'them'}.`,
    ),
  erased: (nodes: Nodes) =>
    `${does(nodes, 'had a copy, but its disk was', 'had copies, but their disks were')} replaced.`,
  unaware: (client: NodeId) => `${client} got no result.`,
  writeWithout: (node: NodeId) => `Can it commit without ${node}?`,
  noLeader: 'No running server is the leader.',
  /** `epoch` includes its word: 'term 2'. */
  leads: (leader: NodeId, epoch: string, followers: Nodes) =>
    `${leader} leads ${epoch}${followers.length === 0 ? '' : `, and ${does(followers, 'follows', 'follow')} it`}.`,
  strandedLeader: (node: NodeId) => `${node} still acts as a leader, but is cut off and cannot commit.`,
  rivalLeader: (node: NodeId, epoch: string) => `${node} also acts as a leader, in ${epoch}.`,
  blockedLeader: (node: NodeId, epoch: string) =>
    `${node} leads ${epoch}, but handles nothing while it waits for its disk.`,
  blockedRival: (node: NodeId) => `${node} is waiting for its disk, and does not know that it was replaced.`,
  outOfTouch: (nodes: Nodes, leader: NodeId) => `${does(nodes, 'is', 'are')} cut off from ${leader}.`,
  committed: (writes: Writes) => `${writesDo(writes)} committed`,
  survived: (writes: Writes, leader: NodeId) =>
    `${writesDo(writes, 'survived its', 'survived their')} leader, ${leader}, and ${writes.length === 1 ? 'is' : 'are'} committed`,
  uncommitted: (writes: Writes, holders: Nodes) =>
    `${writesDo(writes)} still open: not committed, ${holders.length === 0 ? 'and in no log at present' : `but in the ${holders.length === 1 ? 'log' : 'logs'} of ${nodeList(holders)}`}`,
  inMinority: (writes: Writes, holders: Nodes) =>
    `${writesDo(writes)} still open: in the ${holders.length === 1 ? 'log' : 'logs'} of ${nodeList(holders)}, which cannot reach a majority`,
  unsynced: (writes: Writes, nodes: Nodes) =>
    `${writesDo(writes)} still open: ${does(nodes, 'has', 'have')} not synced ${writes.length === 1 ? 'it' : 'them'} to disk, and only synced copies count`,
  waitsForDisks: (writes: Writes, nodes: Nodes, areStuck: boolean) =>
    `${writesDo(writes)} still open: ${does(nodes, 'has', 'have')} not synced ${writes.length === 1 ? 'it' : 'them'}, because ${nodes.length === 1 ? 'its disk is' : 'their disks are'} ${areStuck ? 'stuck' : 'slow'}`,
  partlySynced: (writes: Writes, holders: Nodes, waiting: Nodes) =>
    `${writesDo(writes)} still open: in the ${holders.length === 1 ? 'log' : 'logs'} of ${nodeList(holders)}, but not on disk at ${nodeList(waiting)}`,
  contradicted: (writes: Writes) =>
    `${writesDo(writes, 'was', 'were')} committed but then went missing, so the lab cannot tell the outcome`,
  unknown: (writes: Writes) => `${writesDo(writes, 'has', 'have')} an outcome that the lab cannot determine`,
  questions: {
    read: 'Will it return an old value?',
    write: 'Can it commit?',
    isolate: 'Will there be two leaders?',
    crash: 'Can another server take over?',
  },
};

export const serverConclusionStrings = defineStrings('server-conclusion', en);
