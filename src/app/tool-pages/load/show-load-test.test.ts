import { expect, test } from 'vitest';
import { parsePlan } from '#model/text.ts';
import balancer from '#protocols/balancer/index.ts';
import { reportOf, smallLoadTest } from '#testing/app/load-tests.ts';
import { withLoad } from './show-load-test.ts';

const { scenario: idle } = smallLoadTest({
  clients: ['c1', 'c2', 'c3'],
  plan: [],
  settings: { rate: 0, arrivals: 'even' },
});
const after = (actions: string) => withLoad(balancer, idle, parsePlan(actions));

test('the rate in the settings is the one that is sent, if a load was started on one client', () => {
  const scenario = after('500ms request c1 load 21/s\n1s crash s1');
  expect([scenario.config['rate'], scenario.plan]).toEqual([21, parsePlan('1s crash s1')]);
  expect(reportOf({ scenario, duration: 2_000, warmUp: 0 }).begun / 2).toBeCloseTo(21, -0.5);
});

test('the loads of several clients add up', () => {
  expect(after('1s request c1 load 20/s\n2s request c2 load 10/s')).toMatchObject({ config: { rate: 30 }, plan: [] });
});

test.each(['2s request c1 load off', '2s request c1 load 50/s', '2s request c2 burst 90/s for 1s'])(
  'a load that changes with “%s” stays in the plan, and none is added',
  (line) => {
    const actions = `1s request c1 load 20/s\n${line}`;
    expect(after(actions)).toMatchObject({ config: { rate: 0 }, plan: parsePlan(actions) });
  },
);

test('a run without a load gets one', () => {
  expect(after('1s crash s1').config['rate']).toBeGreaterThan(0);
});
