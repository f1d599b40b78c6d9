/** @module-tag slow */
import { expect, test } from 'vitest';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { chooseLines } from '#app/play/stepping/conclusion-lines.ts';
import { finaleAt } from '#app/play/stepping/experiments.ts';
import { summariseBranch } from '#app/play/summary/summarise-branch.ts';
import { assemble } from '#app/share/scenario.ts';
import raft from '#protocols/raft/index.ts';
import { ALL_ROUNDS, runExperiment, type Step } from '#testing/narration/experiment.ts';
import { THREE_REGIONS } from '#testing/subjects/sites.ts';

const { scenario } = assemble(raft, {
  ...THREE_REGIONS,
  settings: { electionTimeout: 1000, heartbeat: 100 },
  plan: ['0ms fire dub-1 election', '500ms request c1 put x 1'],
});

async function concludeAfter(...steps: readonly Step[]) {
  const lab = await runExperiment(raft, [ALL_ROUNDS, ...steps], scenario);
  const { branch, cursor } = lab.store.getState();
  lab.dispose();
  const conclusions = await conclusionsOf(await readingOf(branch, 'en'));
  const { conclusion } = finaleAt(conclusions, branch, cursor, { name: '', text: '' }, 'en');
  return { conclusion, summary: summariseBranch(branch, cursor, 'en').summary };
}

test('after the leader’s site goes down, the conclusion gives the summary’s outage in every layout', async () => {
  const { conclusion, summary } = await concludeAfter('crash zone:Dublin');
  expect(summary.headline).toMatch(/^Writes stopped for [\d.]+ m?s\.$/);
  expect(conclusion.text).toContain('leads term 2');
  for (const isCompact of [false, true]) {
    const { facts, hasFreeLine } = chooseLines(conclusion, { question: null, isCompact });
    expect(facts[0]!.text).toBe(summary.headline);
    expect(hasFreeLine).toBe(false);
  }
});

test.each<[string, ...Step[]]>([
  ['the leader stays', 'crash zone:Virginia'],
  ['writes have not resumed', 'crash zone:Dublin', 'crash zone:Virginia'],
  ['the user has moved on', 'crash zone:Dublin', ALL_ROUNDS, 'request c1 put x 2'],
])('the conclusion gives no outage if %s', async (_, ...steps) => {
  const { text, facts } = (await concludeAfter(...steps)).conclusion;
  expect([text, ...facts.map((fact) => fact.text)].join(' ')).not.toContain('Writes stopped for');
});
