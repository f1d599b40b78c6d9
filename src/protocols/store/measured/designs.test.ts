import { sweep } from '#testing/vitest/sweep.ts';
import { describe, expect, test } from 'vitest';
import { assembleNew } from '#app/share/start-problem.ts';
import { print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import storePlugin from '#protocols/store/index.ts';
import { REPLICATIONS } from '#protocols/store/node/settings.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { sample } from '#testing/vitest/sample.ts';
import { measureStore, playStore } from '#testing/subjects/store-run.ts';
import { storeChecklist } from './checklist.ts';
import { STORE_DESIGNS } from './designs.ts';
import { STORE_EXPERIMENTS } from './experiments.ts';
import { storeWarnings } from './warnings.ts';

const warningsOf = (scenario: Scenario) => storeWarnings(scenario).map(({ id }) => id);

function loadErrorsOf(scenario: Scenario) {
  const plan = scenario.plan.map(([at, choice]) => `${at}ms ${print(choice)}`);
  return assembleNew(storePlugin, { ...scenario, settings: scenario.config, plan }).loadErrors;
}

describe('ready-made designs', () => {
  test('together use every kind of replication and sharding, and every layer', () => {
    const valuesOf = (key: string) => new Set(STORE_DESIGNS.map(({ settings }) => storeScenario(settings).config[key]));
    expect(valuesOf('replication')).toEqual(new Set(REPLICATIONS));
    expect(valuesOf('sharding').size).toBe(4);
    for (const key of ['algorithm', 'readFrom', 'cache', 'locks', 'deduplication', 'backup'])
      expect(valuesOf(key).size, key).toBe(2);
  });

  test('have only the warnings that they are meant to teach', () => {
    const warned = STORE_DESIGNS.flatMap(({ id, settings }) =>
      warningsOf(storeScenario(settings)).map((warning) => `${id}: ${warning}`),
    );
    expect(warned).toEqual(['low-latency: async-failover', 'low-latency: stale-reads', 'read-heavy: stale-cache']);
  });

  sweep(STORE_DESIGNS)('$id has a checklist whose runs can all be opened', ({ settings }) => {
    for (const item of storeChecklist(storeScenario(settings)))
      if (item.notApplicable === null)
        for (const { scenario } of item.runs) expect(loadErrorsOf(scenario), item.id).toEqual([]);
  });

  const designs = sample('designs', STORE_DESIGNS.slice(1), { oneIn: 5 });

  test.each(designs)('$id carries its load', { tags: 'slow' }, ({ settings }) => {
    const run = measureStore(storeScenario(settings), 4_000, 2_500);
    expect(run.throughput).toBeGreaterThan(900);
    expect(run.latency!.p99).toBeLessThan(100);
  });
});

test('every experiment and variant is a valid scenario', () => {
  for (const { id, scenario, variants = [] } of STORE_EXPERIMENTS)
    for (const one of [scenario, ...variants.map((variant) => variant.scenario)])
      expect(loadErrorsOf(one), id).toEqual([]);
});

describe('warnings', () => {
  test.each<[string, Scenario['config'], Scenario['config']]>([
    ['async-failover', { replication: 'primary-async' }, { replication: 'primary-sync' }],
    ['lost-updates', { workload: 'ycsb-f' }, { locks: 'fenced' }],
    ['expired-lease', { workload: 'ycsb-f', locks: 'unfenced' }, { locks: 'fenced' }],
    ['restore', { backup: 'snapshots' }, { backup: 'continuous' }],
    ['stale-reads', { readFrom: 'any' }, { copies: 1 }],
    ['stale-cache', { cache: true }, { cache: false }],
    ['too-few-copies', { copies: 2 }, { replication: 'primary-async' }],
    ['single-router', { routers: 1 }, { routers: 2 }],
    ['retry-storm', { clientRetries: 1 }, { queueLimit: 50 }],
    ['resend-storm', { dropDuplicates: false, routerRetryBudget: 0 }, { routerRetryBudget: 10 }],
    ['cold-cache', { cache: true }, { queueLimit: 50 }],
    ['hot-lock', { workload: 'ycsb-f', locks: 'fenced', rate: 1_000 }, { rate: 100 }],
    ['even-copies', { copies: 4 }, { copies: 5 }],
    ['sequential-inserts', { sharding: 'range', workload: 'ycsb-d' }, { workload: 'ycsb-b' }],
    ['hash-resharding', { spareShards: 1 }, { sharding: 'consistent-hash' }],
    ['add-shards', { shards: 12 }, { keyDistribution: 'uniform' }],
  ])('%s appears with %j and in its own experiment, but not after adding %j', (id, risky, change) => {
    const { experiment } = storeWarnings(storeScenario(risky)).find((warning) => warning.id === id)!;
    expect(warningsOf(STORE_EXPERIMENTS.find((one) => one.id === experiment)!.scenario)).toContain(id);
    expect(warningsOf(storeScenario({ ...risky, ...change }))).not.toContain(id);
  });
});

describe('two designs meet the same users and faults', () => {
  const OTHER = {
    replication: 'primary-async',
    shards: 2,
    sharding: 'range',
    cache: true,
    routers: 1,
    algorithm: 'random',
    serviceTime: 5,
  };

  /** The first attempt of every request, and the crashes. */
  function inputsOf(config: Scenario['config']) {
    const moments = playStore(storeScenario(config, '600ms crash leader:s2'), 1_200);
    const requests = moments.flatMap(({ effects, world }) =>
      effects.flatMap((effect) =>
        effect.type === 'note' && effect.note === 'load-sends'
          ? [
              {
                at: world.now,
                user: effect.with['user'],
                text: `${String(effect.with['method'])} ${String(effect.with['uri'])}`,
              },
            ]
          : [],
      ),
    );
    const crashes = moments.flatMap(({ choice, world }) =>
      choice?.type === 'crash' ? [`${world.now} ${choice.node.slice(0, 2)}`] : [],
    );
    return { requests, crashes };
  }

  test('in an open loop, the same requests arrive at the same times', { tags: 'slow' }, () => {
    const inputs = inputsOf({ rate: 100 });
    expect(inputs.requests.length).toBeGreaterThan(80);
    expect(inputs.crashes).toEqual(['600 s2']);
    expect(inputsOf({ rate: 100, ...OTHER })).toEqual(inputs);
  });

  test('in a closed loop, each user makes the same requests in the same order', { tags: 'slow' }, () => {
    const load = { loop: 'closed', users: 10, think: 30 };
    const both = [inputsOf(load), inputsOf({ ...load, ...OTHER })];
    for (let user = 1; user <= load.users; user++) {
      const [a, b] = both.map(({ requests }) =>
        requests.filter((one) => one.user === user).map(({ text }) => text),
      ) as [string[], string[]];
      const common = Math.min(a.length, b.length);
      expect(common).toBeGreaterThan(2);
      expect(a.slice(0, common)).toEqual(b.slice(0, common));
    }
  });
});
