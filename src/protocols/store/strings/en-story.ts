/** The English sentences of the store's rounds. Those about clients and the balancer are shared. */
import { formatNumber, groupedQuantity, joinList, quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { requestName, type NamedRequest } from '#protocols/shared/load/strings/en-story.ts';

const en = {
  names: {
    route: 'Route',
    resend: 'Resend',
    redirect: 'Redirect',
    commit: 'Commit',
    read: 'Local read',
    cache: 'Cache',
    lock: 'Lock',
    fenced: 'Fenced',
    response: 'Response',
    leader: 'New leader',
    monitor: 'Monitor',
    move: 'Moving keys',
    backup: 'Backup',
    command: 'Operator',
  },
  lostWrites: (missing: number, restored: number) =>
    restored === 0
      ? `The store has lost ${quantity(missing, 'acknowledged write')}.`
      : `The store got ${quantity(restored, 'lost write')} back${missing === 0 ? '' : `, but still lacks ${quantity(missing, 'acknowledged write')}`}.`,
  hasWritten: (client: NodeId, key: string) => `${client} wrote the key ${key}, and the store acknowledged it.`,
  hasRead: (client: NodeId, key: string, writer: NodeId) =>
    `${client} read the key ${key} and got the latest value, which ${writer} wrote.`,
  hasMajority: (shard: string, connected: number, copies: number, hasLostCopy: boolean) =>
    `Shard ${shard} ${hasLostCopy ? 'still ' : ''}has a majority, with ${connected} of its ${copies} copies.`,
  hasPrimary: (shard: string, connected: number, copies: number, hasLostCopy: boolean) =>
    `Shard ${shard} ${hasLostCopy ? 'still ' : ''}has a working primary, with ${connected} of its ${copies} copies.`,
  allCopies: (shard: string, copies: number) =>
    `${copies === 2 ? 'Both' : `All ${copies}`} copies of shard ${shard} are running and connected again.`,
  leaderOf: (shard: string) => `the leader of shard ${shard}`,
  routes: (node: NodeId, request: NamedRequest, key: string, shard: string, to: NodeId) =>
    `The key ${key} belongs to shard ${shard}, so ${node} sends ${requestName(request)} to ${to}.`,
  resends: (node: NodeId, request: NamedRequest, to: NodeId) =>
    `${node} sends ${requestName(request)} again, to ${to}.`,
  redirects: (node: NodeId, request: NamedRequest, leader: NodeId | null) =>
    `${node} is not serving as its shard’s leader, so it ${leader === null ? `turns ${requestName(request)} away` : `refers ${requestName(request)} to ${leader}`}.`,
  answers: (node: NodeId, requests: readonly NamedRequest[], isAsync: boolean) =>
    isAsync
      ? `${node} responds to ${joinList(requests.map(requestName))} without waiting for a replica.`
      : `${node} has committed a log entry for ${joinList(requests.map(requestName))}, and responds.`,
  grants: (node: NodeId, requests: readonly NamedRequest[]) =>
    `${node} grants a lock to ${joinList(requests.map(requestName))}.`,
  readsOwnCopy: (node: NodeId, request: NamedRequest) =>
    `${node} responds to ${requestName(request)} from its own copy, which may lack the latest writes.`,
  readsAfterRound: (node: NodeId, request: NamedRequest) =>
    `A majority has confirmed that ${node} is still the leader, so it responds to ${requestName(request)}.`,
  readsByLease: (node: NodeId, request: NamedRequest) =>
    `${node} holds a lease, so it responds to ${requestName(request)} without asking the other copies.`,
  cacheHit: (request: NamedRequest) => `The cache has an entry for ${requestName(request)}, so no shard is asked.`,
  cacheMiss: (request: NamedRequest) => `The cache has no current entry for ${requestName(request)}.`,
  fenced: (node: NodeId, request: NamedRequest) =>
    `The shard has rejected ${requestName(request)}, which no longer holds its lock, so ${node} starts it again.`,
  reads: ({ client, uri }: NamedRequest, writer: NodeId | null) =>
    `${client} reads ${uri} and ${writer === null ? 'finds no value' : `gets a value that ${writer} wrote`}.`,
  written: ({ client, method, uri }: NamedRequest) => `${client} learns that its ${method} ${uri} succeeded.`,
  leads: (node: NodeId, shard: string) => `${node} is now the leader of shard ${shard}, and serves its requests.`,
  suspects: (node: NodeId, silence: Millis) =>
    `The monitor has not heard from ${node} for ${formatNumber(Math.round(silence))} ms, and considers it down.`,
  hearsAgain: (node: NodeId) => `The monitor hears from ${node} again, and considers it up.`,
  beginsMove: (before: number, after: number) =>
    `The monitor starts to spread the keys of ${quantity(before, 'shard')} over ${after}.`,
  endsMove: (after: number) => `The monitor has finished moving keys. The store now has ${quantity(after, 'shard')}.`,
  endsBackup: (count: number) => `The monitor has completed a backup of ${groupedQuantity(count, 'key')}.`,
  beginsRestore: (count: number, time: Millis) =>
    `The monitor starts to restore the ${groupedQuantity(count, 'key')} that the store had at ${formatNumber(time)} ms.`,
  endsRestore: (time: Millis) => `The store is restored, and all changes after ${formatNumber(time)} ms are undone.`,
  deletesKeys: (pattern: string) => `The operator has deleted ${pattern === '*' ? 'all keys' : pattern}.`,
};

export type StoreStoryStrings = typeof en;

export const storeStoryStrings = defineStrings('storeStory', en);
