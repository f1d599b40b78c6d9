import { expect, test } from 'vitest';
import { membersAfter, newMembers } from '#placement/lab/plan.ts';
import { OPENING_PLAN } from './examples.ts';
import { addServers, openPlan, placement } from './placement-store.ts';
import { readJoiningServers, readTypedServers } from './typed-servers.ts';

test.each(['cache-a, 10.0.0.1:11211,b=2', ' cache-a 10.0.0.1:11211 b=2\n', 'cache-a、10.0.0.1:11211，b＝2;'])(
  '%j is a list of three servers',
  (text) =>
    expect(readTypedServers(text)).toMatchObject({
      servers: [
        { id: 'cache-a', weight: 1 },
        { id: '10.0.0.1:11211', weight: 1 },
        { id: 'b', weight: 2 },
      ],
      problem: null,
    }),
);

test('a list that a link could not hold is refused', () => {
  const many = Array.from({ length: 1_025 }, (_, index) => `s${index}`).join();
  expect(['a b a', 'x'.repeat(61), 'a=101', many, 'a\nb c'].map((text) => readTypedServers(text).problem)).toEqual([
    { kind: 'twice', name: 'a' },
    { kind: 'tooLong', name: 'x'.repeat(61) },
    { kind: 'tooHeavy', name: 'a' },
    { kind: 'tooMany', limit: 1_024 },
    { kind: 'unreadable', error: expect.objectContaining({ params: { text: 'b c', source: '', line: 2 } }) },
  ]);
});

test('several typed servers join one after the other, each in the smallest rack', () => {
  const plan = { ...OPENING_PLAN, members: newMembers([], 4, 3), changes: [] };
  openPlan(plan);
  expect(addServers(readJoiningServers('e, f:2', plan, 0).servers)).toBe(true);
  expect(membersAfter(placement.getState().plan, 2).slice(4)).toMatchObject([
    { id: 'e', weight: 1, rack: 'r2' },
    { id: 'f', weight: 2, rack: 'r3' },
  ]);
});

test('servers cannot join under a taken name, or beyond the limit of changes', () => {
  const many = Array.from({ length: 201 }, (_, index) => `s${index}`).join();
  expect(['e, n1', many].map((text) => readJoiningServers(text, OPENING_PLAN, 0).problem)).toEqual([
    { kind: 'taken', name: 'n1' },
    { kind: 'noRoom', limit: 200 },
  ]);
});

test('a number is a port if a present server has the same host', () => {
  expect(readTypedServers('host:91', ['host:90']).servers).toMatchObject([{ id: 'host:91', weight: 1 }]);
});
