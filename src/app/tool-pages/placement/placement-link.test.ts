/** Plans survive a round trip through a URL, and damaged, newer or impossible plans are reported. */
import { describe, expect, test } from 'vitest';
import { toBase64url } from '#app/share/base64url.ts';
import { deflated } from '#app/share/deflate.ts';
import { completeSettings } from '#placement/build.ts';
import { newMembers, type Plan } from '#placement/lab/plan.ts';
import { StatsCalculator } from '#placement/lab/stats.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';
import { decodePlan, encodePlan } from '#app/share/placement-link.ts';
import { EXAMPLES, EXERCISE_PLAN } from './examples.ts';

const whole = (plan: Plan): Plan => ({
  ...plan,
  panes: plan.panes.map((pane) => ({
    ...pane!,
    settings: completeSettings(schemeNamed(pane!.scheme)!, pane!.settings),
  })) as unknown as Plan['panes'],
});
const packed = async (value: unknown): Promise<string> => `p=1.${toBase64url(deflated(JSON.stringify(value)))}`;

describe.each(EXAMPLES)('the example $id', ({ plan }) => {
  test('survives a round trip through its URL, including its position', async () => {
    const linked = { plan, at: plan.changes.length, follow: 'user:4 2&=#' };
    expect(await decodePlan(await encodePlan(linked))).toEqual({ ...linked, plan: whole(plan) });
  });

  test('can be computed', () => {
    const few = { ...plan, keys: plan.keys.kind === 'pasted' ? plan.keys : { ...plan.keys, count: 500 } };
    for (const stats of new StatsCalculator(() => 0).computeStats({
      plan: few,
      at: plan.changes.length,
      follow: 'user:42',
    }))
      expect(stats).toHaveProperty('owners');
  });
});

test('a query without a plan decodes to null', async () => {
  expect(await decodePlan('')).toBeNull();
  expect(await decodePlan('at=3')).toBeNull();
});

test.each([
  ['p=1.@@', 'damaged'],
  ['p=1.AAAA', 'damaged'],
  ['p=x', 'damaged'],
  ['p=2.AAAA', 'newer-version'],
  ['p=0.AAAA', 'damaged'],
])('%s is %s', async (query, kind) => {
  expect(await decodePlan(query)).toMatchObject({ kind });
});

const first = EXAMPLES[0]!.plan;
test.each<readonly [string, unknown]>([
  ['a scheme that there is not', { ...first, panes: [{ scheme: 'magic', settings: {} }] }],
  ['no members', { ...first, members: [] }],
  ['too many members', { ...first, members: newMembers([], 2_000) }],
  ['a weight of nothing', { ...first, members: [{ ...first.members[0]!, weight: 0 }] }],
  ['three schemes', { ...first, panes: [first.panes[0], first.panes[0], first.panes[0]] }],
  ['keys without end', { ...first, keys: { kind: 'uniform', count: 1e9, seed: 1 } }],
  ['a change of no kind', { ...first, changes: [{ type: 'explode', id: 'n1' }] }],
  ['positions for another scheme', { ...EXERCISE_PLAN, panes: first.panes }],
  ['more positions than keys', { ...EXERCISE_PLAN, keys: { ...EXERCISE_PLAN.keys, keys: ['x'] } }],
  ['something more', { ...first, extra: 1 }],
])('%s: is rejected with a reason', async (_, value) => {
  expect(await decodePlan(await packed(value))).toMatchObject({
    kind: 'damaged',
    detail: expect.anything() as unknown,
  });
});

test('unknown settings are dropped, and invalid values fall back to the default', async () => {
  const odd = { ...first, panes: [{ scheme: 'ring', settings: { points: 1e9, hash: 'rot13', colour: 'red' } }] };
  const linked = await decodePlan(await packed(odd));
  expect(linked).toMatchObject({
    plan: { panes: [{ scheme: 'ring', settings: completeSettings(schemeNamed('ring')!, {}) }] },
  });
});

test('a position past the last change is clamped to the end', async () => {
  const query = await encodePlan({ plan: first, at: 0, follow: null });
  expect(await decodePlan(query.replace('at=0', 'at=77'))).toMatchObject({ at: first.changes.length });
});
