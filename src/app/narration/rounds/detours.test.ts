/**
 * What a user who leaves a story is told, and what their link restores.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { linkTo, openFragment } from '#app/site/address/address.ts';
import { arrivalOf } from '#app/site/address/screen-place.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import type { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound, previousRound } from '#app/play/stepping/step-round.ts';
import { idleLinesAt } from '#app/run/idle-lines.ts';
import { unknownSettings } from '#app/share/format.ts';
import { momentOf } from '#app/state.ts';
import { refusal } from '#kernel/permits.ts';
import type { ActionKind } from '#model/actions.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Round } from '#model/story/story.ts';
import { parse, print } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { STORIES } from '#testing/clicks/inspect.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { reloadedLab } from '#testing/app/reloaded-lab.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tell } from '#testing/narration/story.ts';
import { readingOf } from './stops.ts';

const FIRST = 'election-and-write';
const open = (plugin: ProtocolPlugin, id: string, time: Millis): Promise<Lab> =>
  idleLab(plugin, presetOf(plugin, id).scenario, time, id);
const worldOf = (lab: Lab): World => momentOf(lab.store.getState()).world;
const load = (name: string): Promise<ProtocolPlugin> => plugins.find((source) => source.name === name)!.load();

async function roundsOf(lab: Lab, until?: Millis): Promise<readonly Round[]> {
  if (until !== undefined) await goTo(lab, until);
  const { branch } = lab.store.getState();
  return (await readingOf(branch, 'en')).whole(branch);
}

const textsOf = async (lab: Lab, until?: Millis): Promise<readonly string[]> =>
  (await roundsOf(lab, until)).map(({ text }) => text);

async function act(lab: Lab, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) expect(await lab.choose(parse(line))).toBe(true);
}

function click(lab: Lab, server: NodeId, kind: ActionKind): Promise<void> {
  const { branch, cursor } = lab.store.getState();
  return lab.chooseAll(serverActions(branch, cursor, server).find((action) => action.kind === kind)!.choices);
}

async function reopen(lab: Lab, isOwn = false): Promise<Lab> {
  const other = await open(raft, FIRST, 1);
  await openFragment(other, plugins, `#${(await linkTo(lab)).fragment}`, isOwn);
  expect(other.store.getState().problem).toBeNull();
  return other;
}

function inFormat5({ protocol, rules }: ProtocolPlugin, scenario: Scenario): Scenario {
  const later = rules.filter(({ since = 1 }) => since > 5).map(({ id }) => id);
  return {
    ...scenario,
    config: { ...scenario.config, ...unknownSettings(protocol, 5) },
    off: [...scenario.off, ...later],
  };
}

describe('an action', () => {
  test('that restarts two servers tells of both in one round', async () => {
    const lab = await open(raft, FIRST, 900);
    await act(lab, 'crash n1', 'crash n2');
    await lab.chooseAll([parse('restart n1'), parse('restart n2')]);
    expect((await textsOf(lab)).slice(-2)).toEqual([
      'n2 crashes.',
      'n1 and n2 restart. Each keeps term 1, its vote and its log up to entry 2, forgets its commit index, and is a follower.',
    ]);
  });

  test('does not hide the votes that choose a value', async () => {
    const lab = await open(await load('paxos'), 'choosing-a-value', 126);
    await act(lab, 'crash n1');
    await click(lab, 'n3', 'propose');
    expect((await textsOf(lab, 200)).join(' ')).toContain('accept tea in ballot 1:n1');
  });

  test('is told at once, also if it has to wait', async () => {
    const lab = await open(raft, FIRST, 900);
    await act(lab, 'request c1>n3 put x 2', 'request c1>n3 put x 3');
    expect((await textsOf(lab)).slice(-2)).toEqual([
      'c1 sends its write x = 2 to n3.',
      'c1 queues its write x = 3 behind an earlier request.',
    ]);
  });

  test('is told when it reaches the leader, however many others arrive in the same round', async () => {
    const lab = await open(raft, FIRST, 900);
    for (let count = 0; count < 4; count++) await click(lab, 'n3', 'write');
    const told = (await textsOf(lab, 930)).join(' ');
    for (const value of [2, 3, 4, 5]) expect(told).toMatch(new RegExp(`n3 appends [^.]*x = ${value}`));
  });

  test('of several choices is one round', async () => {
    const lab = await open(twoPhase, 'all-or-nothing', 1_000);
    const { length } = await textsOf(lab);
    await click(lab, 'n3', 'voteNo');
    expect((await textsOf(lab)).slice(length)).toEqual([expect.stringMatching(/n3 .*no vote.* c1 sends/)]);
  });

  test.each(['deliver', 'release'])('that lets an outdated message arrive says so: %s', async (verb) => {
    const lab = await open(raft, FIRST, 1);
    await act(lab, 'fire n3 election', 'hold n3>n1#1', 'fire n3 election');
    await goTo(lab, 100);
    await act(lab, `${verb} n3>n1#1`);
    expect(await textsOf(lab, 150)).toContain(
      'n1 refuses to vote for n3: old term. n3 asks for a vote in term 1, but n1 is already in term 2.',
    );
  });

  test.each([
    [['fire n1 election', 'fire n2 election', 'fire n3 election'], ['n1, n2 and n3']],
    [['crash n3', 'fire n1 election', 'fire n2 election'], ['n1 and n2']],
    [['fire n1 election', 'fire n2 election'], []],
  ])('%j splits the vote between %j', async (lines, rivals) => {
    const lab = await open(raft, FIRST, 1);
    await act(lab, ...lines);
    expect((await textsOf(lab, 100)).filter((text) => text.includes('split vote'))).toEqual(
      rivals.map(
        (all) =>
          `${all} refuse to vote twice. Term 1 has a split vote between ${all}, and no candidate has a majority.`,
      ),
    );
  });

  test.each(plugins.map(({ name }) => name))(
    'ends a round in %s, whichever timer, message or request it is',
    async (name) => {
      const plugin = await load(name);
      const { scenario } = plugin.scenarios[0]!;
      const requests = scenario.plan.filter(([, { type }]) => type === 'request').slice(0, 1);
      const lab = await idleLab(plugin, scenario, (requests[0]?.[0] ?? 200) + 25);
      const world = worldOf(lab);
      const choices: readonly Choice[] = [
        ...requests.map(([, choice]) => choice),
        ...world.packets.slice(0, 5).map(({ id }) => parse(`deliver ${id}`)),
        ...Object.entries(world.nodes).flatMap(([node, { timers }]) =>
          Object.keys(timers).map((timer): Choice => ({ type: 'fire', node, timer })),
        ),
      ].filter((choice) => refusal(scenario, world, choice, plugin.protocol) === null);
      expect(choices).not.toEqual([]);
      for (const choice of choices.slice(0, 12)) {
        await lab.choose(choice);
        const { to, text } = (await roundsOf(lab)).at(-1)!;
        expect([print(choice), to]).toEqual([print(choice), world.seq + 1]);
        expect(text).not.toMatch(/^$|undefined|NaN/);
        if (name === 'two-phase') expect(text).not.toContain('c1.1');
        lab.undo();
      }
    },
  );
});

describe('a story’s request', () => {
  test.each([
    [FIRST, 550, raft],
    ['epoch-and-write', 380, zab],
  ])('waits for the next leader in %s', async (id, time, plugin) => {
    const lab = await open(plugin, id, time);
    await act(lab, 'crash n3');
    expect(await textsOf(lab, time + 60)).toContain('c1’s write x = 1 waits for a leader that can serve it.');
    const { branch, cursor } = lab.store.getState();
    expect(idleLinesAt(branch, cursor)).toEqual([]);
    expect((await textsOf(await reopen(lab), 2_500)).join(' ')).toContain('c1 learns that its write x = 1 succeeded.');
  });

  test.each([
    [FIRST, 550, 'partition n3 | n1,n2,c1', raft],
    ['epoch-and-write', 380, 'partition n3 | n1,n2,c1', zab],
    ['epoch-and-write', 380, 'pause n3', zab],
    ...[60, 100, 120, 140, 160, 240, 260].map((time) => ['epoch-and-write', time, 'crash n3', zab] as const),
    ...[30, 45, 60].map((ms) => ['epoch-and-write', 200, `latency ${ms}ms`, zab] as const),
  ] as const)('succeeds in %s after %i ms and %s', async (id, time, line, plugin) => {
    const lab = await open(plugin, id, time);
    await act(lab, line);
    expect((await textsOf(lab, 4_000)).join(' ')).toContain('x = 1 succeeded');
  });

  test('keeps its place until its client is reconnected', async () => {
    const lab = await open(raft, 'new-leader', 550);
    await act(lab, 'partition c1 | n1,n2,n3');
    await goTo(lab, 2_100);
    await act(lab, 'fire n3 election');
    await goTo(lab, 2_400);
    await act(lab, 'heal');
    expect((await textsOf(lab, 2_800)).join(' ')).toMatch(/x = 1 succeeded.*y = 2 succeeded/);
  });

  test('is not overtaken by the next one', async () => {
    const lab = await open(zab, 'surviving-proposal', 6);
    await act(lab, 'crash n2', 'skip faults');
    expect((await textsOf(lab, 800)).join(' ')).toMatch(/x = 1 waits.*x = 1 succeeded.*x = 2 succeeded/);
  });

  test('is sent when a paused leader resumes', async () => {
    const lab = await open(raft, FIRST, 550);
    await act(lab, 'pause n3');
    await goTo(lab, 620);
    await act(lab, 'resume n3');
    expect((await textsOf(lab, 800)).join(' ')).toContain('x = 1 succeeded');
  });

  test('is still dropped in a run of format 5', async () => {
    const lab = await idleLab(raft, inFormat5(raft, presetOf(raft, FIRST).scenario), 550);
    await act(lab, 'crash n3');
    expect((await textsOf(await reopen(lab), 2_000)).join(' ')).not.toContain('x = 1');
  });
});

test.each(STORIES.map((story) => story.join('/')))('an old link to %s has its name and chapters', async (story) => {
  const [name, id] = story.split('/') as [string, string];
  const plugin = await load(name);
  const { scenario, until } = presetOf(plugin, id);
  const sender = await idleLab(plugin, inFormat5(plugin, scenario), 0, id);
  expect((await linkTo(sender)).fragment).not.toContain('story=');
  const lab = await reopen(sender);
  const chapters = (rounds: readonly Round[]): readonly string[] => rounds.flatMap(({ chapter }) => chapter ?? []);
  expect(lab.store.getState().scenarioId).toBe(id);
  expect(chapters(await roundsOf(lab, until))).toEqual(chapters((await tell(plugin, scenario, until)).rounds));
});

describe('a script’s faults', () => {
  const faultsOf = async (lab: Lab): Promise<readonly string[]> =>
    (await roundsOf(lab, 350)).filter(({ kind }) => kind === 'fault').map(({ name }) => name);

  test('are marked during a detour', async () => {
    const lab = await open(raft, 'figure-8-panels', 25);
    await act(lab, 'crash n5');
    expect(await faultsOf(lab)).toEqual(['Crash', 'Partition (scripted)', 'Crash (scripted)']);
  });

  test('can be skipped, also in a link, while its requests are still sent', async () => {
    const lab = await open(raft, 'figure-8-panels', 25);
    await act(lab, 'crash n5', 'skip faults');
    const other = await reopen(lab);
    expect(other.store.getState().scenarioId).toBe('figure-8-panels');
    expect(await faultsOf(other)).toEqual(['Crash', 'Skip faults']);
    expect((await textsOf(other, 1_200)).join(' ')).toContain('x = 2 succeeded');
    expect(worldOf(await reopen(other)).nodes['n5']!.status).toBe('down');
    expect(() => parse('skip n1')).toThrow('write skip faults');
  });
});

describe('a link', () => {
  test.each([
    [FIRST, raft],
    ['all-or-nothing', twoPhase],
  ])('opens at the conclusion of %s only if it was copied there', async (id, plugin) => {
    const lab = await open(plugin, id, 1);
    await act(lab, 'crash n2');
    while (!controllerOf(lab).isConcluded) await nextRound(controllerOf(lab), { isAnimated: false });
    expect(controllerOf(await reopen(lab)).isConcluded).toBe(true);
    expect(controllerOf(await reopen(lab, true)).isConcluded).toBe(true);
    await previousRound(controllerOf(lab));
    expect(controllerOf(await reopen(lab)).isConcluded).toBe(false);
  });

  test('cannot conclude a run that has more rounds', async () => {
    const lab = await open(raft, FIRST, 550);
    await openFragment(lab, plugins, `#${(await linkTo(lab)).fragment}.conclusion`);
    expect(controllerOf(lab).isConcluded).toBe(false);
  });

  test('keeps the selected message, and tells the actions in words', async () => {
    const lab = await open(raft, FIRST, 1);
    await act(lab, 'fire n3 election', 'deliver n3>n1#1');
    const { id, seq } = worldOf(lab).packets[0]!;
    lab.select({ type: 'packet', packet: id, seq });
    const other = await reopen(lab);
    const { selection, branch, cursor } = other.store.getState();
    expect(selection).toEqual({ type: 'packet', packet: id, seq });
    expect(arrivalOf(other).getState()).not.toBeNull();
    expect((await readingOf(branch, 'en')).action(branch, cursor)).toBe('n1 receives RequestVote from n3.');
  });

  test('to the user’s own run is not called shared, and each click can be undone after a reload', async () => {
    const lab = await open(raft, FIRST, 550);
    await act(lab, 'crash n1');
    await click(lab, 'n3', 'write');
    expect(arrivalOf(await reopen(lab, true)).getState()).toBeNull();
    const other = await reloadedLab(lab);
    expect(arrivalOf(other).getState()).toBeNull();
    expect([other.trace().script.length, other.store.getState().undoable]).toEqual([3, 2]);
    other.undo();
    await settled(other);
    expect(other.trace().script.map(([, , choice]) => print(choice))).toEqual(['crash n1']);
  });
});
