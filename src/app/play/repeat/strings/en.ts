import { formatNumber, joinList, plural } from '#base/english.ts';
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
    waited: (time: Millis, isScript: boolean) =>
      `Waited ${formatNumber(time)} ms for a leader. ${isScript ? 'The rest of the script' : 'Your later steps'} moved with it.`,
    role: (node: NodeId, leads: boolean) =>
      leads ? `${node} is now the leader here.` : `${node} is no longer the leader here.`,
    status: (node: NodeId, status: NodeStatus) => `${node} is now ${STATUSES[status]} at this point.`,
    side: (node: NodeId, size: number, total: number) =>
      size === total
        ? `${node} is no longer cut off here.`
        : `${node} is now on a side with ${size} of the ${total} servers.`,
    leaderSide: (node: NodeId, size: number, total: number) =>
      `This now leaves the leader, ${node}, on a side with ${size} of the ${total} servers.`,
    split: (sizes: readonly number[]): string =>
      sizes.length === 1
        ? 'The cluster is now in one piece after this step.'
        : `This now leaves sides of ${joinList(sizes.map(String))} servers.`,
    leaderless: 'There is now no leader at this point.',
    oneLink: 'This now affects only one link between servers.',
    severalServers: 'This now affects the links of several servers.',
    keys: (servers: number) => `With ${servers} ${plural(servers, 'server')}, keys belong to other servers.`,
  },
};

export const outcomeStrings = defineStrings('step-outcomes', en);
