/**
 * Tests that steps keep their meaning through sizes, settings, comparisons, copies and reloads.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { changeRun, changeSteps } from '#app/play/compare/change-run.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { forPartner } from '#app/play/compare/partners.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { sendTyped } from '#app/play/requests/send.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { nextRound } from '#app/play/stepping/step-round.ts';
import { dropsOf, messagesFrom } from '#app/run/last-messages.ts';
import { readFile, writeFile } from '#app/share/file.ts';
import { assemble } from '#app/share/scenario.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { openFileText } from '#app/site/address/open-file.ts';
import { momentOf } from '#app/state.ts';
import { isolateNode } from '#kernel/cuts.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario, presetNamed } from '#model/scenario-preset.ts';
import { parse, parsePlan, print, printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import {
  branchOf,
  deleteStep,
  listedActions,
  listedRows,
  playToConclusion,
  submitStep,
} from '#testing/app/edited-steps.ts';
import { goTo, idleLab } from '#testing/app/idle-lab.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { openLab, openLinkOf } from '#testing/walk/walker.ts';
import { repeatSteps, type Edit } from './edit.ts';
import { planOf } from './plan-text.ts';

const { scenario: story } = openingScenario(raft);
const worldOf = (lab: Lab) => momentOf(lab.store.getState()).world;
const leaderIn = (lab: Lab) => leaderOf(branchOf(lab).plugin.protocol, worldOf(lab))!;
const scriptOf = (lab: Lab) => lab.trace().script.map(([, at, choice]) => `${at} ${print(choice)}`);
const write = (lab: Lab, command: string, to: string) => sendTyped(lab, { command, client: 'c1', to, anyClient: true });
const heal = (lab: Lab) => controllerOf(lab).act(allRepairsAt(branchOf(lab), lab.store.getState().cursor), true);

async function trySizes(lab: Lab, sizes: readonly number[]): Promise<void> {
  for (const size of sizes) await resizeRun(lab, size);
}

/** The leader crashes, its successor gets a write, and the old leader returns. */
async function replaceLeader(): Promise<Lab> {
  const lab = await idleLab(raft, story, 700);
  await lab.choose(parse('crash n3'));
  await goTo(lab, 2_000);
  await write(lab, 'put x 3', leaderIn(lab));
  await lab.choose(parse('restart n3'), 2_500);
  await goTo(lab, 3_000);
  return lab;
}

describe('a click', () => {
  test('appends its step, and a fork keeps the steps before it', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('crash leader'));
    await lab.choose(parse('restart n3'), 900);
    const [crash] = branchOf(lab).steps!.list;
    await lab.choose(parse('pause n1'), 800);
    const linesIn = lab.store.getState().branches.map(({ steps }) => steps!.list.flatMap(({ made }) => made.lines));
    expect(linesIn).toEqual([
      ['crash leader', 'restart n3'],
      ['crash leader', 'pause n1'],
    ]);
    expect(branchOf(lab).steps!.list[0]).toBe(crash);
  });

  test('on Heal stays Heal, even if it only restarts one server', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('crash n1'));
    await goTo(lab, 900);
    await heal(lab);
    await submitStep(lab, null, { time: '800', action: 'pause n2' });
    expect(scriptOf(lab).slice(2).toSorted()).toEqual(['900 restart n1', '900 resume n2']);
  });
});

describe('sizes', () => {
  test('that return to the first give the first run', async () => {
    const lab = await replaceLeader();
    const [script, rows] = [scriptOf(lab), listedRows(lab)];
    await trySizes(lab, [5, 2]);
    expect(listedRows(lab).join()).not.toMatch(/n[45]/);
    await trySizes(lab, [1, 3]);
    expect([scriptOf(lab), listedRows(lab), lab.store.getState().time]).toEqual([script, rows, 3_000]);
  });

  test('on the command line start from the stored steps too', async () => {
    const lab = await replaceLeader();
    const first = lab.trace();
    await trySizes(lab, [5]);
    const five = lab.trace();
    await trySizes(lab, [1]);
    const files = { 'one.json': writeFile(raft, sharedRun(lab)), 'five.json': '', 'three.json': '' };
    const resize = async (from: string, size: number, to: keyof typeof files) => {
      const { code, err } = await commandLine(`run ${from} --servers ${size} --save ${to}`, { plugins, files });
      expect([code, err]).toEqual([0, expect.stringContaining('this is a new run')]);
      return (await readFile(plugins, files[to])).shared!.trace;
    };
    expect(await resize('one.json', 5, 'five.json')).toMatchObject({ scenario: five.scenario, script: five.script });
    expect(await resize('five.json', 3, 'three.json')).toMatchObject({
      scenario: first.scenario,
      script: first.script,
    });
  });

  test('keep the two participants that the user has chosen', async () => {
    const lab = await openLab('#/two-phase/all-or-nothing');
    await lab.choose(parse('pause n2'), 50);
    await lab.choose(parse('crash n4'), 60);
    await changeRun(lab, ({ config }) => ({ config: { ...config, participants: 'n2 n4' } }));
    const { scenario } = lab.trace();
    await trySizes(lab, [6, 3, 2, 4]);
    expect([scriptOf(lab), lab.trace().scenario]).toEqual([['50 pause n2', '60 crash n4'], scenario]);
  });

  test('keep the steps that were made in each of them', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('crash n3'));
    await resizeRun(lab, 5);
    await lab.choose(parse('pause n5'), 3_000);
    const script = scriptOf(lab);
    await trySizes(lab, [2, 7, 5]);
    expect(scriptOf(lab)).toEqual(script);
  });

  test('bring back a line of the script, even after an edit in a cluster that lacks it', async () => {
    const plan = parsePlan('100ms crash n1\n100ms crash n2\n100ms crash n3\n200ms heal');
    const lab = await idleLab(raft, { ...story, plan });
    await resizeRun(lab, 2);
    await deleteStep(lab, 3);
    await resizeRun(lab, 3);
    expect(lab.trace().scenario.plan).toEqual(plan.slice(0, 3));
  });

  test('say what an edit has changed about a step from another size', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('crash n1'));
    await goTo(lab, 800);
    await lab.choose(parse('request c1>n1 put x 2'));
    await resizeRun(lab, 5);
    await deleteStep(lab, 1);
    expect(listedRows(lab)[1]).toMatch(/n\d is now running at this point\.$/);
  });

  test.each([raft, zab])(
    'lose all of a crashed leader’s messages in $protocol.name',
    async (plugin: ProtocolPlugin) => {
      const lab = await idleLab(plugin, openingScenario(plugin).scenario);
      await playToConclusion(lab);
      const leader = leaderIn(lab);
      await write(lab, 'put x 2', leader);
      while (!messagesFrom(worldOf(lab), leader).some(({ message }) => JSON.stringify(message).includes('"x"')))
        await nextRound(controllerOf(lab), { isAnimated: false });
      await lab.choose({ type: 'crash', node: leader });
      await lab.chooseAll(dropsOf(messagesFrom(worldOf(lab), leader)));
      await playToConclusion(lab);
      expect(listedActions(lab).at(-1)).toBe(`lose messages ${leader}`);
      const fate = async () => (await tellRun(plugin, lab.trace(), 'en')).ending.writes.at(-1)!.fate;
      const before = await fate();
      await resizeRun(lab, 5);
      expect(scriptOf(lab).filter((line) => line.includes('drop')).length).toBeGreaterThanOrEqual(4);
      expect([await fate(), before === 'committed']).toEqual([before, false]);
    },
  );
});

test('a setting that is changed back gives the first run, with a step that was impossible in between', async () => {
  const lab = await idleLab(raft, story, 700);
  while (worldOf(lab).packets.length === 0) await lab.screen.queue(() => lab.run.step());
  await lab.choose({ type: 'drop', packet: worldOf(lab).packets[0]!.id });
  const [script, { config }] = [scriptOf(lab), story];
  await changeRun(lab, { config: { ...config, heartbeat: 130 } });
  expect(scriptOf(lab)).toEqual([]);
  await changeRun(lab, { config });
  expect(scriptOf(lab)).toEqual(script);
});

test('Lose the messages can be typed', async () => {
  const lab = await idleLab(raft, story, 700);
  await submitStep(lab, null, { time: '625', action: 'crash n3; lose messages n3' });
  expect(listedRows(lab).at(-1)).toBe('625 Crash n3; Lose the messages of n3');
  expect(scriptOf(lab).map((line) => line.replace(/#\d+/, ''))).toEqual([
    '625 crash n3',
    '625 drop n3>n1',
    '625 drop n3>n2',
  ]);
});

describe('in a comparison of two protocols, a restart follows the crash of the leader', () => {
  test('in the script', async () => {
    const { scenario } = presetNamed(raft, 'new-leader')!;
    expect(printPlan(forPartner({ plugin: raft, scenario }, twoPhase).scenario.plan)).toMatch(/restart n1$/);
    const { out } = await commandLine('compare raft two-phase --scenario new-leader --json', { plugins });
    const lab = await openLab(JSON.parse(out).link);
    expect(printPlan(comparisonOf(lab).getState()!.branches[1].scenario.plan)).toMatch(/restart n1$/);
  });

  test('in the user’s steps', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('crash leader'));
    await lab.choose(parse('restart n3'), 900);
    await compareWith(lab, forPartner(branchOf(lab), twoPhase));
    expect(scriptOf(comparisonOf(lab).getState()!.labs[1])).toEqual(['700 crash n1', '900 restart n1']);
  });
});

test('a pasted plan has as many rows as the run that it was copied from', async () => {
  const lab = await idleLab(raft, { ...story, plan: [] }, 700);
  for (const node of ['n1', 'n2']) {
    // The click comes after the first of two messages that arrive together.
    while (worldOf(lab).packets.length !== 1) await lab.screen.queue(() => lab.run.step());
    await lab.choose(isolateNode(worldOf(lab), node)!);
    await write(lab, 'put x 2', node);
    await goTo(lab, worldOf(lab).now + 20);
    await lab.choose(parse('heal'));
  }
  const { lines } = await planOf(branchOf(lab));
  expect(lines.filter((line) => /deliver|client/.test(line)).length).toBeGreaterThan(2);
  const pasted = await idleLab(raft, assemble(raft, { ...story, settings: story.config, plan: lines }).scenario);
  expect(stepsOf(branchOf(pasted))).toHaveLength(6);
  await deleteStep(pasted, 0);
  expect(stepsOf(branchOf(pasted)).map(({ choices }) => choices.at(-1)!.type)).not.toContain('deliver');
});

test('Repeat isolates whichever server leads, and reconnects that one', async () => {
  const lab = await idleLab(raft, story, 700);
  await lab.choose(isolateNode(worldOf(lab), 'n3')!);
  await goTo(lab, 2_500);
  await lab.choose(parse('mend n3-n1,n3-n2,n3-c1'));
  await goTo(lab, 3_700);
  const next = leaderIn(lab);
  await changeSteps(lab, (repeatSteps(stepsOf(branchOf(lab)), 1, 2, { count: '1', interval: '3s' }) as Edit).steps);
  expect(next).not.toBe('n3');
  expect(listedRows(lab).slice(3)).toEqual([
    `3700 Isolate ${next} (leader)`,
    expect.stringMatching(`^5500 Reconnect ${next}`),
  ]);
});

async function throughJson(lab: Lab): Promise<Lab> {
  const { plugin, original } = lab.store.getState();
  const copy = await idleLab(plugin, original.scenario);
  await copy.openShared(plugin, JSON.parse(JSON.stringify(sharedRun(lab))), original);
  return copy;
}

async function throughFile(lab: Lab): Promise<Lab> {
  const copy = await idleLab(raft, story);
  await openFileText(copy, plugins, writeFile(branchOf(lab).plugin, sharedRun(lab)), 'run.lab.json');
  return copy;
}

describe.each([
  ['JSON', throughJson],
  ['a link', (lab: Lab) => openLinkOf(lab, true)],
  ['a file', throughFile],
])('%s keeps', (_, reload) => {
  test('a step that does not fit the size, and its warning', async () => {
    const lab = await replaceLeader();
    const script = scriptOf(lab);
    await resizeRun(lab, 2);
    expect(listedRows(lab).join()).toContain('Not done');
    const reloaded = await reload(lab);
    expect(listedRows(reloaded)).toEqual(listedRows(lab));
    await resizeRun(reloaded, 3);
    expect(scriptOf(reloaded)).toEqual(script);
  });

  test('a role, and a step that an edit has made impossible', async () => {
    const lab = await idleLab(raft, story);
    await submitStep(lab, null, { time: '1s', action: 'crash leader' });
    await submitStep(lab, null, { time: '2s', action: 'restart n3' });
    await submitStep(lab, 1, { action: 'pause leader' });
    expect(listedRows(await reload(lab)).slice(1)).toEqual([
      '1000 Pause the leader',
      '2000 Restart n3 Not done: n3 is paused.',
    ]);
  });

  test('a role for the next edit', async () => {
    const lab = await idleLab(raft, story);
    await submitStep(lab, null, { time: '2s', action: 'crash leader' });
    const reloaded = await reload(lab);
    await submitStep(reloaded, null, { time: '100', action: 'time out n1' });
    expect(scriptOf(reloaded).at(-1)).toBe('2000 crash n1');
  });

  test('a note on a step', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('crash n1'));
    await lab.choose(parse('request c1>n1 put x 2'), 800);
    await deleteStep(lab, 1);
    expect(listedRows(await reload(lab))[1]).toBe('800 Write x = 2 on n1 n1 is now running at this point.');
  });
});
