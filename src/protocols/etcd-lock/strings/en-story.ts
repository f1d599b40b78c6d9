/** The English sentences about keys and leases, for the rounds of the etcd lock. */
import { defineStrings } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { nodeList } from '#model/strings/en-phrases.ts';

const waking = (clients: readonly NodeId[]): string =>
  clients.length === 0 ? '' : `, and notifies ${nodeList(clients)}`;

const en = {
  names: { revoke: 'Lease revoked', watch: 'Watch' },
  creates: (node: NodeId, client: NodeId, isFirst: boolean) =>
    `${node} creates a key for ${client}, which ${isFirst ? 'is first in line and so owns the lock' : 'has to wait in line'}.`,
  whyKeys:
    'Each client puts a key under the lock’s prefix. The key is deleted when the client unlocks or its lease ends.',
  findsKey: (node: NodeId, client: NodeId) => `${node} finds that ${client}’s key already exists from an earlier try.`,
  waits: (client: NodeId) => `${client} finds an older key, and watches for its deletion.`,
  watchesInVain: (node: NodeId, client: NodeId) =>
    `${node} starts ${client}’s watch, but the key is already gone, so it will not report that deletion.`,
  notifies: (node: NodeId, clients: readonly NodeId[]) =>
    `${node} notifies ${nodeList(clients)} that the watched key has been deleted.`,
  watchStays: (client: NodeId, server: NodeId) =>
    `${client} moves its keep-alives to another server, but its watch stays at ${server}.`,
  watchMoves: (client: NodeId, from: NodeId, to: NodeId) =>
    `${client}’s connection to ${from} has failed, so it moves its watch to ${to}.`,
  cancels: (node: NodeId, clients: readonly NodeId[]) =>
    `${node} has no leader, so it cancels ${clients.length > 1 ? `the watches of ${nodeList(clients)}` : `${clients[0]}’s watch`}.`,
  watchFailed: (client: NodeId) => `${client}’s watch has failed with “no leader”`,
  /** These complete a sentence about a client’s wait. */
  causes: {
    leaderless: (client: NodeId, server: NodeId, isNow: boolean): string =>
      isNow
        ? `its watch is stuck at ${server}, which has no leader`
        : `${client}’s watch was stuck at ${server}, which had no leader`,
    unreachable: (client: NodeId, server: NodeId, isNow: boolean): string =>
      isNow
        ? `its watch is stuck at ${server}, which does not respond`
        : `${client}’s watch was stuck at ${server}, which did not respond`,
    cancelled: (server: NodeId) => `${server} had no leader and cancelled its watch`,
  },
  deletes: (node: NodeId, client: NodeId, woken: readonly NodeId[]) =>
    `${node} deletes ${client}’s key${waking(woken)}.`,
  runsOut: (node: NodeId, client: NodeId, isLogged: boolean) =>
    `${client}’s lease runs out on ${node}${isLogged ? ', which has had no keep-alive in time' : ', which deletes it from its own store only'}.`,
  revokes: (node: NodeId, client: NodeId, hasKeys: boolean, byOperator: boolean, woken: readonly NodeId[]) =>
    `${node} revokes ${client}’s lease${byOperator ? ' for an operator' : ''}${hasKeys ? ', which deletes its key' : ''}${waking(woken)}.`,
  dropsRevocation: (node: NodeId, client: NodeId) =>
    `${node} is no longer the leader, so it does not revoke ${client}’s lease.`,
  forwardsRevocation: (node: NodeId, client: NodeId, leader: NodeId) =>
    `${node} is no longer the leader, but still asks ${leader} to revoke ${client}’s lease.`,
  refusesKeepAlive: (node: NodeId, client: NodeId) =>
    `${client}’s keep-alive comes too late, because ${node} is already revoking the lease.`,
  renewsLate: (node: NodeId, client: NodeId) => `${node} renews ${client}’s lease, although it is already revoking it.`,
  usesCheckpoint: (node: NodeId, client: NodeId, millis: number) =>
    `${node} takes over as the new leader, and from a checkpoint gives ${client}’s lease ${millis} ms.`,
  skipsGuard: (node: NodeId, client: NodeId) => `${node} serves ${client} without checking its key, which is gone.`,
  keyLost: (client: NodeId) => `${client}’s lease ended while it waited`,
};

export const etcdStoryStrings = defineStrings('etcdLockStory', en);
