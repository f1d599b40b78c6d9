/**
 * The list of steps works in every subject.
 * @module-tag slow
 */
import { execFileSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { changeSteps } from '#app/play/compare/change-run.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { allRepairsAt } from '#app/play/faults/heal.ts';
import { serverActions } from '#app/play/faults/server-actions.ts';
import { sendTyped } from '#app/play/requests/send.ts';
import { routeAction } from '#app/play/requests/route-action.ts';
import { firstBranch } from '#app/run/branch.ts';
import { readFile } from '#app/share/file.ts';
import { loadOwnPlugin } from '#hosts/own/load.ts';
import { isolateNode } from '#kernel/cuts.ts';
import { replay } from '#kernel/replay.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse, print } from '#model/text.ts';
import type { Moment } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { branchOf, deleteStep, listedActions, listedRows, submitStep } from '#testing/app/edited-steps.ts';
import { goTo, idleLab, settled } from '#testing/app/idle-lab.ts';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { exampleActions, printAction, readAction, shownChoices } from './action-text.ts';
import { commandFor } from './command-text.ts';
import { planOf } from './plan-text.ts';
import { rowOf } from './rows.ts';

/** Starts with empty disks, sends a request from a card, crashes one server, isolates another and heals. */
async function clickedRun(plugin: ProtocolPlugin): Promise<Lab> {
  const scenario = { ...openingScenario(plugin).scenario, disks: {} };
  const lab = await idleLab(plugin, scenario, 703);
  const cursor = (): number => lab.store.getState().cursor;
  const offer = [...scenario.servers, ...scenario.clients]
    .flatMap((node) => serverActions(branchOf(lab), cursor(), node))
    .find(({ refused }) => refused === null);
  if (offer !== undefined) await lab.chooseAll(routeAction(lab, offer));
  await lab.choose({ type: 'crash', node: scenario.servers.at(-1)! }, 811);
  await goTo(lab, 907);
  await lab.choose(isolateNode(branchOf(lab).moments[cursor()]!.world, scenario.servers[0]!)!);
  await goTo(lab, 1_103);
  await lab.chooseAll(allRepairsAt(branchOf(lab), cursor()), false, true);
  await goTo(lab, 1_400);
  return lab;
}

/** Lets a real shell split the command, and returns the events of the run that the command line then makes. */
async function runInShell(command: string): Promise<readonly Moment[]> {
  const words = execFileSync('sh', ['-c', `npx() { printf '%s\\0' "$@"; }; ${command}`], { encoding: 'utf8' });
  const [program, ...args] = words.split('\0').slice(0, -1);
  const files: { [path: string]: string } = {};
  const { code, err } = await commandLine([...args, '--save', 'run.json'], { plugins, files });
  expect([program, files['run.json'] !== undefined, code < 2], err).toEqual(['consensus-lab', true, true]);
  const { plugin, shared } = await readFile(plugins, files['run.json']!);
  return replay(plugin!.protocol, shared!.trace);
}

const messagesIn = (moments: readonly Moment[]) =>
  moments.flatMap(({ world, effects }) =>
    effects.flatMap((effect) => (effect.type === 'send' ? [[world.now, effect]] : [])),
  );

async function expectWorkingCommand(lab: Lab): Promise<string> {
  const command = (await commandFor(lab))!;
  expect(command.kind).toBe('run');
  const messages = messagesIn(branchOf(lab).moments);
  expect(messagesIn(await runInShell(command.text)).slice(0, messages.length)).toEqual(messages);
  return command.text;
}

describe.each(plugins)('$name', ({ load }) => {
  test('a step can be moved, deleted and added, and Undo takes back each edit', async () => {
    const lab = await clickedRun(await load());
    const { servers } = branchOf(lab).scenario;
    const before = { trace: lab.trace(), state: lab.store.getState() };
    const indexAt = (time: number): number => stepsOf(branchOf(lab)).findIndex(({ at }) => at === time);
    for (const index of listedRows(lab).keys()) await submitStep(lab, index, {});
    expect(lab.store.getState()).toBe(before.state);
    await changeSteps(lab, stepsOf(branchOf(lab)));
    expect(lab.trace()).toEqual(before.trace);
    await submitStep(lab, indexAt(811), { time: '853' });
    await deleteStep(lab, indexAt(907));
    await submitStep(lab, null, { time: '1301', action: `pause ${servers[0]}` });
    const actions = lab.trace().script.map(([, at, choice]) => `${at} ${print(choice)}`);
    expect(actions).toEqual(expect.arrayContaining([`853 crash ${servers.at(-1)}`, `1301 pause ${servers[0]}`]));
    expect(actions.filter((action) => /^(?:811|907) /.test(action))).toEqual([]);
    for (let edits = 4; edits > 0; edits -= 1) lab.undo();
    await settled(lab);
    expect(lab.trace()).toEqual(before.trace);
  });

  test('every line of every script has a label, and a text that is read as the same line', async () => {
    const plugin = await load();
    for (const { id, scenario } of plugin.scenarios) {
      const branch = firstBranch(plugin, scenario);
      for (const step of stepsOf(branch)) {
        const text = printAction(branch, step);
        const read = readAction(branch, text);
        const wanted = shownChoices(step).map((choice) => print(choice).replace(/^hold request/, 'request'));
        if (/^(?:isolate|reconnect) /.test(text)) expect(read, `${id}: ${text}`).toHaveProperty('choices');
        else expect('choices' in read ? read.choices.map(print) : read.en, `${id}: ${text}`).toEqual(wanted);
        expect(text, id).not.toMatch(/^request /);
        expect(rowOf(branch, step, 'en').label, id).not.toMatch(/undefined|null|>/);
      }
    }
  });

  test('the form’s examples are valid, and its request can be added', async () => {
    const plugin = await load();
    const lab = await idleLab(plugin, { ...openingScenario(plugin).scenario, plan: [] });
    const examples = exampleActions(branchOf(lab));
    expect(examples.filter((text) => !('choices' in readAction(branchOf(lab), text)))).toEqual([]);
    const action = examples.at(-2)!;
    expect(await submitStep(lab, null, { time: '500', action })).toBeNull();
    expect([listedActions(lab), stepsOf(branchOf(lab))[0]!.miss]).toEqual([[action], null]);
  });

  test('the copied plan is exact, and the copied command sends the same messages', async () => {
    const lab = await clickedRun(await load());
    expect((await planOf(branchOf(lab))).isExact).toBe(true);
    await expectWorkingCommand(lab);
  });
});

describe('a copied command', () => {
  const { scenario } = openingScenario(raft);

  test('quotes the user’s values, and spells out the seed, the rules, the network and a stopped server', async () => {
    const network = { latency: [5, 9], loss: 0.1, duplicate: 0.05, reorder: false } as const;
    const lab = await idleLab(raft, { ...scenario, seed: -3, off: ['vote-once'], network, stopped: ['n2'] }, 700);
    await sendTyped(lab, { command: `put 余额 it's$HOME"\`id\`!`, client: 'c1', to: null });
    await goTo(lab, 900);
    expect(await expectWorkingCommand(lab)).toMatch(/--seed=-3 .*--off vote-once --latency 5-9ms --loss 10%/);
  });

  test('replays the link if the run starts from given disks', async () => {
    const preset = raft.scenarios.find((one) => Object.keys(one.scenario.disks).length > 0)!;
    const lab = await idleLab(raft, preset.scenario);
    await lab.choose(parse('pause n2'), 300);
    const { kind, text } = (await commandFor(lab))!;
    const link = execFileSync('sh', ['-c', `npx() { printf %s "$3"; }; ${text}`], { encoding: 'utf8' });
    const { out, code } = await commandLine(['replay', link, '--json'], { plugins });
    expect([kind, code]).toEqual(['replay', 0]);
    expect(JSON.parse(out)).toMatchObject({ events: lab.trace().length });
  });
});

test('in a user’s own protocol, which takes any text as a command, only a request is read as one', async () => {
  const fields = `application: { commands: ['inc'] },
    request(node, request) { node.reply(request, 0); }`;
  const plugin = await loadOwnPlugin(ownFile(fields));
  const lab = await idleLab(plugin, { ...plugin.scenarios[0]!.scenario, plan: [] });
  expect(await submitStep(lab, null, { time: '100', action: 'crsh n1' })).toMatch(/^action: /);
  for (const action of ['c1: inc on n2', 'c1: put x 1', 'crash n1'])
    await submitStep(lab, null, { time: '100', action });
  expect(listedActions(lab)).toEqual(['c1: inc on n2', 'c1: put x 1', 'crash n1']);
  expect(await commandFor(lab)).toMatchObject({ kind: 'replay' });
});

test('a copied plan leaves out the script’s cancelled requests, and keeps the user’s', async () => {
  const lab = await idleLab(raft, openingScenario(raft).scenario, 400);
  await sendTyped(lab, { command: 'put y 5', client: 'c1', to: 'n3' });
  await goTo(lab, 900);
  expect(await planOf(branchOf(lab))).toMatchObject({ text: '400ms request c1>n3 put y 5', isExact: true });
});

test('a plan that cannot give the same run says so', async () => {
  const lab = await idleLab(raft, openingScenario(raft).scenario, 400);
  await lab.choose({ type: 'audit' });
  expect((await planOf(branchOf(lab))).isExact).toBe(false);
});
