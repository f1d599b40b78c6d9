/** Sentences about unusual cases, such as an empty list or an empty log, which must still be true and read well. */
import { expect, test } from 'vitest';
import { assemble, type ScenarioParts } from '#app/share/scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { playUntil } from '#testing/languages/run-texts.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import sharded from '#protocols/sharded/index.ts';
import zab from '#protocols/zab/index.ts';
import { NO_ZXID } from '#protocols/zab/node/zxid.ts';

/** The explanations of all notes of a run. `plan` has a semicolon between its lines. */
function notesOf(plugin: ProtocolPlugin, plan: string, until: number, parts: ScenarioParts): string {
  const { scenario, loadErrors } = assemble(plugin, { plan: plan.split(/;\s*/), ...parts });
  expect(loadErrors).toEqual([]);
  return playUntil(plugin, scenario, until, 2_000)
    .moments.flatMap(({ node, effects }) =>
      effects.flatMap((effect) =>
        effect.type === 'note'
          ? Object.values(plugin.strings.en.notes[effect.note]?.(effect.with, node!, []) ?? {})
          : [],
      ),
    )
    .join('\n');
}

function violationOf(plugin: ProtocolPlugin, id: string, name: string, off?: readonly string[]): string {
  const { violated } = playedBranch(plugin, id, off === undefined ? {} : { off }).checkStates.at(-1)!;
  return plugin.strings.en.properties[name]!.violation(violated.find(({ property }) => property === name)!.params);
}

test('a single server has no other server to ask', () => {
  expect(notesOf(raft, '', 1_000, { servers: 1 })).toContain('and has no other voter to ask.');
  expect(notesOf(multiPaxos, '', 1_000, { servers: 1 })).toContain('and has no other server to ask.');
});

test('a read on the ring may get no reply at all', () => {
  const plan = '50ms partition n1,c1 | n2,n3,n4; 60ms request c1>n1 get x';
  expect(notesOf(ring, plan, 2_000, { servers: 4, settings: { sloppy: false } })).toContain(
    'No server has replied for x, but R = 2.',
  );
});

test('a ZAB learner may have to truncate its whole log', () => {
  const params = { leader: 'n2', zxid: NO_ZXID, removed: [], kept: [], txns: 0 };
  const said = (note: string) => Object.values(zab.strings.en.notes[note]!(params, 'n3', [])).join('\n');
  expect(said('truncated')).toContain('n3 truncates its whole log');
  expect(said('truncate-skipped')).toContain('n2 sent TRUNC for the whole log');
});

test('a ZAB observer has no epoch or zxid in its vote, and may be answered before the election ends', () => {
  const notes = notesOf(zab, '', 300, { servers: 4, settings: { observers: 'n4' } });
  expect(notes).toContain('n4 (an observer)');
  expect(notes).toContain('Both are looking for a leader.');
  expect(notes).not.toMatch(/-1|looking for a leader, so it replies/);
});

test.each([
  ['commit-out-of-order', 'n3 delivers 1.2 first, but it is not the first transaction that its leader proposed.'],
  [
    'propose-to-synced',
    'n1 delivers 1.3 directly after 1.1, but it is not the next transaction that its leader proposed.',
  ],
])('ZAB describes the skipped transaction in %s', (id, text) => {
  expect(violationOf(zab, id, 'LocalPrimaryOrder')).toBe(text);
});

test('a Paxos vote may be unsafe because of a ballot that has no name', () => {
  expect(violationOf(paxos, 'own-value', 'VotesSafe', ['quorums-intersect'])).toContain(
    'in a lower ballot, or still can',
  );
});

test('a stalled move of a shard is reported with the time at which it began', () => {
  expect(sharded.strings.en.properties['MovesEnd']!.violation({ group: 'g1', shard: 3, since: 9_000 })).toBe(
    'In g1 the move of shard 3 began at 9000 ms and has not ended.',
  );
});
