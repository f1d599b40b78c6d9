/** Tests exercises end to end, from the teacher's form through a link to a student's lab. */
import { afterAll, expect, test, vi } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { encodeLink } from '#app/share/codec.ts';
import { cutAfter } from '#app/run/branch.ts';
import { progressOf } from '#app/learn/course/progress.ts';
import { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { exploration } from '#app/tool-pages/explore/explore.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { parse, parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { checkForm } from './check-form.ts';
import { BLANK_FORM, BLANK_OPTION } from '#app/learn/open/exercise-draft.ts';
import { explore } from '#ui/root/narration/exercise-buttons.ts';
import { lastSeq, type ExerciseForm } from './exercise.ts';
import { challengeNamed, encodeExercise } from './link.ts';
import { playOn } from '#app/run/simulate.ts';
import { playManually } from '#testing/runs/play-manually.ts';

const frames: FrameRequestCallback[] = [];
vi.stubGlobal('requestAnimationFrame', (frame: FrameRequestCallback) => frames.push(frame));
afterAll(() => void vi.unstubAllGlobals());

/** Three servers, with a write in flight to the leader n1. */
const { start } = await challengeNamed(plugins, 'unknown-outcome', 'en');
const options = (...conditions: string[]) => conditions.map((comes, index) => ({ say: 'ABC'[index]!, comes }));
const FORM: ExerciseForm = {
  ...BLANK_FORM,
  title: '<b>练习</b> & #1',
  question: 'What is c1 told?',
  options: [BLANK_OPTION, ...options('c1.1 = unknown', 'c1.1 = ok')],
  goal: 'leaders 2 and hand <= 1',
};
const LINK = await encodeExercise(FORM, start, 1);

async function opened(fragment: string) {
  const lab = new Lab(
    async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
    start.plugin,
    start.scenario,
    { speed: 1 },
  );
  await openFragment(lab, plugins, `#${fragment}`);
  const player = controllerOf(lab).exercise!;
  return { lab, player, state: () => player.store.getState() };
}

/** Drains the screen's queue and renders frames until the lab stops playing. */
async function rest(lab: Lab): Promise<void> {
  let now = 0;
  do {
    for (const frame of frames.splice(0)) frame((now += 100));
    await lab.dropPlan();
    await new Promise((resolve) => void setTimeout(resolve));
  } while (lab.store.getState().status === 'playing');
  await lab.dropPlan();
}

test.each<[Partial<ExerciseForm>, string]>([
  [BLANK_FORM, 'write a question'],
  [{ question: '' }, 'need a question'],
  [{ options: options('c1.1 = ok') }, 'at least two'],
  [{ options: options('c1.1 = ok', '') }, 'both text and a condition'],
  [{ options: options('leads n2', 'leads n3') }, 'no option comes true'],
  [{ options: options('c1.1 = ok', 'any = ok') }, 'at the same time: A; B'],
  [{ options: options('leads n1', 'else') }, 'already holds'],
  [{ goal: 'calm' }, 'already holds'],
  [{ goal: 'leads n4' }, "no node 'n4'"],
  [{ goal: '', task: 'Do it.' }, 'the goal is empty'],
])('the form %j is rejected: %s', (change, problem) => {
  expect(checkForm({ ...FORM, ...change }, start).problem?.en).toContain(problem);
});

test('the answer comes from the run, and the teacher’s solution is the best known', () => {
  const whole = playOn(playManually(cutAfter(start, lastSeq(start)), parsePlan('300 pause n1')), 1000);
  expect(checkForm(FORM, start, whole)).toMatchObject({ problem: null, key: { option: 2 }, best: 1 });
  expect(checkForm({ ...FORM, options: options('else', 'leads n2') }, start)).toMatchObject({
    key: { option: 0 },
    best: null,
  });
  expect(checkForm({ ...FORM, goal: 'c1.1 = ok' }, start).goal?.text.en).toContain('without any action');
});

test('a student’s link records the answer and the solution', { tags: 'slow' }, async () => {
  const { lab, player, state } = await opened(LINK);
  expect([player.exercise.title, state().part]).toEqual([FORM.title, 'question']);
  await controllerOf(lab).answer(0);
  await rest(lab);
  expect([state().part, lab.store.getState().cursor]).toEqual(['result', player.exercise.key!.seq]);
  player.answer(1);
  await player.restart('task');
  await lab.choose(parse('pause n1'));
  lab.play();
  await rest(lab);
  expect(state()).toMatchObject({ part: 'task', actions: 1, reached: lab.store.getState().cursor });
  const teacher = await opened((await linkTo(lab)).fragment);
  expect([teacher.state(), teacher.player.store.getState().answer]).toEqual([state(), 0]);
});

test('a solution counts as progress only for its author, and an action that a link has as a plan line still counts', async () => {
  const { lab, player } = await opened('challenge=two-leaders');
  await lab.choose(parse('pause n1'));
  await lab.choose(parse('heal'), 900);
  expect(progressOf(lab).store.getState().challenges['two-leaders']?.[1]).toBe(1);
  // Up to release 1.11.0, dragging an action turned it and the later ones into plan lines.
  const { scenario, length } = lab.trace();
  const plan = [...scenario.plan, ...parsePlan('250ms pause n1\n900ms heal')].toSorted(([a], [b]) => a - b);
  const trace = { version: 1, scenario: { ...scenario, plan }, script: [], length } as const;
  const { fragment } = await encodeLink(lab.store.getState().plugin, { trace, position: length, checksum: null });
  const other = await opened(fragment + player.address);
  expect(other.state()).toMatchObject({ changed: null, actions: 1, reached: expect.any(Number) });
  expect(progressOf(other.lab).store.getState().challenges).toEqual({});
});

test('changing the start invalidates an attempt, starting over resets it, and opening another run ends the exercise', async () => {
  const { lab, player, state } = await opened('challenge=unknown-outcome');
  await lab.choose(parse('crash n2'), 100);
  expect(state().changed).toBe('past');
  await lab.open(start.plugin, { ...start.scenario, off: ['vote-once'] }, null);
  expect(state().changed).toBe('rules');
  await player.restart();
  await rest(lab);
  expect(state()).toMatchObject({ changed: null, actions: 0 });
  await lab.open(start.plugin, { ...start.scenario, seed: 9 }, null);
  expect(controllerOf(lab).activity.kind).toBe('free');
});

test('in a presentation, the answer is not revealed until the teacher continues', async () => {
  const { lab, state } = await opened(LINK);
  lab.screen.store.setState({ presenting: true });
  await controllerOf(lab).answer(1);
  await rest(lab);
  expect(state().part).toBe('question');
  await controllerOf(lab).next();
  await rest(lab);
  expect(state().part).toBe('result');
});

test('a rule named in the goal may be switched', async () => {
  const { lab, state } = await opened(await encodeExercise({ ...BLANK_FORM, goal: 'off vote-once' }, start, null));
  const trace = { ...lab.trace(), scenario: { ...start.scenario, off: ['vote-once'] } };
  await lab.openShared(start.plugin, { trace, position: 0, checksum: null }, null);
  expect(state()).toMatchObject({ changed: null, reached: lastSeq(start) });
});

test('the challenge without a solution opens the model checker', async () => {
  const { lab, player, state } = await opened('challenge=break-raft');
  for (const action of ['pause n1', 'crash n2', 'restart n2', 'cut n2-n3', 'resume n1'])
    await lab.choose(parse(action));
  expect(state()).toMatchObject({ reached: null, help: 'solution' });
  await explore(lab, player);
  expect(lab.store.getState().dialog).toEqual({ type: 'search' });
  expect(exploration.store.getState().draft).toMatchObject({ protocol: 'raft', kind: 'explore', off: [] });
});

test.each([
  ['a misspelt challenge', 'challenge=two-leader', /did you mean two-leaders\?$/, false],
  ['an exercise that is cut off', LINK.slice(0, -20), /characters are missing/, false],
  ['a later format', LINK.replace('=1.', '=2.'), /newer/, false],
  ['a damaged run beside its exercise', `s=2.AAAA&${LINK}`, /characters are missing/, true],
])('%s is reported', async (_, fragment, detail, isOpen) => {
  const { lab, player } = await opened(fragment);
  expect(lab.store.getState().problem?.detail).toMatch(detail);
  expect(player !== null).toBe(isOpen);
});
