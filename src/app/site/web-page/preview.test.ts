/**
 * The preview of a saved page asks what its screen asks.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { lessonNamed } from '#app/learn/course/course.ts';
import { answerKey, prepareLesson } from '#app/learn/course/prepare.ts';
import { branchIn, challengeNamed, encodeExercise } from '#app/learn/exercises/link.ts';
import { stopsAhead } from '#app/learn/guide/stops-ahead.ts';
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { ask } from '#library/index.ts';
import { traceUntil } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { summarise } from './summary.ts';

const STORY = raft.scenarios.find(({ id }) => id === 'election-and-write')!.scenario;
const LOGS = 'S1: 1 1 3\nS2: 1 2\nS3: 1 1';

const play = (length: number) => replayToBranch(raft, traceUntil(STORY, [], length));

async function readPreview(branch: Branch, fragment: string): Promise<string> {
  const { summary } = await summarise([branch], { plugins, fragment, language: 'en', note: '' });
  return summary.replace(/<[^>]*>/g, '').replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code)));
}

async function readWitness(table: string, question: string): Promise<string> {
  const link = (await ask(table, question)).answers[0]!.witness!.link!;
  return readPreview(await branchIn(plugins, link), link);
}

test('an exercise shows its question and options, and nothing that follows its start', async () => {
  const options = [
    { say: 'Two leaders', comes: 'leaders 2' },
    { say: '<One> leader', comes: 'else' },
  ];
  const form = { title: 'Week 3', question: 'What happens?', options, task: '', goal: '', hint: 'Count the votes.' };
  const fragment = `#${await encodeExercise(form, play(6), null)}`;
  const text = await readPreview(play(6), fragment);
  expect(text).toMatch(/Raft · Week 3\n.*\nWhat happens\?\s+Two leaders\n<One> leader/);
  expect(text).not.toMatch(/The run stops here|Count the votes/);
  expect(await readPreview(play(200), `${fragment}&answer=1`)).toBe(text);
});

test('a challenge shows its title and task', async () => {
  const { start, title, task, hint } = await challengeNamed(plugins, 'first-leader', 'en');
  const text = await readPreview(start, '#challenge=first-leader');
  for (const part of [title, task]) expect(text).toContain(part);
  expect(text).not.toContain(hint);
});

test('a lesson stops at its question, until its tasks begin', async () => {
  const lesson = await prepareLesson(plugins, lessonNamed('local-read')!, 'en');
  const key = answerKey(lesson);
  const text = await readPreview(replayToBranch(raft, key.asked), '#lesson=local-read');
  for (const part of [lesson.title, key.ask, ...key.options]) expect(text).toContain(part);
  const answered = replayToBranch(raft, key.answered);
  expect(await readPreview(answered, '#lesson=local-read')).toBe(text);
  expect(await readPreview(answered, '#lesson=local-read.task-0')).not.toContain(key.ask);
});

test('a guide’s question is shown only while it is open', async () => {
  const { id, scenario, until } = raft.scenarios.find((preset) => preset.id === 'stale-read')!;
  const { stops, question } = (await raft.guides!(id)).en[id]!;
  const { seq } = stopsAhead(firstBranch(raft, scenario), stops, until, question).arrivals[question!.before - 1]!;
  const branch = replayToBranch(raft, traceUntil(scenario, [], seq));
  expect(await readPreview(branch, `#t=${seq}&g=${id}`)).toContain(question!.ask);
  expect(await readPreview(branch, `#t=${seq}&g=${id}.answer-0`)).not.toContain(question!.ask);
});

test('Show how gives the typed logs and the answer, without the writes that it made up', async () => {
  const text = await readWitness(LOGS, 'possible');
  expect(text).toContain('Can Raft produce these logs?\nn1: 1 1 3\nn2: 1 2\nn3: 1 1\nYes.');
  expect(text).toMatch(/n1 .*term 3/);
  expect(text).not.toMatch(/x = |The run stops here/);
});

test('Show how gives the typed votes', async () => {
  const text = await readWitness('n1: (1, tea)\nn2: (2, cake)\nn3: -', 'possible');
  expect(text).toMatch(/Can Paxos produce these votes\?\nn1: tea \S+\nn2: cake \S+\nn3: –\nYes\./);
});

test('Show me gives the question and its answer', async () => {
  const text = await readWitness(LOGS, 'lost 3@3');
  expect(text).toMatch(/still be lost\?\nYes\./);
  expect(text).not.toContain('The run stops here');
});

test.each(['exercise=1.damaged', 'lesson=unknown', 'lesson=local-read', 'ask=possible', 'g=unknown'])(
  'a run that does not fit %s is narrated as a plain run',
  async (part) => {
    expect(await readPreview(play(20), `#${part}`)).toBe(await readPreview(play(20), '#t=20'));
  },
);
