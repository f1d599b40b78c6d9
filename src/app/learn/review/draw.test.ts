/** Plays each question in a fresh run, as the guide player does. */
import { expect, test } from 'vitest';
import { firstBranch } from '#app/run/branch.ts';
import { COURSE } from '#app/learn/course/course.ts';
import { playOn } from '#app/run/simulate.ts';
import { firstEvent } from '#app/run/first-event.ts';
import { lookAhead } from '#app/learn/guide/look-ahead.ts';
import { runToEnd } from '#base/run-to-end.ts';
import { presetNamed } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { sample } from '#testing/vitest/sample.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { drawQuestion, type DrawnQuestion, type QuestionSource } from './draw.ts';
import { lessonQuestion } from './lesson-question.ts';
import { rightGoal, type QuestionKind } from './question.ts';

async function sourceOf(opens: string, ...preferred: readonly QuestionKind[]): Promise<QuestionSource> {
  const [protocol, name] = opens.split('/');
  const plugin = await plugins.find((source) => source.name === protocol)!.load();
  return { plugin, ...presetNamed(plugin, name!)!, preferred };
}

const draw = (source: QuestionSource, seed: number) => runToEnd(drawQuestion(source, seed, 'en'));

/** Asserts that both stops are reached and exactly one option comes true between them. Returns that option's goal. */
function played({ plugin, scenario, until, guide: { stops, question, end } }: DrawnQuestion): string {
  const branch = playOn(firstBranch(plugin, scenario), until, 800);
  const { arrivals, answer } = runToEnd(lookAhead(branch, 0, { stops, next: 0, question: question! }, until));
  expect(arrivals).toHaveLength(2);
  const come = question!.options.filter(
    ({ comes }) => firstEvent(branch, comes, arrivals[0]!.seq, arrivals[1]!.seq) !== null,
  );
  expect(come).toEqual([question!.options[answer!.option]]);
  expect(JSON.stringify([stops, question, end])).not.toMatch(/undefined|NaN|\[object/);
  return come[0]!.comes;
}

const LESSONS = sample('review questions', COURSE, { oneIn: 4 });

sweep(LESSONS)('$id: with another seed exactly one option comes true', async (lesson) => {
  expect(played((await lessonQuestion(plugins, lesson, 1_000 + lesson.number, 'en'))!)).not.toBe('');
});

sweep([
  ['leader', 'raft/first-election'],
  ['vote', 'raft/figure-8'],
  ['vote', 'two-phase/no-vote'],
  ['committed', 'raft/figure-8'],
  ['answer', 'ring/stale-read'],
  ['answer', 'file-store/inserted-byte'],
  ['answer', 'file-store/erasure-coding'],
  ['fate', 'zab/diff-trunc-snap'],
  ['law', 'paxos/own-value'],
] as const)('%s questions about %s have different answers for different seeds', async (kind, opens) => {
  const source = await sourceOf(opens, kind);
  const drawn = [10, 20, 30, 40, 50].map((seed) => draw(source, seed)!);
  expect(new Set(drawn.map((question) => question.kind))).toEqual(new Set([kind]));
  expect(new Set(drawn.map(played)).size).toBeGreaterThan(1);
});

test('seeds without a suitable question are skipped, and a scenario may have none', async () => {
  // Too short for most election timeouts.
  const short = { ...(await sourceOf('raft/first-election')), until: 460 };
  const skipped = [10, 20, 30, 40].filter((seed) => (draw(short, seed)?.scenario.seed ?? seed) > seed);
  expect(skipped).not.toEqual([]);
  expect(draw({ ...short, until: 100 }, 10)).toBe(null);
});

test('a question is unsuitable if no option or two options come true, or if a fault precedes the answer', async () => {
  const { plugin, scenario, until } = await sourceOf('ring/stale-read');
  const branch = playOn(firstBranch(plugin, scenario), until);
  const at = (goal: string) => firstEvent(branch, goal, 0, branch.moments.length - 1)!;
  const right = (asked: string, ...goals: readonly string[]) =>
    rightGoal(branch, {
      asked: at(asked),
      answered: at('reply c2.1'),
      options: goals.map((comes) => ({ say: comes, comes })),
    });
  expect(right('asks c2.1', 'reply c2.1 ok 2', 'reply c2.1 ok 1')).toBe('reply c2.1 ok 1');
  expect(right('asks c2.1', 'reply c2.1 ok 2', 'reply c2.1 ok 3')).toBe(null);
  expect(right('asks c2.1', 'reply c2.1 ok', 'reply c2.1 ok 1')).toBe(null);
  expect(right('asks c1.1', 'reply c2.1 ok 2', 'reply c2.1 ok 1')).toBe(null);
});
