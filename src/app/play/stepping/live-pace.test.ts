/**
 * Live Play on a fake clock. Times are real milliseconds at 1×.
 *
 * @module-tag slow
 */
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { readingTime } from '#app/learn/guide/pace.ts';
import { conclusionsOf, readingOf } from '#app/narration/rounds/stops.ts';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { momentOf } from '#app/state.ts';
import { items } from '#base/sequence.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import type { Round } from '#model/story/story.ts';
import { parse } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { FRAME_MS, openStory, playFrames, stubFrames } from '#testing/app/frames.ts';
import { goTo, settled } from '#testing/app/idle-lab.ts';
import { sample } from '#testing/vitest/sample.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { controllerOf } from './controller.ts';
import { finaleAt, startExperiment } from './experiments.ts';
import { isProspective, leadersAt } from './headlines.ts';
import { toggleTraffic } from './traffic-toggle.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const SUBJECTS = { raft, paxos, zab, twoPhase, ring };

type Headline = Round | 'start' | 'now' | 'conclusion';

interface Shown {
  readonly headline: Headline;
  ms: number;
}

const readingIn = (lab: Lab) => readingOf(lab.store.getState().branch, 'en');
const isConcluded = (lab: Lab): boolean => controllerOf(lab).lull?.ending != null;
const statusOf = (lab: Lab): string => lab.store.getState().status;

/** Plays on, and returns the headlines in order and the share of frames in which time moved. */
async function watch(lab: Lab, mostMs: number, isDone = (): boolean => false) {
  const reading = await readingIn(lab);
  const shown: Shown[] = [];
  const times = new Set<number>();
  const keyOf = (headline: Headline | undefined) => (typeof headline === 'object' ? headline.to : headline);
  const ms = await playFrames(lab, mostMs, () => {
    const { branch, cursor, time } = lab.store.getState();
    const { lull } = controllerOf(lab);
    const round = reading.latest(branch, cursor)?.round ?? 'start';
    const headline = lull === null ? round : lull.ending === null ? 'now' : 'conclusion';
    if (keyOf(shown.at(-1)?.headline) !== keyOf(headline)) shown.push({ headline, ms: 0 });
    shown.at(-1)!.ms += FRAME_MS;
    times.add(time);
    return isDone();
  });
  const names = shown.map(({ headline }) => (typeof headline === 'object' ? headline.name : headline));
  return { shown, names, ms, moving: (times.size * FRAME_MS) / ms };
}

/** A first story that has played to its conclusion, and is still playing. */
async function concluded(plugin: ProtocolPlugin, lab?: Lab): Promise<Lab> {
  lab ??= await openStory(plugin);
  await goTo(lab, openingScenario(plugin).until);
  controllerOf(lab).togglePlay();
  await watch(lab, 60_000, () => isConcluded(lab));
  expect(isConcluded(lab)).toBe(true);
  return lab;
}

async function leadersOf(lab: Lab): Promise<() => readonly string[]> {
  const reading = await readingIn(lab);
  return () => leadersAt(reading, lab.store.getState().branch, lab.store.getState().cursor).map(({ node }) => node);
}

test.each(sample('live stories', Object.keys(SUBJECTS) as (keyof typeof SUBJECTS)[], { oneIn: 2 }))(
  'in %s, time moves while every sentence is read, and Play goes on after the conclusion',
  async (name) => {
    const plugin = SUBJECTS[name];
    const lab = await openStory(plugin);
    controllerOf(lab).togglePlay();
    const { shown, moving } = await watch(lab, 200_000, () => isConcluded(lab));
    const { rounds } = await tellScenario(plugin, openingScenario(plugin).id);
    expect(shown.map(({ headline }) => headline)).toEqual(['start', ...rounds, 'conclusion']);
    for (const [index, { text }] of rounds.entries()) {
      expect(shown[index + 1]!.ms).toBeGreaterThanOrEqual(readingTime(text) - FRAME_MS);
      expect(shown[index + 1]!.ms).toBeLessThan(readingTime(text) + 6_000);
    }
    expect(moving).toBeGreaterThan(0.75);
    expect((await watch(lab, 5_000)).names).toEqual(['conclusion']);
    expect(statusOf(lab)).toBe('playing');
  },
);

test('heartbeats keep moving under the conclusion, which survives a pause but not a step', async () => {
  const lab = await concluded(raft);
  const controller = controllerOf(lab);
  controller.togglePlay();
  expect([statusOf(lab), isConcluded(lab)]).toEqual(['paused', true]);
  controller.togglePlay();
  const { names, moving } = await watch(lab, 5_000);
  expect([names, moving > 0.95]).toEqual([['conclusion'], true]);
  controller.stepEvent(-1);
  await settled(lab);
  expect([statusOf(lab), controller.lull]).toEqual(['paused', null]);
});

describe('after the leader crashes', () => {
  const cases = (['raft', 'zab'] as const).flatMap((name) =>
    [3, 5, 9].flatMap((size) => [false, true].map((hasTraffic) => [name, size, hasTraffic] as const)),
  );
  test.each(sample('live elections', cases, { oneIn: 4, name: (one) => one.join(), groups: ([name]) => [name] }))(
    '%s with %i servers elects another within 15 seconds (traffic: %s)',
    async (name, size, hasTraffic) => {
      const plugin = SUBJECTS[name];
      const lab = await openStory(plugin);
      await lab.open(plugin, { ...openingScenario(plugin).scenario, servers: servers(size) }, null);
      await concluded(plugin, lab);
      if (hasTraffic) await toggleTraffic(controllerOf(lab));
      await watch(lab, 8_000);
      const leaders = await leadersOf(lab);
      await lab.choose(parse(`crash ${leaders()[0]}`));
      const { ms, names } = await watch(lab, 60_000, () => leaders().length > 0);
      expect(names[0]).toBe('Crash');
      expect(ms).toBeLessThanOrEqual(15_000);
    },
  );
});

/** The real time from a fault of the leader until a later write succeeds. Each trial has its own seed and fault time. */
async function timeToNextWrite(plugin: ProtocolPlugin, fault: 'crash' | 'isolation', trial: number): Promise<number> {
  const { scenario, until } = openingScenario(plugin);
  const lab = await openStory(plugin);
  await lab.open(plugin, { ...scenario, seed: scenario.seed + trial }, null);
  await goTo(lab, until);
  await toggleTraffic(controllerOf(lab));
  await playFrames(lab, 8_000 + 700 * trial);
  const [leader] = (await leadersOf(lab))();
  const others = scenario.servers.filter((id) => id !== leader);
  await lab.choose(parse(fault === 'crash' ? `crash ${leader}` : `partition ${leader} | ${others.join()},c1`));
  const operations = () => items(lab.store.getState().branch.histories.at(-1)!.operations);
  const earlier = operations().length;
  const { ms, shown } = await watch(lab, 90_000, () =>
    operations()
      .slice(earlier)
      .some(({ command, returned }) => opOf(command) === 'put' && returned?.outcome === 'ok'),
  );
  for (const { headline, ms: shownMs } of shown.slice(0, -1))
    expect(shownMs).toBeGreaterThanOrEqual(
      typeof headline === 'object' ? readingTime(headline.text) - FRAME_MS : 1_000,
    );
  lab.dispose();
  return ms;
}

test.each([
  ['raft', 'crash', 20_000],
  ['raft', 'isolation', 20_000],
  ['zab', 'crash', 30_000],
  ['zab', 'isolation', 30_000],
] as const)(
  'in %s, the median time from the leader’s %s to the next write is at most %i ms',
  async (name, fault, mostMs) => {
    const times: number[] = [];
    for (let trial = 0; trial < 7; trial++) times.push(await timeToNextWrite(SUBJECTS[name], fault, trial));
    expect(times.toSorted((a, b) => a - b)[3]).toBeLessThanOrEqual(mostMs);
  },
);

test('ZAB’s elected leader is prospective until it has an epoch of its own', async () => {
  const lab = await openStory(zab);
  await goTo(lab, openingScenario(zab).until);
  const [reading, { branch }] = [await readingIn(lab), lab.store.getState()];
  const standings = branch.moments.flatMap((_, seq) =>
    leadersAt(reading, branch, seq).map(({ node, epoch }) => (isProspective(branch, seq, node) ? 'elected' : epoch)),
  );
  expect([...new Set(standings)]).toEqual(['elected', 1]);
});

test('a change to the page while Play awaits a worker leaves the headline alone', async () => {
  const lab = await concluded(raft);
  controllerOf(lab).extendLull(lab.store.getState().cursor + 1);
  lab.setPreferences({ motion: 'reduced' });
  expect(isConcluded(lab)).toBe(true);
});

test('a long outlook does not hold up the next round', async () => {
  const lab = await openStory(paxos);
  controllerOf(lab).togglePlay();
  await watch(lab, 4_000);
  await lab.choose(parse('partition n1 | n2,n3,n4,n5,c1'));
  const [first] = (await watch(lab, 20_000)).shown;
  expect(readingTime((first!.headline as Round).outlook!)).toBeGreaterThan(8_000);
  expect(first!.ms).toBeLessThan(9_000);
});

test('a round that is many heartbeats away comes within six seconds of the sentence before it', async () => {
  const lab = await openStory(raft);
  const { scenario } = openingScenario(raft);
  await lab.open(raft, { ...scenario, plan: [[5_000, parse('crash n1')]] }, null);
  await goTo(lab, 1_000);
  controllerOf(lab).togglePlay();
  const { ms } = await watch(lab, 60_000, () => momentOf(lab.store.getState()).world.nodes['n1']!.status === 'down');
  expect(ms).toBeLessThanOrEqual(6_000);
});

test('with reduced motion, time changes only with an event, and the conclusion stays', async () => {
  const lab = await openStory(raft);
  lab.setPreferences({ motion: 'reduced' });
  await concluded(raft, lab);
  const steps: boolean[] = [];
  lab.store.subscribe((now, before) => now.time !== before.time && steps.push(now.cursor > before.cursor));
  expect((await watch(lab, 8_000)).names).toEqual(['conclusion']);
  expect(steps.length).toBeGreaterThan(3);
  expect(steps).not.toContain(false);
});

test('an experiment acts on the present, and one that goes back keeps playing', async () => {
  for (const [plugin, branches] of [
    [raft, 1],
    [twoPhase, 2],
  ] as const) {
    const lab = await concluded(plugin);
    await watch(lab, 3_000);
    const { since, ending } = controllerOf(lab).lull!;
    const conclusions = await conclusionsOf(await readingIn(lab));
    const [experiment] = finaleAt(conclusions, lab.store.getState().branch, since, ending!, 'en').experiments;
    await startExperiment(lab, experiment!);
    const { shown } = await watch(lab, 200_000, () => isConcluded(lab));
    const { branch, branches: all } = lab.store.getState();
    const { lull } = controllerOf(lab);
    expect(shown[0]!.ms).toBeGreaterThan(2_000);
    expect([all.length, statusOf(lab)]).toEqual([branches, 'playing']);
    expect(finaleAt(conclusions, branch, lull!.since, lull!.ending!, 'en').question).toBe(experiment!.question);
  }
});

test('Next round is disabled if Play is paused at the conclusion, until the user acts', async () => {
  const lab = await concluded(raft);
  const controller = controllerOf(lab);
  controller.togglePlay();
  expect(controller.canAdvance).toBe(false);
  await controller.act([parse('crash n3')]);
  expect(controller.canAdvance).toBe(true);
});

test('a violation pauses Play at its round', async () => {
  const lab = await openStory(raft);
  const { scenario } = openingScenario(raft);
  await lab.open(raft, { ...scenario, off: ['vote-once'] }, null);
  await goTo(lab, 1);
  for (const node of ['n1', 'n2']) await lab.choose(parse(`fire ${node} election`));
  controllerOf(lab).togglePlay();
  const { shown } = await watch(lab, 60_000);
  expect(shown.at(-1)!.headline).toMatchObject({ kind: 'violation', to: lab.store.getState().cursor });
  expect(statusOf(lab)).not.toBe('playing');
});

describe('traffic', () => {
  test('is offered in every core subject but Paxos, also in an embedded lab', async () => {
    const labs = await Promise.all(Object.values(SUBJECTS).map(openStory));
    expect(labs.map((lab) => controllerOf(lab).can.traffic)).toEqual([true, false, true, true, true]);
    labs[0]!.screen.store.setState({ embedded: true });
    expect(controllerOf(labs[0]!).can.traffic).toBe(true);
  });

  test.each(['raft', 'zab'] as const)('in %s, gives the headline to a resumed follower’s catch-up', async (name) => {
    const lab = await concluded(SUBJECTS[name]);
    await toggleTraffic(controllerOf(lab));
    await watch(lab, 8_000);
    await lab.choose(parse('pause n2'));
    const countRequests = (): number => items(lab.store.getState().branch.histories.at(-1)!.operations).length;
    const earlier = countRequests();
    await watch(lab, 90_000, () => countRequests() > earlier + 3);
    await lab.choose(parse('resume n2'));
    const [, next] = (await watch(lab, 12_000)).shown;
    expect(next!.headline).toMatchObject({ name: 'Catch-up', text: expect.stringMatching(/n2 (stores|logs) /) });
  });

  test('starts Play, leaves the headline to the news, and ends with a conclusion', async () => {
    const lab = await concluded(raft);
    const controller = controllerOf(lab);
    lab.pause();
    await toggleTraffic(controller);
    expect((await watch(lab, 25_000)).names.slice(1)).toEqual(['now']);
    await controller.act([parse('partition n3 | n1,n2,c1')]);
    const { names } = await watch(lab, 45_000);
    expect(names.filter((name) => name !== 'now')).toEqual(['Partition', 'RequestVote', 'Leader elected']);
    expect((await leadersOf(lab))()).toEqual([expect.stringMatching(/n[12]/), 'n3']);

    const other = await openStory(raft);
    await openFragment(other, plugins, `#${(await linkTo(lab)).fragment}`);
    expect(controllerOf(other).lull?.ending).toBeNull();

    await toggleTraffic(controller);
    expect((await watch(lab, 60_000, () => isConcluded(lab))).names.at(-1)).toBe('conclusion');
  });
});
