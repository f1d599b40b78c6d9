import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeSteps, moveStep } from '#app/play/compare/change-run.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { sendTyped } from '#app/play/requests/send.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { items } from '#base/sequence.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse, parsePlan, print, printPlan } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import {
  branchOf,
  deleteStep,
  listedActions,
  listedRows,
  playToConclusion,
  submitStep,
} from '#testing/app/edited-steps.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { openLinkOf } from '#testing/walk/walker.ts';
import { repeatSteps } from './edit.ts';
import { stepsLeftBehind } from './rows.ts';

const { scenario: story } = openingScenario(raft);
const scriptOf = (lab: Lab) => lab.trace().script.map(([, at, choice]) => `${at} ${print(choice)}`);
const write = (lab: Lab, command: string, to: string) => sendTyped(lab, { command, client: 'c1', to, anyClient: true });

function resultsOf(lab: Lab): readonly string[] {
  const { histories, plugin } = branchOf(lab);
  return items(histories.at(-1)!.operations).map(
    ({ command, returned }) => `${plugin.commands.print(command)}: ${returned?.outcome ?? 'pending'}`,
  );
}

/** n3 leads when it is isolated, so the write to it is never committed. */
async function splitBrain(): Promise<Lab> {
  const lab = await idleLab(raft, story, 700);
  await lab.choose(parse('partition n3 | n1,n2,c1'));
  await write(lab, 'put x 2', 'n3');
  await goTo(lab, 2_000);
  await write(lab, 'put x 3', 'n1');
  await goTo(lab, 2_500);
  await lab.chooseAll(allRepairsAt(branchOf(lab), lab.store.getState().cursor), false, true);
  return lab;
}

async function crashAndRestart(): Promise<Lab> {
  const lab = await idleLab(raft, story);
  await lab.choose(parse('crash n1'), 700);
  await lab.choose(parse('restart n1'), 900);
  return lab;
}

describe('the list', () => {
  test('shows the script and the clicks in the page’s words', async () => {
    const lab = await splitBrain();
    expect(listedRows(lab)).toEqual([
      '600 Write x = 1 on the leader (script)',
      '700 Isolate n3 (leader)',
      '700 Write x = 2 on n3 (leader)',
      '2000 Write x = 3 on n1 (leader)',
      '2500 Heal everything',
    ]);
    expect(listedActions(lab)).toEqual([
      'write x = 1 on leader',
      'isolate n3',
      'write x = 2 on n3',
      'write x = 3 on n1',
      'heal',
    ]);
  });

  test('offers the steps that stayed in the other branch', async () => {
    const lab = await crashAndRestart();
    await lab.choose(parse('pause n2'), 800);
    const { branch, branches } = lab.store.getState();
    await changeSteps(lab, [...stepsOf(branch), ...stepsLeftBehind(branch, branches)]);
    expect(scriptOf(lab)).toEqual(['700 crash n1', '800 pause n2', '900 restart n1']);
    expect(stepsLeftBehind(branchOf(lab), lab.store.getState().branches)).toEqual([]);
    expect(lab.store.getState().branches.map(({ script }) => script.length)).toEqual([2, 3]);
  });

  test('cannot be edited in a comparison, even by dragging', async () => {
    const lab = await crashAndRestart();
    expect(controllerOf(lab).can.editSteps).toBe(true);
    await compareWith(lab, { plugin: raft, scenario: { ...story, off: ['vote-once'] } });
    await moveStep(lab, stepsOf(branchOf(lab))[1]!.event!, 750);
    expect(scriptOf(lab)).toEqual(['700 crash n1', '900 restart n1']);
  });
});

describe('an edit', () => {
  test('of a value keeps the client, the later steps and the conclusion', { tags: 'slow' }, async () => {
    const lab = await splitBrain();
    await playToConclusion(lab);
    const before = lab.trace();
    expect(await submitStep(lab, 2, { action: 'write x = 20 on n3' })).toBeNull();
    expect(JSON.stringify(lab.trace().script)).toBe(JSON.stringify(before.script).replace('put x 2', 'put x 20'));
    expect(controllerOf(lab).isConcluded).toBe(true);
    lab.undo();
    await settled(lab);
    expect(lab.trace()).toEqual(before);
    expect(controllerOf(lab).isConcluded).toBe(true);
  });

  test('of the server finds a client that can reach it', async () => {
    const lab = await splitBrain();
    await submitStep(lab, 3, { action: 'write y = 3 on n3' });
    expect(scriptOf(lab).filter((line) => line.startsWith('2000'))).toEqual([
      '2000 client c3 at n3',
      '2000 request c3>n3 put y 3',
    ]);
  });

  test('of a ring’s key also changes the read that comes before the write', async () => {
    const lab = await idleLab(ring, { ...openingScenario(ring).scenario, plan: [] }, 100);
    await lab.chooseAll(['request c1>n1 get a', 'request c1>n1 put a 1'].map(parse));
    await submitStep(lab, 0, { action: 'write b = 2 on n1' });
    expect(scriptOf(lab)).toEqual(['100 request c1>n1 get b', '100 request c1>n1 put b 2']);
  });

  test.each([
    ['write x = 2 on n1', '2'],
    ['write x = 2', '2'],
    ['c1: write x = 2', '2'],
    ['write x = 2 blind on n1', ['1', '2']],
    ['write x = 2 on n1 blind', ['1', '2']],
    ['request c1>n1 put x 2', ['1', '2']],
  ])('on the ring, “%s” after another write leaves %j', async (action, value) => {
    const lab = await idleLab(ring, { ...openingScenario(ring).scenario, plan: [], disks: {} }, 100);
    expect(await submitStep(lab, null, { time: '1s', action })).toBeNull();
    await submitStep(lab, null, { time: '500', action: 'write x = 1' });
    await submitStep(lab, null, { time: '2s', action: 'read x' });
    await goTo(lab, 2_500);
    expect(items(branchOf(lab).histories.at(-1)!.operations).at(-1)!.returned!.result).toEqual(value);
  });

  test('that names no server is not stranded with a client on the minority’s side', async () => {
    const lab = await idleLab(raft, story, 700);
    await lab.choose(parse('partition n3,c1 | n1,n2'));
    await goTo(lab, 2_000);
    await submitStep(lab, null, { time: '2s', action: 'write y = 2' });
    await goTo(lab, 3_000);
    expect(resultsOf(lab).at(-1)).toBe('put y 2: ok');
  });

  test.each(['write x =', 'write x= on n1', 'c1: write x ='])('refuses “%s”', async (action) => {
    expect(await submitStep(await idleLab(raft, story), null, { time: '1s', action })).toBe(
      'action: the value after “=” is missing, as in “write x = 1”',
    );
  });

  test('of the script changes the plan, and survives in a link', async () => {
    const lab = await crashAndRestart();
    await submitStep(lab, 0, { time: '0.5 s', action: 'write y = 7 on the leader' });
    for (const one of [lab, await openLinkOf(lab)]) {
      expect(printPlan(branchOf(one).scenario.plan)).toBe('500ms request c1>leader put y 7');
      expect(resultsOf(one)).toEqual(['put y 7: ok']);
    }
  });

  test('that removes a client from the script keeps the plan valid, and the client’s request in the list', async () => {
    const plan = parsePlan('500ms client c2 at n3\n600ms request c2 put x 1');
    const lab = await idleLab(raft, { ...story, plan }, 700);
    await deleteStep(lab, 0);
    expect(branchOf(lab).scenario.plan).toEqual([]);
    expect(listedRows(lab)).toEqual([expect.stringMatching(/^600 Write x = 1/)]);
    expect((await openLinkOf(lab)).store.getState().problem).toBeNull();
  });

  test('keeps an impossible step with its reason, and tries it again in the next edit', async () => {
    const lab = await crashAndRestart();
    await deleteStep(lab, 1);
    expect(listedRows(lab).slice(1)).toEqual(['900 Restart n1 Not done: n1 is up.']);
    expect(lab.screen.drawers.getState().tab).toBe('steps');
    await submitStep(lab, null, { time: '800', action: 'kill n1' });
    expect(scriptOf(lab)).toEqual(['800 crash n1', '900 restart n1']);
  });

  test('of a line that a smaller cluster left out takes effect', async () => {
    const lab = await idleLab(raft, { ...story, plan: parsePlan('100ms crash n1\n100ms crash n2\n100ms crash n3') });
    await resizeRun(lab, 2);
    expect(listedRows(lab).at(-1)).toMatch(/^100 Crash n3 \(script\) Not done/);
    await submitStep(lab, 2, { time: '300' });
    expect(listedRows(lab).at(-1)).toMatch(/^300 Crash n3 \(script\) Not done/);
    await submitStep(lab, 2, { action: 'restart n1' });
    expect(scriptOf(lab)).toEqual(['300 restart n1']);
  });

  test('by dragging keeps the other steps’ times, and is one step of Undo', async () => {
    const lab = await crashAndRestart();
    await moveStep(lab, stepsOf(branchOf(lab))[1]!.event!, 649.6);
    expect(scriptOf(lab)).toEqual(['650 crash n1', '900 restart n1']);
    expect(lab.store.getState().branches).toHaveLength(1);
    lab.undo();
    await settled(lab);
    expect(scriptOf(lab)).toEqual(['700 crash n1', '900 restart n1']);
  });

  test('that moves a request takes its new client along', async () => {
    const lab = await splitBrain();
    await submitStep(lab, 2, { time: '1,200 ms' });
    expect(scriptOf(lab).slice(1, 3)).toEqual(['1200 client c2 at n3', '1200 request c2>n3 put x 2']);
  });
});

describe('the form', () => {
  test.each([
    ['write x = 5 on n2', 'Write x = 5 on n2'],
    ['Write 余额=100 at the leader', 'Write 余额 = 100 on the leader'],
    ['x = 5', 'Write x = 5'],
    ['read x from n2', 'Read x from n2'],
    ['cas x 1 2 on n2', 'Send “cas x 1 2” to n2'],
    ['request c1>n2 put x 5', 'Write x = 5 on n2'],
    ['c1: traffic 200ms', 'Start the traffic of c1'],
    ['crash the leader', 'Crash the leader'],
    ['power failure n2', 'Power failure on n2'],
    ['back up n2', 'Back up the disk of n2'],
    ['time out n2', 'Time out n2'],
    ['isolate n2', 'Isolate n2'],
    ['cut n1-n2', 'Cut the link n1–n2'],
    ['slow n1>n2 100ms', 'Set the latency of the link n1 → n2 to 100ms'],
    ['pause n1; pause n2', 'Pause n1; Pause n2'],
  ])('reads “%s”, and its row’s text reads as the same step', async (action, label) => {
    const lab = await idleLab(raft, { ...story, plan: [] });
    expect(await submitStep(lab, null, { time: '700 ms', action })).toBeNull();
    expect(listedRows(lab).map((row) => row.replace(' (leader)', ''))).toEqual([`700 ${label}`]);
    const script = scriptOf(lab);
    expect(await submitStep(lab, 0, { action: listedActions(lab)[0]!.replace(' ', '  ') })).toBeNull();
    expect(scriptOf(lab)).toEqual(script);
  });

  test('refuses words after an operator’s command', async () => {
    const lab = await idleLab(twoPhase, openingScenario(twoPhase).scenario);
    expect(await submitStep(lab, null, { time: '50', action: 'n2: vote no twice' })).toMatch(/^action: /);
    expect(await submitStep(lab, null, { time: '50', action: 'n2: vote no' })).toBeNull();
  });

  test('keeps a script’s request able to reach its server', async () => {
    const plan = parsePlan('700ms partition n3 | n1,n2,c1\n750ms route request c1>n3 put x 1');
    const lab = await idleLab(raft, { ...story, plan }, 900);
    expect(listedActions(lab).at(-1)).toBe('write x = 1 on n3');
    await submitStep(lab, 1, { action: 'write x = 2 on n3' });
    expect(printPlan(branchOf(lab).scenario.plan.slice(1))).toBe('750ms route request c1>n3 put x 2');
  });

  test('reads a transaction', async () => {
    const lab = await idleLab(twoPhase, { ...openingScenario(twoPhase).scenario, plan: [] });
    await submitStep(lab, null, { time: '100', action: 'write x = 1, y = 2' });
    expect([scriptOf(lab), listedActions(lab)]).toEqual([['100 request c1 put x 1; put y 2'], ['write x = 1, y = 2']]);
  });

  test.each([
    [{ time: 'soon' }, /^time: Type a time/],
    [{ time: '-5' }, /^time: /],
    [{ time: '7 00' }, /^time: /],
    [{ time: '601 s' }, /^time: .* up to 600 s/],
    [{ action: ' ' }, /^action: Type an action/],
    [{ action: 'crsh n1' }, /^action: .*crash/],
    [{ action: 'fail link' }, /^action: “fail” is not an action\. Try one of these: crash n1 .* cut n1-n2 .* heal$/],
    [{ action: 'crash n9' }, /^action: .*n9/],
    [{ action: 'crash n1 for 2s' }, /^action: .*crash n1/],
    [{ action: 'write x = 2 on n9' }, /^action: .*n9/],
    [{ action: 'write x' }, /^action: .*write x = 1/],
    [{ action: 'write x = 1, y = 2' }, /^action: .*one request/],
    [{ action: 'c1: frobnicate' }, /^action: /],
    [{ action: 'plan' }, /^action: /],
  ])('refuses %j in its field, and leaves the run as it is', async (fields, message) => {
    const lab = await crashAndRestart();
    const before = lab.store.getState();
    expect(await submitStep(lab, 1, fields)).toMatch(message);
    expect(lab.store.getState()).toBe(before);
  });
});

describe('Repeat', () => {
  test('copies a stretch at an interval', async () => {
    const lab = await crashAndRestart();
    const edit = repeatSteps(stepsOf(branchOf(lab)), 1, 2, { count: '2', interval: '0.5s' });
    await changeSteps(lab, 'steps' in edit ? edit.steps : []);
    expect(scriptOf(lab)).toEqual([700, 1_200, 1_700].flatMap((at) => [`${at} crash n1`, `${at + 200} restart n1`]));
  });

  test.each([
    ['0', '500', 'count', 'from 1 to 100'],
    ['101', '500', 'count', 'from 1 to 100'],
    ['1.5', '500', 'count', 'whole number'],
    ['2', '200', 'interval', 'longer than the 200 ms'],
    ['2', 'often', 'interval', 'Type a time'],
  ])('refuses %s times every %s', async (count, interval, field, message) => {
    const steps = stepsOf(branchOf(await crashAndRestart()));
    expect(repeatSteps(steps, 1, 2, { count, interval })).toMatchObject({
      field,
      message: { en: expect.stringContaining(message) },
    });
  });
});
