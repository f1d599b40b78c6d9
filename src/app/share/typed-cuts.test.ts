/** `isolate` and `reconnect` do in a plan what Isolate and Reconnect do on a card. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { isolateNode, neighboursOf, reconnectNode } from '#kernel/cuts.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { apply } from '#kernel/kernel.ts';
import { leaderOf } from '#kernel/plan.ts';
import { play } from '#kernel/replay.ts';
import { clockSchedulerUntil } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { readTestPlan } from '#model/test-plan.ts';
import { parse, print, printPlan } from '#model/text.ts';
import { traceUntil, type Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import raft from '#protocols/raft/index.ts';
import store from '#protocols/store/index.ts';
import { readFile, writeFile } from './file.ts';
import { assemble, type ScenarioParts } from './scenario.ts';

const sources = [{ name: 'raft', load: async () => raft }];

function scenarioOf(plan: string, parts: ScenarioParts = { servers: 3 }, plugin: ProtocolPlugin = raft): Scenario {
  const { scenario, loadErrors } = assemble(plugin, { ...parts, plan: plan.split('; ') });
  expect(loadErrors).toEqual([]);
  return scenario;
}

const momentsOf = (scenario: Scenario, { protocol }: ProtocolPlugin = raft) => [
  ...play(protocol, scenario, clockSchedulerUntil(scenario, scenario.plan.at(-1)![0] + 1), 20_000),
];
const endOf = (scenario: Scenario, plugin?: ProtocolPlugin): World => momentsOf(scenario, plugin).at(-1)!.world;
const cutsIn = ({ links }: World) => Object.keys(links).toSorted();
const isolatedIn = (world: World) => Object.keys(world.nodes).filter((id) => neighboursOf(world, id).length === 0);

const NODES = ['n1', 'n2', 'n3', 'n4', 'n5', 'c1'];
const some = (minLength: number, maxLength: number) => fc.shuffledSubarray(NODES, { minLength, maxLength });
const action = fc.oneof(
  { weight: 3, arbitrary: some(1, 2).map((ids) => `isolate ${ids.join()}`) },
  { weight: 3, arbitrary: some(1, 3).map((ids) => `reconnect ${ids.join()}`) },
  fc
    .tuple(fc.constantFrom('cut', 'mend'), some(2, 2), fc.constantFrom('-', '>'))
    .map(([verb, ids, arrow]) => `${verb} ${ids.join(arrow)}`),
  some(3, 6).map((ids) => `partition ${ids.slice(0, 2).join()} | ${ids.slice(2).join()}`),
  fc.constantFrom('heal', 'client c1 at n2', 'client c2 at n1'),
);

function click(scenario: Scenario, start: World, line: string): World {
  const [verb, list = ''] = line.split(' ');
  const button = { isolate: isolateNode, reconnect: reconnectNode }[verb!];
  const choose = (world: World, choice: ReturnType<typeof isolateNode>): World =>
    choice === null ? world : apply(raft.protocol, scenario, world, choice, 0).world;
  if (button === undefined) return choose(start, parse(line));
  return list.split(',').reduce((world, node) => {
    // A list decides a tie in a way that single clicks cannot. That has its own test.
    fc.pre(verb === 'isolate' || list === node || largestSides(world, node).size === 1);
    return choose(world, button(world, node));
  }, start);
}

function largestSides(world: World, node: string): ReadonlySet<string> {
  const others = Object.keys(world.nodes).filter((id) => id !== node);
  const sides = others.map((id) => [id, ...neighboursOf(world, id)].toSorted());
  return new Set(sides.filter(({ length }) => sides.every((side) => side.length <= length)).map(String));
}

test(
  'typing and clicking leave the same links cut, also after the plan is printed and read again',
  { tags: 'slow' },
  () => {
    fc.assert(
      fc.property(fc.array(action, { minLength: 2, maxLength: 8, size: 'max' }), (lines) => {
        const scenario = scenarioOf(lines.map((line, at) => `${at + 1}ms ${line}`).join('; '), {});
        const clicked = lines.reduce(
          (world, line) => click(scenario, world, line),
          initialWorld(raft.protocol, scenario),
        );
        expect(cutsIn(endOf(scenario))).toEqual(cutsIn(clicked));
        expect(scenarioOf(printPlan(scenario.plan).replaceAll('\n', '; '), {}).plan).toEqual(scenario.plan);
      }),
    );
  },
);

test.each([
  ['2s isolate n2; 1s isolate n1', ['n1', 'n2']],
  ['1s isolate n1,n2; 2s reconnect n1', ['n2']],
  ['0s fire n1 election; 100ms isolate leader; 200ms isolate n2', ['n1', 'n2']],
  ['0s fire n1 election; 100ms isolate n2; 200ms isolate leader; 300ms reconnect n2', ['n1']],
  ['0s fire n1 election; 100ms isolate n2; 200ms isolate leader; 300ms reconnect n1,n2', []],
])('after “%s”, %j are isolated and no other link is cut', (plan, isolated) => {
  const world = endOf(scenarioOf(plan));
  expect(isolatedIn(world)).toEqual(isolated);
  expect(cutsIn(world).filter((link) => !isolated.some((id) => link.includes(id)))).toEqual([]);
});

test.each([
  [{}, '1s partition n1,n2,c1 | n3,n4,n5; 2s reconnect n1,n2,c1'],
  [{}, '1s partition n1,n2,c1 | n3,n4,n5; 2s reconnect n3,n4,n5'],
  [{}, '1s partition n1,n2,c1 | n3,n4,n5; 2s reconnect n1; 3s reconnect n2; 4s reconnect c1'],
  [{ servers: 3, clients: 0 }, '1s isolate n1,n2; 2s reconnect n1,n2'],
  [{ servers: 3, clients: 0 }, '1s isolate n2,n3; 2s reconnect n3,n2'],
])('between sides of equal size in %j, “%s” restores every link', (parts, plan) => {
  expect(cutsIn(endOf(scenarioOf(plan, parts)))).toEqual([]);
});

test('isolating the leader twice isolates two servers, and each round is a partition', () => {
  const moments = momentsOf(scenarioOf('500ms isolate leader; 1500ms isolate leader', {}));
  const splits = moments.filter(({ choice }) => choice?.type === 'partition');
  const leaders = splits.map(({ world }) => leaderOf(raft.protocol, world)!);
  expect(new Set(leaders).size).toBe(2);
  expect(isolatedIn(moments.at(-1)!.world)).toEqual(leaders.toSorted());
});

test('a zone is isolated and reconnected as a whole', { tags: 'slow' }, () => {
  const plan = '1ms isolate s1a; 2ms isolate zone:z2';
  const cutsAfter = (lines: string) => cutsIn(endOf(scenarioOf(lines, { settings: { zones: 3 } }, store), store));
  const alone = cutsAfter('1ms isolate s1a');
  expect(cutsAfter(plan)).toEqual(expect.arrayContaining([...alone, 's1b>s1c']));
  expect(cutsAfter(`${plan}; 3ms reconnect zone:z2`)).toEqual(alone);
});

test('a role without a server is refused, and cuts nothing', () => {
  const { refused, world } = momentsOf(scenarioOf('1ms cut n1>n2; 2ms isolate leader')).at(-1)!;
  expect([refused, cutsIn(world)]).toEqual([{ kind: 'no-leader' }, ['n1>n2']]);
});

const PLAN = ['1s isolate n1', '2s isolate n2', '3s isolate n3', '4s reconnect n3'];

test.each([
  [12, []],
  [13, ['n1', 'n2']],
])('in a file of format %i, %j stay isolated, also when it is saved again', async (consensusLab, isolated) => {
  const { shared } = await readFile(sources, JSON.stringify({ consensusLab, protocol: 'raft', plan: PLAN }));
  const saved = writeFile(raft, shared!);
  expect(JSON.parse(saved).consensusLab >= 13).toBe(consensusLab === 13);
  for (const { trace } of [shared!, (await readFile(sources, saved)).shared!])
    expect(isolatedIn(endOf(trace.scenario))).toEqual(isolated);
});

test('a plan with one isolation is saved as before', () => {
  const trace = traceUntil(scenarioOf('1s isolate n1; 2s heal'), [], 0);
  const { consensusLab, plan } = JSON.parse(writeFile(raft, { trace, position: 0, checksum: null }));
  expect([consensusLab < 13, plan]).toEqual([true, ['1000ms partition n1 | n2,n3,c1', '2000ms heal']]);
});

test('a saved plan still keeps cuts in its first line, because the user may have made some', async () => {
  const plan = ['50ms partition n2 | n1,n3,c1 keeping cuts'];
  const { shared } = await readFile(sources, JSON.stringify({ consensusLab: 13, protocol: 'raft', servers: 3, plan }));
  expect(printPlan(shared!.trace.scenario.plan)).toBe(plan[0]);
});

test('a script cannot contain a line that only a plan resolves', async () => {
  const script = ['1 0ms mend n1 to the largest side'];
  const { loadError } = await readFile(sources, JSON.stringify({ consensusLab: 13, protocol: 'raft', script }));
  expect(loadError).toMatchObject({ kind: 'bad-choice', detail: { en: 'only a plan can contain this action' } });
});

test('the plan of a user’s test has the same meaning', () => {
  const scenario = scenarioOf('1s heal', {});
  const plan = readTestPlan(PLAN.join('; '), { ...scenario, commands: raft.commands }).map(({ planned }) => planned!);
  expect(isolatedIn(endOf({ ...scenario, plan }))).toEqual(['n1', 'n2']);
  expect(print(plan.at(-1)![1])).toBe('mend n3 to the largest side');
});
