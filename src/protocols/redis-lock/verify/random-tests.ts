/** Random tests of a lock on one Redis master, with up to two replicas and failovers. */
import { lockTests } from '#protocols/locks/verify/random-tests.ts';
import { randomTimes } from '#protocols/redis/verify/random-cluster.ts';
import { PROTECTIONS } from '#protocols/redis/node/settings.ts';

export const randomRedisLock = lockTests({
  protocol: 'redis-lock',
  protections: PROTECTIONS,
  cluster(dice) {
    const config = { ...randomTimes(dice), wallClock: !dice.once(4) };
    return { servers: dice.pick([1, 2, 2, 3]), config, term: config.ttl };
  },
  faults: {
    promote: ({ dice, lockServers }) => [[`request ${dice.pick(lockServers)} promote`], []],
    failover: ({ dice, lockServers }) => [
      ['crash leader', `request ${dice.pick(lockServers)} promote`],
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
