/** Random tests of Chubby: beside the competition for locks, clients read and write a file, and in every other run use handles. */
import { Dice } from '#base/rng.ts';
import type { RandomTests } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import { RIGHTS } from '#protocols/chubby/node/messages.ts';
import { PROTECTIONS } from '#protocols/chubby/node/settings.ts';
import { lockTests } from '#protocols/locks/verify/random-tests.ts';
import { protectionFor } from '#protocols/locks/verify/rules.ts';

const locking = lockTests({
  protocol: 'chubby',
  protections: PROTECTIONS,
  cluster(dice, off) {
    const sessionLease = dice.pick([600, 1_200]);
    const config = {
      sessionLease,
      grace: sessionLease * dice.pick([1, 2, 4]),
      // A lock-delay hides most late writes from a resource whose rule is off.
      lockDelay: protectionFor(off) === undefined ? dice.pick([0, 200, 1_000]) : 0,
      busyFactor: off.includes('lease-forward-only') ? 3 : dice.pick([1, 1, 1, 2]),
      electionTimeout: 300,
      heartbeat: 100,
      snapshotEvery: dice.pick([16, 64]),
    };
    // An old packet needs the same replica as master again.
    return { servers: off.includes('epoch') ? 1 : dice.pick([1, 3, 3, 3, 5]), config, term: sessionLease };
  },
  faults: {
    crashCell: ({ lockServers }) => [lockServers.map((id) => `crash ${id}`), lockServers.map((id) => `restart ${id}`)],
    isolateReplica({ dice, lockServers }) {
      const one = dice.pick(lockServers);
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

/** The lock x is left usable most of the time; e is the file that comes and goes. */
function otherCall(dice: Dice, clients: readonly NodeId[]): string {
  const file = dice.once(4) ? 'x' : 'e';
  const calls = [
    `open ${file} ephemeral`,
    `open ${file} ephemeral events`,
    `open ${dice.pick([file, '/'])} events`,
    `close ${file}`,
    `close ${dice.pick(['e', 'x', '/'])}`,
    `get ${file}`,
    `set ${file} w${dice.below(100)}`,
    `delete ${file}`,
    `acl e ${dice.pick(RIGHTS)} ${dice.pick(['all', dice.pick(clients)])}`,
    `cycle ${file}${dice.pick(['', ' try'])} ${dice.pick([0, 100, 500])}ms`,
    `${dice.pick(['lock', 'rlock'])} e try ${dice.pick([0, 100, 500])}ms`,
    'unlock e',
    'sequencer e',
    `check ${file} ${1 + dice.below(4)}${dice.once(4) ? ' shared' : ''}`,
  ];
  return dice.pick(calls);
}

export const randomChubby: RandomTests = (seed, off) => {
  const test = locking(seed, off);
  const { scenario, until, tears } = test;
  const dice = new Dice(seed + 1);
  const lines = Array.from({ length: dice.pick([0, 15, 40]) }, (_, i) => {
    const command = dice.once(3) ? `set x v${i}` : 'get x';
    return `${dice.below(until)} request ${dice.pick(scenario.clients)} ${command}`;
  });
  // No rule is about these calls, and they would only make it harder to catch one that is off.
  const handles = seed % 2 === 0 && off.length === 0;
  for (let i = 0; handles && i < 80; i++)
    lines.push(`${dice.below(until)} request ${dice.pick(scenario.clients)} ${otherCall(dice, scenario.clients)}`);
  const own = handles && { refreshTime: dice.pick([1, 500, 3_000]), checkSequencers: dice.once(2) };
  const plan = [...scenario.plan, ...parsePlan(lines.join('\n'))].toSorted(([a], [b]) => a - b);
  // A torn step may write a snapshot and not tell the observer what it has applied.
  const config = { ...scenario.config, ...own, ...(tears > 0 && { snapshotEvery: 0 }) };
  return { ...test, scenario: { ...scenario, plan, config } };
};
