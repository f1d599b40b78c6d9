import { expect, test } from 'vitest';
import { replayToBranch, tellBranch } from '#app/narration/rounds/tell-run.ts';
import { packJson } from '#app/share/codec.ts';
import { noteInWebPage, textToHtml, writeWebPage } from '#app/share/web-page-html.ts';
import type { Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import { chooseTemplate } from './choose-template.ts';
import { selectRounds, summarise } from './summary.ts';

const STORY = raft.scenarios.find(({ id }) => id === 'election-and-write')!.scenario;
const OPTIONS = { plugins: [], fragment: '#s=', language: 'en', note: '', opensAtResult: true } as const;

const play = (scenario: Scenario, length: number) => replayToBranch(raft, { version: 1, scenario, script: [], length });

test('a summary has every round and the conclusion, at which the page opens', { tags: 'slow' }, async () => {
  const branch = play(STORY, 200);
  const { rounds, ending } = await tellBranch(branch, 'en');
  const { title, summary } = await summarise([branch], OPTIONS);
  expect(title).toBe('Raft · An election and a write');
  for (const { text } of [...rounds, ending, ...ending.facts]) expect(summary).toContain(textToHtml(text));
  expect(ending.event).toBeLessThan(200);
  expect(summary).toContain(`data-opens="t=${ending.event}&amp;open=conclusion"`);
  expect(summary).not.toMatch(/leaves out|class="rules"/);
});

test('a summary names a switched-off rule, and the page opens at the violation', { tags: 'slow' }, async () => {
  const { scenario } = raft.scenarios.find(({ violates, scenario: { off } }) => violates !== null && off.length === 1)!;
  const branch = play(scenario, 1000);
  const { summary } = await summarise([branch], OPTIONS);
  expect(/class="rules">.*/.exec(summary)![0]).toContain(textToHtml(raft.strings.en.rules[scenario.off[0]!]!.title));
  expect(summary).toContain(`t=${branch.checkStates.findIndex(({ violated }) => violated.length > 0)}&amp;open=none`);
});

test('a long note with markup stays text, in short ASCII lines, and replaces the previous one', async () => {
  const note = `</article><script>$' &#60; 值😀\n--> "`.repeat(100);
  const template = '<title>Old</title>\n<article id="summary"><p class="note">Old</p></article>';
  const { summary } = await summarise([play(STORY, 6)], { ...OPTIONS, note });
  const page = writeWebPage(template, { fragment: '#s=', title: note, summary });
  expect(page).not.toMatch(/<script|Old|[^\n -~]|.{998}/);
  expect(noteInWebPage(page)).toBe(note);
});

test('a long run says which rounds are left out', { tags: 'slow' }, async () => {
  const plan = Array.from(
    { length: 60 },
    (_, index) => [100 * (index + 1), { type: index % 2 === 0 ? 'crash' : 'restart', node: 'n3' }] as const,
  ).flatMap((line) => [
    line,
    [line[0] + 1, { type: 'fire', node: `n${((line[0] / 100) % 2) + 1}`, timer: 'election' }] as const,
  ]);
  const { summary } = await summarise([play({ ...STORY, plan }, 2000)], OPTIONS);
  const gaps = [...summary.matchAll(/leaves out rounds? (\d+)(?: to (\d+))?/g)];
  const leftOut = gaps.reduce((sum, [, first, last = first]) => sum + Number(last) - Number(first) + 1, 0);
  const told = summary.match(/(?<=<li value=")\d+/g)!;
  expect([told.length, Number(told.at(-1))]).toEqual([60, 60 + leftOut]);
});

test('a violation in the middle of many faults is kept', () => {
  const rounds = Array.from({ length: 500 }, (_, index) => ({ kind: index === 250 ? 'violation' : 'fault' }) as const);
  expect(selectRounds(rounds)).toEqual(expect.arrayContaining([0, 249, 250, 499]));
});

test.each([
  ['raft', 'ring', 'timeline', 'core'],
  ['raft', 'multi-paxos', 'none', 'full'],
  ['own:raft', 'raft', 'none', 'full'],
  ['raft', 'raft', 'code', 'full'],
])('a comparison of %s and %s with open=%s needs the %s template', async (a, b, open, expected) => {
  const pack = (name: string) => packJson([name, 3, 1, 1, [1, 1, 0, 0, false], {}, [], [], {}, [], 0, null]);
  expect(await chooseTemplate(`#s=6.${await pack(a)}&b=6.${await pack(b)}&open=${open}`)).toBe(expected);
});
