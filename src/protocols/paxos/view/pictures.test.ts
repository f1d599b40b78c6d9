/** The stage and the panels show what a scenario is about. */
import { expect, test } from 'vitest';
import type { Branch } from '#app/run/branch.ts';
import type { TablePanel } from '#model/panels/panels.ts';
import { recentMoments, type StageView } from '#model/stage-view.ts';
import { parsePlan } from '#model/text.ts';
import paxos from '#protocols/paxos/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { paxosSchedules } from '#testing/generators/paxos-schedules.ts';
import { paxosStageView } from './stage.ts';

const stage: StageView = paxosStageView.en;

const summaryAt = ({ moments, checkStates }: Branch, id: string, seq: number) =>
  stage.server(moments.at(seq)!.world.nodes[id]!, id, checkStates.at(seq)!.observed);

const lastPanels = ({ moments, checkStates }: Branch) =>
  paxos.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed);

function notesIn(branch: Branch): readonly string[] {
  return branch.moments.flatMap((_, seq) =>
    branch.scenario.servers.flatMap((id) => {
      const note = stage.note?.(id, recentMoments(branch.moments, seq), branch.checkStates[seq]!.observed);
      return note ? [`${id} ${note}`] : [];
    }),
  );
}

sweep([
  ['amnesia', 'n4 forgot ballot 1:n2'],
  ['stale-promise', 'n1 stale promise: n4'],
  ['unraised-promise', 'n6 had voted in 1:n2'],
  ['chosen-unknown', 'n5 learned by a query'],
  ['duel-cured', 'n2 backed off 2 times'],
] as const)('%s has the note "%s", and no false alarm with all rules on', (id, note) => {
  expect(notesIn(playedBranch(paxos, id))).toContain(note);
  expect(notesIn(playedBranch(paxos, id, { off: [] })).join()).not.toMatch(/forgot|stale|had voted/);
});

sweep(['choosing-a-value', 'proposer-crashes', 'duelling-proposers'])('the story %s has no notes', (id) => {
  expect(notesIn(playedBranch(paxos, id))).toEqual([]);
});

test('crashes and network faults alone cause no note about a mistake', { tags: 'slow' }, () => {
  for (const scenario of paxosSchedules(6))
    expect(notesIn(playedBranch(paxos, 'choosing-a-value', { ...scenario, until: 5_000 })).join()).not.toMatch(
      /forgot|stale|had voted/,
    );
});

test('a learner whose earlier query found nothing has not learned by a query', () => {
  const plan = parsePlan('900ms request c1>n1 propose tea');
  expect(notesIn(playedBranch(paxos, 'chosen-unknown', { plan, until: 1_200 }))).toEqual([]);
});

test('a proposer that knows the chosen value is named, although it is not a learner', () => {
  const matrix = lastPanels(playedBranch(paxos, 'unraised-promise', { until: 360 }))[1];
  expect(JSON.stringify(matrix)).toContain('Learned by n2, not yet by n1.');
});

test('the stage crowns the same proposers as the table', () => {
  const branch = playedBranch(paxos, 'one-variable', { until: 390 });
  const crowned = (lastPanels(branch)[0] as TablePanel).rows.filter(({ server }) => server!.tone === 'leading');
  expect(crowned).toHaveLength(3);
  for (const { node } of crowned) expect(summaryAt(branch, node!, -1).isInCharge).toBeUndefined();
});

test('a tie between reported votes is told as a tie', { tags: 'slow' }, async () => {
  const { rounds } = await tellScenario(paxos, 'one-variable');
  const { text } = rounds.find(({ key }) => key === 'event')!;
  expect(text).toContain('tea and cake tie at ballot 1:n3');
  expect(text).toContain('report a vote for “cake” in ballot 1:n3');
});

test.each([
  ['unraised-promise', /n6 voted for “tea”.*n6 voted for “cake”/],
  ['failover', /n2 voted for “tea” in ballot 1:n1/],
  ['grid', /phase 1: n1, n2 and n3.*“tea” is chosen/],
])('%s opens on a panel that shows its point', (id, text) => {
  const panels = lastPanels(playedBranch(paxos, id, { until: 360 }));
  expect(JSON.stringify(panels.filter((panel) => presetOf(paxos, id).panels?.includes(panel.id)))).toMatch(text);
});
