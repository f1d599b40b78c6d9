import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import { recentMoments, type StageView } from '#model/stage-view.ts';
import { parsePlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { stopOfMainEvent } from '#testing/narration/presses.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { raftStageView } from './stage.ts';

const view: StageView = raftStageView.en;

function notesAt({ scenario, moments, checkStates }: Branch, seq = moments.length - 1): string {
  return scenario.servers
    .flatMap((id) => {
      const note = view.note?.(id, recentMoments(moments, seq), checkStates.at(seq)!.observed);
      return note === undefined ? [] : [`${id} ${note}`];
    })
    .join('; ');
}

const counterOf = ({ moments, checkStates }: Branch, id: string, seq = -1) =>
  view.server(moments.at(seq)!.world.nodes[id]!, id, checkStates.at(seq)!.observed).counter;

sweep([
  ['split-vote', 220, 'n1 got 2 of 4 votes; n2 got 2 of 4 votes; n3 voted for n1; n4 voted for n2'],
  ['lease-pause', 1_199, 'n1 paused past lease'],
  ['reordered-append', 710, 'n2 message ended at 2'],
  ['cut-off-leader', 832, 'n1 lost its quorum'],
  ['disruptive-server', 2_228, 'n1 no longer leader'],
  ['new-voter-waits', 1_000, 'n2 voters: n1, n2; n3 no election timer'],
  ['refused-append', 270, 'n3 timer not reset'],
  ['leader-leaves-in-vain', 636, 'n1 transferring to n3'],
  ['double-vote', 140, 'n3 voted for n1 and n2'],
  ['different-members', 100, 'n1 voters: n1, n2; n3 voters: n3'],
  ['pre-vote-migration', 287, 'n2 was in term 2'],
] as const)('%s at %i ms has the notes "%s"', (id, until, notes) => {
  expect(notesAt(playedBranch(raft, id, { until }))).toContain(notes);
});

sweep(['lease', 'lease-clock-skew', 'lease-across-terms'])('%s shows the lease that the leader checked', (id) => {
  const branch = playedBranch(raft, id);
  const checks = branch.moments.flatMap(({ node, effects }, seq) =>
    effects.flatMap((one) =>
      one.type === 'note' && one.note === 'read-by-lease' ? [{ node, seq, params: one.with }] : [],
    ),
  );
  expect(checks).not.toEqual([]);
  for (const { node, seq, params } of checks)
    expect(notesAt(branch, seq)).toContain(
      `${node} lease: ${Number(params['until']) - Number(params['clock'])} ms left`,
    );
});

sweep(['election-and-write', 'new-leader'])('the story %s has no notes', (id) => {
  const branch = playedBranch(raft, id);
  expect(branch.moments.map((_, seq) => notesAt(branch, seq)).filter(Boolean)).toEqual([]);
});

test('a leader counts the replies to a read, and moves them to a note while a write is pending', () => {
  const lines = '20ms fire n1 election\n200ms partition n1,n2,c1,c2 | n3,n4,n5\n210ms request c1>n1 get x';
  const play = (plan: string): Branch => playedBranch(raft, 'read-index', { plan: parsePlan(plan), until: 290 });
  expect(counterOf(play(lines), 'n1')).toEqual({ unit: 'reply', nodes: ['n1', 'n2'], need: 3, of: 5 });
  const both = play(`${lines}\n240ms request c2>n1 put x 1`);
  expect([counterOf(both, 'n1')?.unit, notesAt(both)]).toEqual(['ack', 'n1 read: 1 reply']);
  const alone = play(`${lines.replace('n2,c1,c2 | ', 'c1,c2 | n2,')}\n240ms request c2>n1 put x 1`);
  expect(notesAt(alone)).toBe('n1 read: 0 replies');
});

test('the guide to a split vote stops while both candidates are counting', { tags: 'slow' }, async () => {
  const branch = playedBranch(raft, 'split-vote');
  const stop = await stopOfMainEvent(raft, 'split-vote');
  expect(['n1', 'n2'].map((id) => counterOf(branch, id, stop)?.nodes.join())).toEqual(['n1,n3', 'n2,n4']);
});
