/** @module-tag slow */
import { expect, test } from 'vitest';
import { beginScenario } from '#app/play/scenarios/open-scenario.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { momentOf } from '#app/state.ts';
import { leaderOf } from '#kernel/plan.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { parse, print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { fromCard, fromDialog, openFirstStory, resultOf } from '#testing/own-protocols/own-requests.ts';
import { pressOn } from '#testing/narration/presses.ts';
import { offeredExamples } from './defaults.ts';
import { findOtherLeaders } from './other-leaders.ts';

/** These examples continue another one. */
const PREREQUISITES: { readonly [example: string]: string } = {
  'unlock x': 'lock x',
  'sequencer x': 'lock x',
  'close x': 'open x events',
  'await-leader x': 'elect x',
};

test.each(plugins.map(({ name }) => name))('every offered example works after the first story of %s', async (name) => {
  const lab = await openFirstStory(name);
  const examples = offeredExamples(lab.store.getState());
  expect(examples.length).toBeGreaterThan(2);
  for (const { command } of examples) {
    const before = PREREQUISITES[command];
    const choices = [...(before ? fromDialog(lab, { command: before }) : []), ...fromDialog(lab, { command })];
    await lab.chooseAll(choices);
    const { effects, choice } = momentOf(lab.store.getState());
    lab.undo();
    await settled(lab);
    expect(choice).toMatchObject({ command });
    expect(JSON.stringify(effects)).not.toContain('not-understood');
    // Workloads and the balancer's requests are counted, and have no result of their own.
    if (name !== 'balancer' && !/^(?:workload|load|burst|users) /.test(command))
      expect.soft(resultOf(lab, choices).outcome, command).toBe('ok');
  }
});

test.each([
  ['ring', {}, ['join n6']],
  ['sharded', { placement: 'range' }, [expect.stringMatching(/^move/), expect.stringMatching(/^split/)]],
])('the examples of %s are fitted to its cluster', async (name, config, wanted) => {
  const lab = await openFirstStory(name, { config });
  expect(offeredExamples(lab.store.getState()).map(({ command }) => command)).toEqual(expect.arrayContaining(wanted));
});

test('the default transaction has new values, and aborts if any participant is down', async () => {
  const lab = await openFirstStory('two-phase');
  await lab.choose(parse('crash n4'));
  expect(fromDialog(lab).map(print)).toEqual(['request c1>n1 put x 4; put y 5; put z 6']);
  expect(resultOf(lab, fromDialog(lab)).outcome).toBe('fail');
});

test.each([
  ['redis-lock', [[], ['c1']]],
  ['row-lock', [[], ['c1']]],
  ['zookeeper-lock', [[], ['c1']]],
  ['balancer', [['s2']]],
  ['multi-primary', [['n2', 'n3']]],
  ['multi-primary', [['n1', 'n2']]],
  ['multi-primary', [['n3', 'n1']]],
])('the defaults complete the tasks of %s after crashing %j', async (name, tasks) => {
  const lab = await openFirstStory(name, { time: 0 });
  const { plugin } = lab.store.getState();
  await beginScenario(lab, plugin, openingScenario(plugin));
  const guide = controllerOf(lab).guide!;
  const readOn = async (): Promise<string> => {
    await guide.ready();
    while (['going', 'standing'].includes(guide.store.getState().phase)) await pressOn(lab);
    return guide.store.getState().phase;
  };
  for (const crashed of tasks) {
    expect(await readOn()).toBe('task');
    for (const node of crashed) await lab.choose({ type: 'crash', node });
    await lab.chooseAll(fromDialog(lab));
  }
  expect(await readOn()).toBe('ended');
});

test.each(['raft', 'zab', 'multi-paxos', 'ring', 'primary-backup', 'multi-primary', 'recovery'])(
  'the cards and the dialog of %s offer the key that the user last wrote',
  async (name) => {
    const lab = await openFirstStory(name);
    await lab.chooseAll(fromDialog(lab, { command: 'put balance 100' }));
    const offered = [fromCard(lab, 'n1', 'write'), fromCard(lab, 'n1', 'read'), fromDialog(lab)];
    expect(offered.map((choices) => choices.at(-1))).toMatchObject([
      { command: 'put balance 101' },
      { command: 'get balance' },
      { command: 'put balance 101' },
    ]);
  },
);

test.each([
  ['two-phase', 'put x 101; put alice 102; put bob 103'],
  ['three-phase', 'put bob 101; put alice 102'],
])('the transactions that %s offers use the user’s keys', async (name, command) => {
  const lab = await openFirstStory(name);
  await lab.chooseAll(fromDialog(lab, { command: 'put alice 100; add bob 5' }));
  for (const choices of [fromCard(lab, 'n1', 'transact'), fromDialog(lab)])
    expect(choices.at(-1)).toMatchObject({ command });
});

test('in the sharded store, the cards of a group offer the user’s key if the group owns it', async () => {
  const lab = await openFirstStory('sharded');
  await lab.chooseAll(fromDialog(lab, { command: 'put balance 100' }));
  const { servers } = lab.store.getState().branch.scenario;
  const offered = servers.map((server) => fromCard(lab, server, 'write')).filter((choices) => choices.length > 0);
  const own = offered.filter((choices) => print(choices.at(-1)!).endsWith('put balance 101'));
  expect(own.length).toBeGreaterThan(0);
  expect(resultOf(lab, own[0]!).outcome).toBe('ok');
  expect(fromDialog(lab).at(-1)).toMatchObject({ command: 'put balance 101' });
});

test('the dialog names a cut-off leader that does not get the request', async () => {
  const lab = await openFirstStory('raft');
  const { protocol } = lab.store.getState().plugin;
  const leader = () => leaderOf(protocol, momentOf(lab.store.getState()).world)!;
  const request = { command: 'put x 2', client: 'c1', to: null, anyClient: true };
  expect(findOtherLeaders(lab, request)).toBeNull();
  const old = leader();
  const others = Object.keys(momentOf(lab.store.getState()).world.nodes).filter((id) => id !== old);
  await lab.choose({ type: 'partition', groups: [[old], others] });
  expect(findOtherLeaders(lab, request)).toEqual({ destination: null, others: [old] });
  for (let presses = 0; presses < 20 && leader() === old; presses++) await pressOn(lab);
  for (let presses = 0; presses < 3; presses++) await pressOn(lab);
  expect(findOtherLeaders(lab, request)).toEqual({ destination: leader(), others: [old] });
  expect(findOtherLeaders(lab, { ...request, to: old })).toBeNull();
});
