/** Each property catches the rule that it depends on, and all of them hold in random tests. */
import { withTornSteps } from '#checks/fuzz/torn.ts';
import type { Step } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import plugin from '#protocols/balancer/index.ts';
import type { Message } from '#protocols/balancer/node/state.ts';
import { BalancerRun, balancerScenario, runBalancer } from '#testing/subjects/balancer-run.ts';
import { errorsIn, runAndCheck } from '#testing/runs/run-and-check.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { expect, test } from 'vitest';
import { sample } from '#testing/vitest/sample.ts';
import type { BalancerRule } from './properties.ts';
import { balancerTests } from './random-tests.ts';

const FAILING = '0ms request s1 fail 100% 503';
const SLOW = '0ms request s1 slowdown 20\n5ms request c1 get /';

const CASES: { readonly [rule in BalancerRule]: readonly [Scenario['config'], plan: string, until: number] } = {
  'request-timeout': [{ rate: 10, clientTimeout: 100 }, '0ms crash lb1', 1_000],
  'discard-late-responses': [{ product: 'haproxy', clientTimeout: 100 }, SLOW, 1_000],
  'client-retry-budget': [{ servers: 1, rate: 50, clientRetries: 2, clientRetryBudget: 10 }, FAILING, 1_000],
  'report-failures': [{}, '0ms crash s1\n5ms request c1 get /', 100],
  'first-response-wins': [{ hedgeAfter: 50 }, SLOW, 1_000],
  'retry-budget': [{ servers: 1, rate: 50, tries: 3, retryBudget: 10 }, FAILING, 1_000],
  'single-trial': [{ rate: 100, maxFails: 1, failTimeout: 200, responseTimeout: 150 }, '0ms pause s1', 1_000],
  'drain-keeps-sessions': [{ rate: 20, users: 1, sticky: 'cookie' }, '500ms request lb1 drain s1', 1_000],
  'count-own-requests': [{ rate: 120, algorithm: 'least-connections', loadReportInterval: 300 }, '', 2_000],
  'propagate-deadline': [
    { servers: 1, rate: 38, clientTimeout: 300, dropExpired: true },
    '0ms request s1 slowdown 20\n3000ms request s1 slowdown off',
    9_000,
  ],
};

sweep(plugin.rules)('without $id, a property that it guards is violated', ({ id, guards }) => {
  const [config, plan, until] = CASES[id as BalancerRule];
  expect(runBalancer(config, plan, until).violated).toEqual([]);
  const { violated } = runBalancer(config, plan, until, { off: [id] }).checks;
  expect(violated.map(({ property }) => property)).toContain(guards[0]);
  for (const { property, params } of violated)
    expect(plugin.strings.en.properties[property]!.violation(params)).not.toMatch(/undefined|null|NaN/);
});

test('a failed request is reported even without a fault, and a calm run has no failure', { tags: 'slow' }, () => {
  expect(runBalancer({ rate: 300, clientTimeout: 200 }, '', 1_000).excused).toEqual(['RequestsSucceed overload']);
  expect(runBalancer({ rate: 60 }, '', 1_000).excused).toEqual([]);
});

test('a load above the capacity is not mistaken for a failure to recover', { tags: 'slow' }, () => {
  const run = runBalancer({ servers: 1, rate: 70, clientTimeout: 300 }, '', 8_000);
  expect([run.successSince(6_000), run.excused]).toEqual([0, ['RequestsSucceed overload']]);
});

test('a planted fault is caught: the balancer sends every response twice', () => {
  const isResponse = (message: unknown) => (message as Message).type === 'Response';
  const step = (state: unknown, input: never): Step<unknown, unknown, unknown> => {
    const [next, effects] = plugin.protocol.step(state, input);
    const copies = effects.filter(
      (effect) => effect.type === 'send' && effect.to === 'c1' && isResponse(effect.message),
    );
    return [next, [...effects, ...copies]];
  };
  const faulty = { ...plugin, protocol: { ...plugin.protocol, step } };
  const run = new BalancerRun(balancerScenario({}, '5ms request c1 get /'), faulty).runUntil(100);
  expect(run.violated).toEqual(['BalancerRespondsOnce']);
});

const FIRST_SEEDS = sample('random balancers', [1, 9, 17, 25, 33, 41, 49, 57], { oneIn: 4 });

test.each(FIRST_SEEDS)('no property is violated in eight random tests from seed %i', { tags: 'slow' }, (first) => {
  for (let seed = first; seed < first + 8; seed += 1) {
    const randomTest = balancerTests(seed, []);
    const { violated, world } = runAndCheck(plugin, randomTest.scenario, randomTest.until, withTornSteps(randomTest));
    expect([...violated, ...errorsIn(world)], `seed ${seed}`).toEqual([]);
  }
});
