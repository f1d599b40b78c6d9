/** Random tests for a lock on one Redis master, with up to two replicas and failovers. */
import { lockAudit } from '#protocols/shared/locks/verify/audit.ts';
import { lockTests } from '#protocols/shared/locks/verify/random-tests.ts';
import { randomTimes } from '#protocols/shared/redis/verify/random-cluster.ts';
import { PROTECTIONS } from '#protocols/shared/redis/node/settings.ts';

export const randomRedisLock = lockTests({
  protocol: 'redis-lock',
  protections: PROTECTIONS,
  cluster(rng) {
    const config = { ...randomTimes(rng), wallClock: !rng.once(4) };
    return { servers: rng.pick([1, 2, 2, 3]), config, term: config.ttl };
  },
  moreSettings: (rng, _off, { servers, config }) => ({
    persistence: rng.pick(['none', 'none', 'everysec', 'always']),
    // WAIT adds a round trip, for which the shorter timeout leaves no room.
    waitReplicas: config['answerTimeout'] === 400 ? rng.below(servers) : 0,
  }),
  audit: (run) => lockAudit(run, true),
  faults: {
    promote: ({ rng, lockServers }) => [[`request ${rng.pick(lockServers)} promote`], []],
    failover: ({ rng, lockServers }) => [
      ['crash leader', `request ${rng.pick(lockServers)} promote`],
      lockServers.map((server) => `restart ${server}`),
    ],
  },
  byRule: {
    'expiry-with-set': ['crashClient', 'isolateClient'],
    'random-value': ['pauseClient'],
    'compare-and-delete': ['pauseClient'],
    'work-within-validity': ['isolateClient'],
  },
});
