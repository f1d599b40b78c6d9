/**
 * Random tests for Chubby. Besides competing for locks, clients read and write a file, and in every other run they use
 * handles.
 */
import { Rng } from '#base/rng.ts';
import { DEEP_FAULTS } from '#model/deep-tests.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { NodeId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { RIGHTS } from '#protocols/chubby/node/messages.ts';
import { PROTECTIONS } from '#protocols/chubby/node/settings.ts';
import { request } from '#protocols/shared/kit/verify/audit.ts';
import { lockTests } from '#protocols/shared/locks/verify/random-tests.ts';
import { protectionFor } from '#protocols/shared/locks/verify/rules.ts';
import { commandsIn, lockAudit } from '#protocols/shared/locks/verify/audit.ts';

const locking = lockTests({
  protocol: 'chubby',
  protections: PROTECTIONS,
  cluster(rng, off) {
    const sessionLease = rng.pick([600, 1_200]);
    const config = {
      sessionLease,
      grace: sessionLease * rng.pick([1, 2, 4]),
      // A lock-delay hides most late writes from a resource whose rule is off.
      lockDelay: protectionFor(off) === undefined ? rng.pick([0, 200, 1_000]) : 0,
      busyFactor: off.includes('lease-forward-only') ? 3 : rng.pick([1, 1, 1, 2]),
      electionTimeout: 300,
      heartbeat: 100,
      snapshotEvery: rng.pick([16, 64]),
    };
    // Testing an old packet requires the same replica to become the master again.
    return { servers: off.includes('epoch') ? 1 : rng.pick([1, 3, 3, 3, 5]), config, term: sessionLease };
  },
  faults: {
    crashCell: ({ lockServers }) => [lockServers.map((id) => `crash ${id}`), lockServers.map((id) => `restart ${id}`)],
    isolateReplica({ rng, lockServers }) {
      const one = rng.pick(lockServers);
      const links = lockServers.flatMap((id) => (id === one ? [] : [`${one}-${id}`])).join();
      return links === '' ? [[], []] : [[`cut ${links}`], [`mend ${links}`]];
    },
  },
  byRule: {
    'keepalive-waits': ['duplication'],
    'lease-forward-only': ['crashClient'],
    jeopardy: ['isolateClient'],
    'master-lease': ['isolateReplica'],
    'lease-holds-promises': ['isolateReplica', 'slowLink'],
    epoch: ['slowLink', 'crashCell'],
    'conservative-fail-over': ['crashServer'],
    'lock-delay': ['crashClient'],
  },
});

/** Leaves the lock x usable most of the time, and mostly creates and deletes the file e. */
function otherCall(rng: Rng, clients: readonly NodeId[]): string {
  const file = rng.once(4) ? 'x' : 'e';
  const calls = [
    `open ${file} ephemeral`,
    `open ${file} ephemeral events`,
    `open ${rng.pick([file, '/'])} events`,
    `close ${file}`,
    `close ${rng.pick(['e', 'x', '/'])}`,
    `get ${file}`,
    `set ${file} w${rng.below(100)}`,
    `delete ${file}`,
    `acl e ${rng.pick(RIGHTS)} ${rng.pick(['all', rng.pick(clients)])}`,
    `cycle ${file}${rng.pick(['', ' try'])} ${rng.pick([0, 100, 500])}ms`,
    `${rng.pick(['lock', 'rlock'])} e try ${rng.pick([0, 100, 500])}ms`,
    'unlock e',
    'sequencer e',
    `check ${file} ${1 + rng.below(4)}${rng.once(4) ? ' shared' : ''}`,
  ];
  return rng.pick(calls);
}

export const randomChubby: RandomTests = (seed, off) => {
  const test = locking(seed, off);
  const { scenario, until, tears } = test;
  const rng = new Rng(seed + 1);
  const lines = Array.from({ length: rng.pick([0, 15, 40]) }, (_, i) => {
    const command = rng.once(3) ? `set x v${i}` : 'get x';
    return `${rng.below(until)} request ${rng.pick(scenario.clients)} ${command}`;
  });
  // No rule affects these calls, and they would only make it harder to detect a rule that is off.
  const handles = seed % 2 === 0 && off.length === 0;
  for (let i = 0; handles && i < 80; i++)
    lines.push(`${rng.below(until)} request ${rng.pick(scenario.clients)} ${otherCall(rng, scenario.clients)}`);
  const own = handles && { refreshTime: rng.pick([1, 500, 3_000]), checkSequencers: rng.once(2) };
  const plan = [...scenario.plan, ...parsePlan(lines.join('\n'))].toSorted(([a], [b]) => a - b);
  // A torn step may write a snapshot and not tell the observer what it has applied.
  const config = { ...scenario.config, ...own, ...(tears > 0 && { snapshotEvery: 0 }) };
  return { ...test, scenario: { ...scenario, plan, config } };
};

/** A handle is invalid once its file has been deleted, so the clients first close those to deleted files. */
randomChubby.audit = (run) => {
  const deleted = commandsIn(run).filter(({ op }) => op === 'delete');
  const commands = ['workload off', ...new Set(deleted.map(({ lock }) => `close ${lock}`))];
  return { ...lockAudit(run), resets: run.env.clients.flatMap((node) => commands.map((one) => request(node, one))) };
};
randomChubby.deep = {
  faults: ({ config }) => DEEP_FAULTS.filter((fault) => fault !== 'torn-step' || config['snapshotEvery'] === 0),
};
