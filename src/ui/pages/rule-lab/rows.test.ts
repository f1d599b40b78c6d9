import { expect, test } from 'vitest';
import type { KnownViolation } from '#app/tool-pages/rule-lab/violation.ts';
import raft from '#protocols/raft/index.ts';
import { matches, rowsOf } from './rows.ts';

const violation: KnownViolation = {
  protocol: 'raft',
  rule: 'vote-once',
  property: 'ElectionSafety',
  fragment: 's=1',
  events: 12,
  choices: 3,
  found: 'search',
  seconds: 2,
  seed: null,
};

test('every rule gets a row, in order, with its own violation', () => {
  const rows = rowsOf(raft, 'en', [{ ...violation, protocol: 'zab' }, violation]);
  expect(rows.map(({ id }) => id)).toEqual(raft.rules.map(({ id }) => id));
  expect(rows.filter((row) => row.violation !== null).map((row) => [row.id, row.violated])).toEqual([
    ['vote-once', raft.strings.en.properties['ElectionSafety']!.title],
  ]);
});

test('linearizability is recognised as a property of any protocol', () => {
  expect(
    rowsOf(raft, 'en', [{ ...violation, property: 'linearizability' }]).find(({ id }) => id === 'vote-once'),
  ).toMatchObject({ violated: 'Linearizability', violation: { events: 12 } });
});

test('a row matches words from any of its texts, in any order and case', () => {
  const row = rowsOf(raft, 'en', []).find(({ id }) => id === 'pre-vote')!;
  expect(matches(row, '')).toBe(true);
  expect(matches(row, `RAFT ${row.title.split(' ').toReversed().join(' ').toUpperCase()}`)).toBe(true);
  expect(matches(row, `raft ${row.title} zebra`)).toBe(false);
  const chinese = { ...row, title: '每个任期只投一票' };
  expect(['Raft任期', '任期，一票', 'ZAB任期'].map((sought) => matches(chinese, sought))).toEqual([true, true, false]);
});
