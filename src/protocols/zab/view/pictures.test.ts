/** The stage and the panels show what a scenario is about. */
import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import type { LogPanel, TablePanel } from '#model/panels/panels.ts';
import { recentMoments, type StageView } from '#model/stage-view.ts';
import zab from '#protocols/zab/index.ts';
import { zabCommands } from '#protocols/zab/text/commands.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { zabSchedules } from '#testing/generators/zab-schedules.ts';
import { zabStageView } from './stage.ts';

const stage: StageView = zabStageView.en;
const MISTAKES = /lacks|also|disk|keeps|has|forgot|counted|duplicate/;

function notesIn({ scenario, moments, checkStates }: Branch): readonly string[] {
  const notes = moments.flatMap((_, seq) =>
    scenario.servers.flatMap((id) => {
      const note = stage.note?.(id, recentMoments(moments, seq), checkStates[seq]!.observed);
      return note === undefined ? [] : [`${id} ${note}`];
    }),
  );
  return [...new Set(notes)];
}

/** The panel at the last event that has this note. */
function panelAt(id: string, note: string, panel: string) {
  const { moments, checkStates } = playedBranch(zab, id, { until: 2_000 });
  const seq = moments.findLastIndex(({ effects }) => effects.some((one) => one.type === 'note' && one.note === note));
  return zab.views.en.panels(moments[seq]!, checkStates[seq]!.observed).find((one) => one.id === panel);
}

sweep([
  ['zk-3911', 'n1 lacks commit 1.2'],
  ['zk-4643', 'n1 lacks commit 1.2'],
  ['zk-1192', 'n2 also leads epoch 1'],
  ['forgotten-promise', 'n2 epoch 1 not on disk'],
  ['forgotten-promise', 'n2 forgot epoch 1'],
  ['zk-2959', 'n3 counted observer n4'],
  ['duplicate-request-broken', 'n3 1.4 is a duplicate'],
  ['zk-3642', 'n1 SNAP not on disk'],
  ['zk-1154', 'n3 wrongly keeps 1.2'],
  ['zk-1549', 'n3 has x = 2'],
  ['fuzzy-snapshot-broken', 'n1 has z = 355'],
] as const)('%s has the note "%s", but only with its rule off', (id, note) => {
  expect(notesIn(playedBranch(zab, id))).toContain(note);
  expect(notesIn(playedBranch(zab, id, { off: [] })).join()).not.toMatch(MISTAKES);
});

sweep([
  ['silent-link', 'n1 timed out on n3'],
  ['no-quorum', 'n3 lost its quorum'],
] as const)('%s names the timeout: %s', (id, note) => {
  expect(notesIn(playedBranch(zab, id))).toContain(note);
});

sweep([
  ['epoch-and-write', []],
  ['next-epoch', []],
  ['surviving-proposal', []],
  ['diff-trunc-snap', ['n2 received TRUNC']],
  ['connection-lost', ['n1 reconnected']],
  ['fuzzy-snapshot', ['n1 fuzzy snapshot']],
] as const)('%s has only the notes %j', (id, notes) => {
  expect(notesIn(playedBranch(zab, id))).toEqual(notes);
});

sweep([
  ['diff-trunc-snap', 'truncated', 'n2', Array.from({ length: 7 }, () => 'committed')],
  ['commit-out-of-order', 'committed-out-of-order', 'n3', ['applied', 'applied']],
  ['zk-1154', 'new-leader-accepted', 'n3', ['committed', 'local', 'committed']],
  ['propose-to-synced', 'proposal-gap', 'n1', ['applied', 'unsynced']],
] as const)('in %s at the note %s, the history of %s has the right marks', (id, note, server, states) => {
  const { rows } = panelAt(id, note, 'history') as LogPanel;
  expect(rows.find(({ node }) => node === server)!.cells.map(({ state }) => state)).toEqual(states);
});

sweep([
  ['zk-1732', 'established-vote-recorded', /n3, following, round 1.*n3, leading, round 2/],
  ['zk-1549', 'snapshot-uncommitted', /≤1\.2 · x=2/],
  ['fuzzy-snapshot', 'snapshot-taken', /≤1\.4 · x=14 y=2 z=35/],
] as const)('%s opens on a table that shows its point', (id, note, text) => {
  const { rows } = panelAt(id, note, presetOf(zab, id).panels![0]!) as TablePanel;
  expect(JSON.stringify(rows)).toMatch(text);
});

test('crashes and network faults alone cause no note about a mistake', { tags: 'slow' }, () => {
  for (const scenario of zabSchedules(6))
    expect(notesIn(playedBranch(zab, 'epoch-and-write', { ...scenario, until: 5_000 })).join()).not.toMatch(MISTAKES);
});

test('a read says whether it follows sync()', () => {
  const [plain, synced] = [zabCommands.parse('get x'), zabCommands.parse('get x sync')];
  expect(stage.request(plain)?.text).toBe('read x');
  expect(stage.request(synced)?.text).toBe('sync, read x');
  expect(stage.result(synced, '2')?.text).toBe('sync, read x = 2');
});

test('an empty DIFF is labelled as empty', () => {
  expect(stage.message({ type: 'DIFF', zxid: 0, txns: [] })?.text).toBe('DIFF: empty');
});

test('a transaction that the new leader is sending to its followers is not struck out', () => {
  const { moments, checkStates } = playedBranch(zab, 'epoch-ignored', { until: 1_480 });
  const { rows } = zab.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed)[0] as LogPanel;
  expect(rows[2]!.cells[1]).toMatchObject({ corner: '2.1', state: 'local' });
});
