/** Random tests for a ZooKeeper lock. */
import { Rng } from '#base/rng.ts';
import { DEEP_FAULTS } from '#model/deep-tests.ts';
import type { RandomTests } from '#model/random-test.ts';
import type { RuleId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { lockTests, type Fault } from '#protocols/shared/locks/verify/random-tests.ts';
import { PROTECTIONS } from '#protocols/zookeeper-lock/node/settings.ts';
import { lockAudit } from '#protocols/shared/locks/verify/audit.ts';

const FAULTS = {
  /** Crashes all servers. Afterwards a client keeps whatever lock it gets. */
  outage({ rng, clients, lockServers }) {
    const client = rng.pick(clients);
    return [
      [`request ${client} unlock y`, `request ${client} lock y`, ...lockServers.map((server) => `crash ${server}`)],
      lockServers.map((server) => `restart ${server}`),
    ];
  },
  /** Every call in flight loses its response. */
  resetClients: ({ clients, lockServers }) => [
    [`reset ${clients.flatMap((client) => lockServers.map((server) => `${client}-${server}`)).join()}`],
    [],
  ],
  /** The other servers lose their connections to one server, which does not notice. */
  leaveBehind({ rng, lockServers }) {
    const left = rng.once(2) ? lockServers.at(-1)! : rng.pick(lockServers);
    const links = lockServers.filter((id) => id !== left).map((id) => `${id}>${left}`);
    return [links.flatMap((link) => [`hold ${link}`, `reset ${link}`]), links.map((link) => `release ${link}`)];
  },
  /** A client takes a lock through a server of its choice, and keeps it for a while. */
  moveClient({ rng, clients, lockServers }) {
    const client = rng.pick(clients);
    return [[`request ${client}>${rng.pick(lockServers)} lock x`], [`request ${client} unlock x`]];
  },
} satisfies { readonly [name: string]: Fault };

const tests = lockTests({
  protocol: 'zookeeper-lock',
  protections: PROTECTIONS,
  cluster(rng, off) {
    const sessionTimeout = rng.pick([800, 1_000, 1_000, 1_400]);
    const config = {
      sessionTimeout,
      clientExpires: off.length > 0 || !rng.once(4),
      cuts: rng.once(4) ? 'reset' : 'silence',
      snapshotEvery: rng.pick([8, 64]),
      committedLogLimit: rng.pick([4, 32]),
    };
    return { servers: off.length > 0 ? 3 : rng.pick([1, 2, 3, 3, 3, 3, 5]), config, term: sessionTimeout };
  },
  faults: FAULTS,
  byRule: {
    guid: ['resetClients'],
    'own-session-only': ['outage', 'moveClient'],
    'delete-own-node': ['pauseClient'],
    'stop-when-disconnected': ['isolateClient', 'moveClient'],
    'watches-again': ['resetClients'],
    'expire-by-log': ['crashClient'],
    'full-term-for-new-leader': ['crashServer', 'moveClient'],
    'touches-travel': ['moveClient'],
    'newer-server-only': ['leaveBehind', 'moveClient', 'resetClients'],
    'event-before-news': ['slowLink'],
    'acknowledge-election': ['pauseClient'],
  },
});

const OF_OTHER_RECIPES: readonly RuleId[] = ['event-before-news', 'session-password', 'acknowledge-election'];

/** Adds elections, revocations and `use-session` requests between the run's cycles. */
function withOtherRecipes(scenario: Scenario, until: number): Scenario {
  const rng = new Rng(scenario.seed + 0x5eed);
  const lines = Array.from({ length: 16 }, () => {
    const [at, client, lock] = [
      rng.below(Math.floor((2 * until) / 3)),
      rng.pick(scenario.clients),
      rng.pick(['x', 'y']),
    ];
    const ask = (command: string, after = 0) => `${at + after} request ${client} ${command}`;
    const election = [ask(`elect ${lock}`), ask(`unlock ${lock}`, 1 + rng.below(Math.floor(until / 8)))];
    const calls = [
      `leader ${lock}`,
      `leader ${lock}`,
      `revoke ${lock}`,
      `revoke ${lock}`,
      `use-session ${1 + rng.below(6)}`,
    ];
    return rng.once(4) ? election : [ask(rng.pick(calls))];
  });
  const plan = [...scenario.plan, ...parsePlan(lines.flat().join('\n'))].toSorted(([a], [b]) => a - b);
  return { ...scenario, config: { ...scenario.config, revocable: !rng.once(4) }, plan };
}

/**
 * Adds custom timeouts, clients that wait for a leader and, late in some runs, evictions, which void some guarantees.
 */
function withOtherCalls(scenario: Scenario, until: number): Scenario {
  const rng = new Rng(scenario.seed + 0xca11);
  const ask = (from: number, command: string) =>
    `${Math.floor(from * until) + rng.below(Math.floor(until / 3))} request ${rng.pick(scenario.clients)} ${command}`;
  const lines = [
    ask(0, `new-session ${rng.pick([800, 1_500, 9_000])}`),
    ask(0.2, `await-leader ${rng.pick(['x', 'y'])}`),
    ...['x', 'x', 'y'].flatMap((lock) => (rng.once(2) ? [ask(0.3, `evict ${lock} ${rng.pick([0, 0, 1])}`)] : [])),
  ];
  return { ...scenario, plan: [...scenario.plan, ...parsePlan(lines.join('\n'))].toSorted(([a], [b]) => a - b) };
}

/**
 * A step that is torn after a snapshot would hide its transactions from the observer, so such runs take few snapshots.
 */
export const randomZookeeperLock: RandomTests = (seed, off) => {
  const test = tests(seed, off);
  const mixed = off.length === 0 ? seed % 3 !== 2 : off.some((rule) => OF_OTHER_RECIPES.includes(rule));
  const recipes = mixed ? withOtherRecipes(test.scenario, test.until) : test.scenario;
  const scenario = off.length === 0 && seed % 3 === 0 ? withOtherCalls(recipes, test.until) : recipes;
  if (test.tears === 0) return { ...test, scenario };
  const config = { ...scenario.config, snapshotEvery: 200 };
  return { ...test, scenario: { ...scenario, config }, tearsUntil: Math.min(test.tearsUntil ?? 0, 5_000) };
};
randomZookeeperLock.audit = lockAudit;
randomZookeeperLock.deep = {
  faults: ({ config }) => DEEP_FAULTS.filter((fault) => fault !== 'torn-step' || config['snapshotEvery'] === 200),
};
