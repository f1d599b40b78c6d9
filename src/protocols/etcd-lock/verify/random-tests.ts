/** Random tests for etcd's lock. */
import { PROTECTIONS } from '#protocols/etcd-lock/node/settings.ts';
import { pauseUntilRestart, raftCluster, withoutTornSnapshots } from '#protocols/shared/locks/verify/raft-tests.ts';
import { lockTests } from '#protocols/shared/locks/verify/random-tests.ts';

export const randomEtcdLock = withoutTornSnapshots(
  lockTests({
    protocol: 'etcd-lock',
    protections: PROTECTIONS,
    cluster(rng, off) {
      const { servers, config } = raftCluster(rng);
      const ttl = rng.pick([600, 1_000, 1_500]);
      const protection = off.includes('guard-writes') ? { protection: 'transaction' } : {};
      const own = {
        ttl,
        confirmRevocations: !rng.once(4),
        forwarding: !rng.once(4),
        checkpointEvery: rng.pick([0, 0, ttl / 4, ttl / 2]),
        headerTokens: rng.once(4) ? 'c1 c2 c3 c4' : '',
      };
      return { servers, config: { ...config, ...own, ...protection }, term: ttl };
    },
    moreSettings: (rng, off) => ({
      // A deposed leader's revocation only does harm if the clients have moved to its successor.
      dialKeepAlive: rng.once(3) || off.includes('revoke-only-as-leader'),
      expiryCheckEvery: rng.pick([0, 500, 500]),
      requireLeader: rng.once(3),
    }),
    faults: {
      pauseUntilRestart,
      /** Cuts a server off from its peers, but not from the clients that have their watches there. */
      strandServer({ rng, lockServers }) {
        const server = rng.pick(lockServers);
        const links = lockServers.flatMap((other) => (other === server ? [] : `${server}-${other}`)).join();
        return links === '' ? [[], []] : [[`cut ${links}`], [`mend ${links}`]];
      },
      /** Delays keep-alives so that they arrive at about the time their lease expires. */
      lateKeepAlives({ rng, clients, lockServers, term }) {
        const client = rng.pick(clients);
        const links = lockServers.map((server) => `${client}>${server}`).join();
        return [[`slow ${links} ${Math.round(term * 0.6) + rng.below(term / 5)}ms`], [`slow ${links} off`]];
      },
    },
    byRule: {
      'revoke-by-log': ['crashClient'],
      'revoke-only-as-leader': ['pauseServer'],
      'extend-on-promotion': ['crashServer'],
      'expired-is-expired': ['lateKeepAlives'],
      'create-once': ['cutLink', 'crashServer'],
      'check-key-after-wait': ['isolateClient'],
      'persist-highest': ['pauseUntilRestart'],
      'guard-writes': ['pauseClient'],
    },
  }),
);
