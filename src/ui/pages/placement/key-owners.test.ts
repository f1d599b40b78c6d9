import { expect, test } from 'vitest';
import type { Plan } from '#placement/lab/plan.ts';
import { StatsCalculator, type PlacementStats } from '#placement/lab/stats.ts';
import { member } from '#placement/placement.ts';
import { listKeyOwners } from './key-owners.ts';

const names = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'grace', 'heidi', 'ivan', 'judy'];
const plan: Plan = {
  members: ['a', 'b', 'c'].map((id) => member(id)),
  changes: [{ type: 'remove', id: 'a' }],
  keys: { kind: 'pasted', keys: ['bob', ...names] },
  replicas: 2,
  apart: 'nothing',
  panes: [
    { scheme: 'ring', settings: {} },
    { scheme: 'mod', settings: {} },
  ],
};

const statsAt = (at: number, follow: string | null = null) =>
  new StatsCalculator(() => 0).computeStats({ plan, at, follow }) as readonly PlacementStats[];

test('each key is listed once, with the owners that its lookup finds before and after the change', () => {
  const listed = listKeyOwners(plan, statsAt(1));
  expect(listed.map(({ name }) => name).toSorted()).toEqual(names);
  for (const { name, owners } of listed) {
    const [was, is] = [0, 1].map((at) => statsAt(at, name).map(({ followed }) => 'abc'[followed!.owner]));
    expect(owners).toEqual(is!.map((now, pane) => ({ now, before: was![pane] === now ? null : was![pane] })));
  }
  const { moved } = statsAt(1)[0]!.moves!;
  expect(moved).toBeGreaterThan(0);
  expect(listed.map(({ owners }) => owners[0]!.before)).toEqual(names.map((_, row) => (row < moved ? 'a' : null)));
});
