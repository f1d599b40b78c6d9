/**
 * English strings for the lock service experiments: descriptions, results, and the results expected from the
 * documentation.
 */
import type { ExperimentId, LockService } from '#app/tool-pages/lock-services/experiments.ts';
import type { Finding } from '#app/tool-pages/lock-services/measure.ts';
import { defineStrings } from '#model/language.ts';
import { debate } from './en-debate.ts';

type ByService = { readonly [service in LockService]: string };

/** Takes one text per service, in the order of the table's columns. */
function expected(...texts: readonly [string, string, string, string, string, string, string]): ByService {
  const [zookeeper, etcd, consul, chubby, redis, redlock, row] = texts;
  return {
    'zookeeper-lock': zookeeper,
    'etcd-lock': etcd,
    'consul-lock': consul,
    chubby,
    'redis-lock': redis,
    redlock,
    'row-lock': row,
  };
}

const LET_IN = expected(
  'session timeout + up to a tick: 1000 to 1200 ms',
  'TTL: 1000 ms',
  '2 × TTL + lock-delay: 4500 ms',
  'lease + lock-delay: 2200 ms',
  'TTL: 1000 ms, + a retry',
  'TTL: 1000 ms, + a retry',
  'lease: 1000 ms, + a poll',
);

const RACE = 'not guaranteed: clients race';
const GIVES_UP = 'the holder gives up; in Consul 1.7.3 the key stays held until its session expires';
const STALE = 'stale write';

const experiments: {
  readonly [id in ExperimentId]: { readonly title: string; readonly text: string; readonly expected: ByService };
} = {
  'holder-crashes': {
    title: 'The holder crashes',
    text: 'Time from the holder’s last lease renewal until the next client gets the lock.',
    expected: LET_IN,
  },
  'holder-cut-off': {
    title: 'The holder is partitioned',
    text: 'Time from the holder’s last lease renewal until the next client gets the lock.',
    expected: LET_IN,
  },
  'stops-itself': {
    title: 'The holder is partitioned and notices',
    text: 'Time from the last renewal before the partition until the holder stops using the lock.',
    expected: expected(
      '⅔ of the timeout after the last response: up to 667 ms',
      'TTL after the last response, at its next check: 1000 to 1500 ms',
      'never: the client ignores failed renewals',
      'end of its local lease',
      'end of the validity time',
      'end of the validity time',
      'end of the lease',
    ),
  },
  'paused-unprotected': {
    title: 'The holder is paused; the resource is unprotected',
    text: 'The holder resumes after the next client has written. Consul and Chubby need a longer pause.',
    expected: expected(STALE, STALE, STALE, STALE, STALE, STALE, STALE),
  },
  paused: {
    title: 'The holder is paused; the resource checks writes',
    text: 'The resource checks fencing tokens, or checks the owner if the service has no tokens.',
    expected: expected(
      'refused by token check',
      'refused by token check',
      'refused by token check',
      'refused by token check',
      'refused by owner check',
      'refused by owner check',
      'refused by token check',
    ),
  },
  'server-dies': {
    title: 'The lock service’s leader crashes',
    text: 'Redis: a lagging replica is promoted. Redlock: one of the five masters crashes.',
    expected: expected(
      'kept, with a full timeout',
      'kept, with a full TTL',
      GIVES_UP,
      'kept within lease + grace period',
      'two holders',
      'kept by the other four',
      'no locking until it restarts',
    ),
  },
  'power-failure': {
    title: 'A lock server loses power and restarts',
    text: 'Here Redis and Redlock sync an append-only file once per second, and the database commits asynchronously. In Redlock, both majorities include that server.',
    expected: expected('safe', 'safe', GIVES_UP, 'safe', 'lock lost', 'two holders', 'lock lost'),
  },
  'server-restarts': {
    title: 'A lock server is killed and restarts',
    text: 'Every service uses its default configuration, so Redis has no append-only file. In Redlock, both majorities include that server.',
    expected: expected('safe', 'safe', GIVES_UP, 'safe', 'lock lost', 'two holders', 'safe'),
  },
  'clock-jumps': {
    title: 'A lock server’s wall clock jumps 10 s',
    text: 'Redis uses the wall clock for key expiry and does not offer monotonic expiry. In Redlock, both majorities include that server.',
    expected: expected(
      'no effect',
      'no effect',
      'no effect',
      'no effect',
      'expires early',
      'two holders',
      'no effect in this variant',
    ),
  },
  'clock-fast': {
    title: 'The clock that times the lease runs twice as fast',
    text: 'The holder is partitioned. Time from its last renewal until the next client gets the lock. With the database lock, the waiting client’s clock is the fast one.',
    expected: expected(
      'half: 500 to 600 ms',
      'half: 500 ms',
      'half: not before the TTL',
      'half: 1100 ms',
      'half: 500 ms',
      'one of five: no effect',
      'half: 500 ms',
    ),
  },
  order: {
    title: 'Four clients wait',
    text: 'They request the lock in the order c2, c3, c4, c5. In which order do they get it?',
    expected: expected('queue', 'queue', RACE, 'not guaranteed', RACE, RACE, RACE),
  },
  wakes: {
    title: 'The holder unlocks while four clients wait',
    text: 'How many of them are notified?',
    expected: expected(
      '1',
      '1',
      'all',
      'one in the lab’s model: its call was blocked',
      'polling',
      'polling',
      'polling',
    ),
  },
  'round-trips': {
    title: 'The lock is free',
    text: 'Round trips needed by a client that already has a session.',
    expected: expected('2: create, list', '1', '2: read, acquire', '1', '1', '1, to all five at once', '1'),
  },
  tokens: {
    title: 'Fencing tokens',
    text: 'The tokens of the first two holders.',
    expected: expected(
      'czxid',
      'create revision',
      'lock index, if the key is never deleted',
      'lock generation',
      'none',
      'none',
      'token column',
    ),
  },
};

function finding(found: Finding): string {
  switch (found.question) {
    case 'let-in':
      return found.after === null ? 'never' : `${found.after} ms${found.early ? ', both think they hold it' : ''}`;
    case 'stops':
      return found.after === null ? 'never' : `${found.after} ms`;
    case 'late-write':
      return { accepted: 'update lost', refused: 'refused', 'not-sent': 'no write' }[found.write];
    case 'holders':
      return {
        two: 'both think they hold it',
        kept: 'lock kept',
        passed: `held for ${found.lasted} ms, then passed on`,
        none: `held for ${found.lasted} ms, then no holder`,
      }[found.holders];
    case 'order':
      return found.order.join(' ');
    case 'wakes':
      return found.woken === 0 ? 'none' : String(found.woken);
    case 'round-trips':
      return String(found.trips);
    case 'tokens':
      return found.tokens.join(', then ') || 'none';
  }
}

const en = { experiments, finding, debate };

export const lockServiceStrings = defineStrings('lockService', en);
