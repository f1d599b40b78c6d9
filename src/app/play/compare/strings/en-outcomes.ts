import { formatNumber, plural } from '#base/english.ts';
import type { NodeStatus } from '#model/ids.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';

const STATUSES = { up: 'running', down: 'down', paused: 'paused' } as const;

const en = {
  /** Each completes "Not done: …". */
  misses: {
    noPart: (node: NodeId) => `no server here has the role that ${node} had`,
    noSplit: 'these servers cannot be split in the same way',
    noMessage: 'no such message is in flight at this time',
    notUnderstood: 'this cluster has no such node or command',
  },
  notes: {
    waited: (time: Millis) => `Waited ${formatNumber(time)} ms for a leader. Later steps moved with it.`,
    role: (node: NodeId, leads: boolean) =>
      leads ? `${node} is now the leader here.` : `${node} is no longer the leader here.`,
    status: (node: NodeId, status: NodeStatus) => `${node} is now ${STATUSES[status]} at this point.`,
    side: (node: NodeId, hasMajority: boolean) =>
      hasMajority ? `${node} is now on the majority’s side.` : `${node} is now cut off from a majority.`,
    split: (sides: number, hasMajority: boolean): string =>
      sides === 1
        ? 'The cluster is now in one piece after this step.'
        : `This now leaves ${sides} sides, and ${hasMajority ? 'one' : 'none'} of them has a majority.`,
    keys: (servers: number) => `With ${servers} ${plural(servers, 'server')}, keys belong to other servers.`,
  },
};

export const outcomeStrings = defineStrings('step-outcomes', en);
