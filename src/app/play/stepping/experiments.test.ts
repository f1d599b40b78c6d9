/** @module-tag slow */
import { expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { lessonNamed } from '#app/learn/course/course.ts';
import { openExercise } from '#app/learn/open/exercise.ts';
import { openLesson } from '#app/learn/open/lesson.ts';
import { momentOf } from '#app/state.ts';
import type { Concluded } from '#app/narration/rounds/conclusion/conclude.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import redisLock from '#protocols/redis-lock/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { controllerOf } from './controller.ts';
import { experimentsAfter, finaleAt, findOpenQuestion, startExperiment } from './experiments.ts';
import { nextStory } from './next-story.ts';
import { nextRound, previousRound } from './step-round.ts';

async function finish(lab: Lab): Promise<Concluded> {
  for (let presses = 0; presses < 60 && !controllerOf(lab).isConcluded; presses++)
    await nextRound(controllerOf(lab), { isAnimated: false });
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  return (await conclusionsOf(reading)).at(branch, cursor, reading.ending(branch, cursor)!);
}

test.each([
  ['election-and-write', 'Isolate n3', /n3 still acts as a leader/, raft],
  ['epoch-and-write', 'Crash n3', /leads epoch 2/, zab],
  ['choosing-a-value', 'Go back and propose cake on n5', /The value cake is chosen/, paxos],
  ['all-or-nothing', 'Go back and make n4 vote no', /aborted, because n4 voted no/, twoPhase],
  ['all-or-nothing', 'Go back and crash n1', /n2, n3 and n4 are blocked/, twoPhase],
  ['clockwise-write', 'Go back and crash n3', /but not on n3/, ring],
])('after %s, “%s” leads to a new conclusion with two experiments', async (id, label, headline, plugin) => {
  const lab = await idleLab(plugin, presetOf(plugin, id).scenario);
  const offered = (concluded: Concluded) => experimentsAfter(lab.store.getState().branch, concluded, 'en');
  const experiments = offered(await finish(lab));
  expect(experiments.map((one) => one.label)).toContain(label);
  await startExperiment(
    lab,
    experiments.find((one) => one.label === label)!,
  );
  const concluded = await finish(lab);
  expect(concluded.conclusion.text).toMatch(headline);
  expect(offered(concluded)).toHaveLength(2);
});

test('a Redis lock without its master offers to promote the replica, and then says who holds the lock', async () => {
  const plan = parsePlan('500ms request c1 cycle x\n700ms request c2 cycle x\n700ms crash n1');
  const lab = await idleLab(redisLock, { ...presetOf(redisLock, 'two-clients').scenario, plan });
  const concluded = await finish(lab);
  const experiments = experimentsAfter(lab.store.getState().branch, concluded, 'en');
  expect(experiments.map(({ label }) => label)).toEqual(['Restart n1', 'Promote n2']);
  await startExperiment(lab, experiments[1]!);
  await finish(lab);
  const { branch, cursor } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const finale = finaleAt(await conclusionsOf(reading), branch, cursor, reading.ending(branch, cursor)!, 'en');
  expect([finale.question, finale.conclusion.text]).toEqual(['Who holds the lock then?', 'No client holds x now.']);
});

test('the last press settles the picture, a further one does nothing, and Back shows the last round', async () => {
  const lab = await idleLab(raft, presetOf(raft, 'election-and-write').scenario);
  await finish(lab);
  await lab.choose({ type: 'crash', node: 'n3' });
  const { event } = (await finish(lab)).conclusion;
  await nextRound(controllerOf(lab), { isAnimated: false });
  const committed = { state: { commitIndex: 3 } };
  expect(momentOf(lab.store.getState()).world).toMatchObject({
    seq: event,
    packets: [],
    nodes: { n1: committed, n2: committed },
  });
  await previousRound(controllerOf(lab));
  const { branch, cursor } = lab.store.getState();
  expect([cursor, controllerOf(lab).isConcluded]).toEqual([
    (await readingOf(branch, 'en')).whole(branch).at(-1)!.to,
    false,
  ]);
});

test('the next story follows in order, and then the next subject', () => {
  expect(nextStory(raft, 'election-and-write')).toEqual({ subject: 'raft', scenarioId: 'new-leader' });
  expect(nextStory(raft, 'figure-8-panels')).toEqual({ subject: 'paxos' });
});

test('a long run keeps its open question, and only a reopened one is searched for it', async () => {
  const { scenario } = presetOf(raft, 'election-and-write');
  const lab = await idleLab(raft, { ...scenario, plan: [...scenario.plan, ...parsePlan('40s request c1 put x 2')] });
  const concluded = await finish(lab);
  expect(concluded.conclusion.event).toBeGreaterThan(1_200);
  const { branch } = lab.store.getState();
  const conclusions = await conclusionsOf(await readingOf(branch, 'en'));
  const passes = vi.spyOn(conclusions, 'at');
  const experiment = experimentsAfter(branch, concluded, 'en')[0]!;
  await startExperiment(lab, experiment);
  expect(await findOpenQuestion(controllerOf(lab), conclusions)).toBe(experiment.question);
  const trace = lab.trace();
  await lab.choose({ type: 'crash', node: 'n1' });
  expect(await findOpenQuestion(controllerOf(lab), conclusions)).toBeUndefined();
  expect(passes).not.toHaveBeenCalled();

  await lab.openShared(raft, { trace, position: trace.length, checksum: null }, null);
  const reopened = await conclusionsOf(await readingOf(lab.store.getState().branch, 'en'));
  expect(await findOpenQuestion(controllerOf(lab), reopened)).toBe(experiment.question);
});

test('“Without this rule” is offered in free play, but not in a lesson, after it or in an exercise', async () => {
  const lab = await idleLab(raft, presetOf(raft, 'election-and-write').scenario);
  const controller = controllerOf(lab);
  expect(controller.can.suggestRule).toBe(true);
  await openLesson(lab, plugins, lessonNamed('no-vote')!);
  expect(controller.can.suggestRule).toBe(false);
  controller.guide!.store.setState({ phase: 'ended' });
  expect(controller.can.suggestRule).toBe(false);
  await openExercise(lab, plugins, '#challenge=first-leader');
  expect([controller.activity.kind, controller.can.suggestRule]).toEqual(['exercise', false]);
});

test('Try this ends the faults that a run was started with, and the conclusion answers its question', async () => {
  const { scenario } = presetOf(raft, 'election-and-write');
  const lab = await idleLab(raft, { ...scenario, network: { ...scenario.network, loss: 1, latency: [900, 900] } });
  const blocked = await finish(lab);
  expect(blocked.conclusion.rank).toBe('blocked');
  expect(blocked.conclusion.facts[0]!.text).toBe('Faults remain: 100% of messages are lost; messages take 900 ms.');
  const [repair] = experimentsAfter(lab.store.getState().branch, blocked, 'en');
  expect(repair!.label).toBe('Restore the network');
  await startExperiment(lab, repair!);
  expect((await finish(lab)).networkRepairs).toEqual([]);
  const { branch, cursor } = lab.store.getState();
  const conclusions = await conclusionsOf(await readingOf(branch, 'en'));
  expect(finaleAt(conclusions, branch, cursor, { name: '', text: '' }, 'en').conclusion.text).toMatch(
    /^Yes\. n\d leads/,
  );
});
