import { expect, onTestFinished, test, vi } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { pressesOf } from '#testing/narration/presses.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { controllerOf } from './controller.ts';
import { foldingOf } from './folding.ts';
import { foldBefore } from './presses.ts';
import { nextRound, previousRound, showRound } from './step-round.ts';

const { id, scenario } = presetOf(raft, 'lease-pause');
const presses = await pressesOf(raft, id, ({ round }) => round.kind === 'violation');

async function opened(run = scenario, scenarioId: string | null = id): Promise<Lab> {
  const lab = await idleLab(raft, run);
  await lab.open(raft, run, scenarioId);
  return lab;
}

/** Returns the event at which each press ends. */
async function press(lab: Lab, times: number, step = nextRound): Promise<readonly number[]> {
  const events: number[] = [];
  while (events.length < times) {
    await step(controllerOf(lab), { isAnimated: false });
    events.push(lab.store.getState().cursor);
  }
  return events;
}

test('raft/lease-pause stops at its pause, the new leader and the violation, and folds only protocol rounds', async () => {
  const shown = presses.map(({ round }) => round.action ?? round.name);
  expect(shown.join()).toMatch(/pause,.*Leader elected,.*resume,.*Violation$/);
  expect(new Set(presses.flatMap(({ folded }) => folded.map(({ kind }) => kind)))).toEqual(new Set(['protocol']));
  const ends = presses.flatMap(({ folded, round }) => [...folded, round].map(({ to }) => to));
  const { rounds } = await tellScenario(raft, id);
  expect(ends).toEqual(expect.arrayContaining(rounds.map(({ to }) => to).filter((to) => to <= ends.at(-1)!)));
});

test('Back retraces the presses', { tags: 'slow' }, async () => {
  const lab = await opened();
  const events = await press(lab, 6);
  expect(await press(lab, 5, previousRound)).toEqual(events.toReversed().slice(1));
});

test('a fold that is entered, also through a link, is stepped round by round', { tags: 'slow' }, async () => {
  const { folded, round } = presses.find((one) => one.folded.length > 2)!;
  const [sender, receiver] = [await opened(), await opened()];
  await showRound(controllerOf(sender), folded[0]!.to);
  await openFragment(receiver, plugins, `#${(await linkTo(sender)).fragment}`);
  for (const lab of [sender, receiver])
    expect(await press(lab, folded.length)).toEqual([...folded.slice(1), round].map(({ to }) => to));
});

sweep<[string, (lab: Lab) => unknown]>([
  ['a story', (lab) => lab.open(raft, presetOf(raft, 'election-and-write').scenario, 'election-and-write')],
  ['a user’s own scenario', (lab) => lab.open(raft, scenario, null)],
  ['a changed scenario', (lab) => lab.open(raft, { ...scenario, seed: scenario.seed + 1 }, id)],
  ['a detour', (lab) => press(lab, 1).then(() => lab.choose(parse('crash n3')))],
  ['a detour before the first election', (lab) => goTo(lab, 1).then(() => lab.choose(parse('crash n3')))],
])('%s is never folded', async (_, prepare) => {
  const lab = await opened();
  await prepare(lab);
  const events = await press(lab, 7);
  const { branch } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  expect(events.slice(1)).toEqual(events.slice(0, -1).map((seq) => reading.after(branch, seq)!.to));
});

test('looking for a fold simulates nothing beyond the end of the scenario', async () => {
  const preset = presetOf(raft, 'first-election');
  const lab = await opened(preset.scenario, preset.id);
  await goTo(lab, preset.until + 3_000);
  const { branch } = lab.store.getState();
  const reading = await readingOf(branch, 'en');
  const last = reading.whole(branch).at(-1)!;
  const findFold = () => foldBefore(foldingOf(controllerOf(lab), reading), last.to);
  const fold = findFold(); // The first call also reads the stories, to learn what is routine.
  await goTo(lab, preset.until + 3_100);
  const step = vi.spyOn(raft.protocol, 'step');
  onTestFinished(() => step.mockRestore());
  expect(findFold()).toEqual(fold);
  expect(step).toHaveBeenCalledTimes(0);
});
