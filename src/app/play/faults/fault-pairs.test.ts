/** A second fault does what its label says, and leaves the first one in place. */
import { expect, test } from 'vitest';
import { cutAfter, extend } from '#app/run/branch.ts';
import { momentOf, type LabState } from '#app/state.ts';
import { apply } from '#kernel/kernel.ts';
import { isolate, linksBetween } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import { CATEGORY, type Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { parse, print } from '#model/text.ts';
import type { World } from '#model/world.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { addCuts, neighboursOf } from '#kernel/cuts.ts';
import { linkFaults, nodeFaults, packetFaults, type Fault, type FaultId } from './faults.ts';
import { routeCommand } from './route-command.ts';
import { shapesOf } from './shapes.ts';

/** The subject's first story, at the last event with a message in flight. */
async function openStory(plugin: ProtocolPlugin, size?: number): Promise<LabState> {
  const { id } = plugin.scenarios.find(({ isStory }) => isStory)!;
  const branch = playedBranch(plugin, id, size === undefined ? {} : { servers: servers(size) });
  const cursor = branch.moments.findLastIndex(({ world }) => world.packets.length > 0);
  const lab = await idleLab(plugin, branch.scenario);
  const state = { ...lab.store.getState(), branch, cursor };
  lab.dispose();
  return state;
}

const worldOf = (state: LabState): World => momentOf(state).world;

function after(state: LabState, choice: Choice): LabState {
  const branch = cutAfter(state.branch, state.cursor);
  const world = worldOf(state);
  extend(branch, apply(branch.plugin.protocol, branch.scenario, world, choice, world.now));
  return { ...state, branch, cursor: state.cursor + 1 };
}

/** Everything that is wrong with the cluster, as sentences such as `cut n1>n2` and `down n3`. */
function damageIn({ nodes, links, packets, network }: World): readonly string[] {
  const named = (subject: string, flags: { readonly [name: string]: boolean }): string[] =>
    Object.keys(flags).flatMap((name) => (flags[name] ? [`${name} ${subject}`] : []));
  return [
    ...Object.entries(nodes).flatMap(([id, { status, clock }]) =>
      named(id, { stopped: status !== 'up', down: status === 'down', drifting: clock.rate !== 1 }),
    ),
    ...Object.entries(links).flatMap(([id, { cut, held, latency, loss }]) =>
      named(id, { cut, held, slow: latency !== null, lossy: loss !== null }),
    ),
    ...packets.flatMap(({ id, held }) => named(id, { held })),
    ...named('network', { lossy: network.loss > 0 }),
  ];
}

interface Click {
  readonly label: string;
  readonly choice: Choice;
  /** The damage that the label promises. */
  readonly promised: readonly string[];
}

const cuts = (links: readonly string[]): string[] => links.map((link) => `cut ${link}`);

/** The faults of the cards and the toolbar, with one setting of each dialog. */
function clicksIn(state: LabState): readonly Click[] {
  const world = worldOf(state);
  const { scenario, plugin } = state.branch;
  const nodes = Object.keys(world.nodes);
  const offered = (target: string, faults: readonly Fault[], promises: { [id in FaultId]?: readonly string[] }) =>
    faults.flatMap(({ id, does, refused }): Click[] =>
      'choice' in does && refused === null && CATEGORY[does.choice.type] === 'fault' && id !== 'restoreSpeed'
        ? [{ label: `${id} ${target}`, choice: does.choice, promised: promises[id] ?? [] }]
        : [],
    );
  const typed = (line: string, damage: string): Click => ({ label: line, choice: parse(line), promised: [damage] });
  const groups = [scenario.servers.slice(0, 2), scenario.servers.slice(2)];
  const split = addCuts(world, { type: 'partition', groups });
  const shapes = shapesOf({ ...state, cursor: start(state) });
  return [
    ...nodes.flatMap((node) =>
      offered(node, nodeFaults(state, node), {
        crash: [`down ${node}`],
        powerFailure: [`down ${node}`],
        slowDown: scenario.servers.filter((peer) => peer !== node).map((peer) => `slow ${node}>${peer}`),
        pause: [`stopped ${node}`],
        isolate: cuts(linksBetween(isolate(nodes, node).groups)),
      }),
    ),
    ...[
      ['n1', 'n2'],
      ['n2', 'n3'],
      ['c1', 'n1'],
    ].flatMap(([a, b]) =>
      offered(`${a}-${b}`, linkFaults(state, `${a}>${b}`), {
        cutBoth: cuts([`${a}>${b}`, `${b}>${a}`]),
        cutOne: cuts([`${a}>${b}`]),
        cutOther: cuts([`${b}>${a}`]),
        holdLink: [`held ${a}>${b}`, `held ${b}>${a}`],
      }),
    ),
    ...world.packets
      .slice(0, 1)
      .flatMap((one) => offered(one.id, packetFaults(state, one), { hold: [`held ${one.id}`] })),
    ...shapesOf(state).flatMap(([label, choice], i) => {
      const whole = label === 'leader' ? null : shapes[i]![1];
      const links = whole?.type === 'partition' ? linksBetween(whole.groups) : whole?.type === 'cut' ? whole.links : [];
      return choice === null ? [] : [{ label, choice, promised: cuts(links) }];
    }),
    ...(split === null ? [] : [{ label: 'groups', choice: split, promised: cuts(linksBetween(groups)) }]),
    typed('slow n1-n2 200ms', 'slow n1>n2'),
    typed('lossy n1-n2 50%', 'lossy n1>n2'),
    typed('loss 10%', 'lossy network'),
    typed('clock n1 rate 2', 'drifting n1'),
  ].filter(({ choice }) => refusal(scenario, world, choice, plugin.protocol) === null);
}

/** The last event before any link was cut. */
const start = ({ branch, cursor }: LabState): number =>
  branch.moments.findLastIndex(({ world }) => world.seq <= cursor && Object.keys(world.links).length === 0);

/** The pairs whose second click repairs something or breaks its promise. `replace` lets a test plant a fault. */
function wrongPairs(story: LabState, replace = ({ choice }: Click) => choice): readonly string[] {
  return clicksIn(story).flatMap((first) => {
    const state = after(story, first.choice);
    return clicksIn(state).flatMap((second) => {
      const world = worldOf(after(state, replace(second)));
      const isLost = (damage: string) => damage.includes('#') && !world.packets.some(({ id }) => damage.endsWith(id));
      const kept = damageIn(worldOf(state)).filter((damage) => !isLost(damage));
      const missing = [...kept, ...second.promised].filter((damage) => !damageIn(world).includes(damage));
      return missing.length === 0 ? [] : [`${first.label}, then ${second.label}`];
    });
  });
}

function click(state: LabState, id: FaultId, node: NodeId): LabState {
  const { does } = nodeFaults(state, node).find((fault) => fault.id === id)!;
  return after(state, (does as { readonly choice: Choice }).choice);
}

/** The first is what the toolbar's Partition and the shortcut do. */
const isolationOffers = (state: LabState, node: NodeId): string =>
  nodeFaults(state, node)
    .filter(({ id }) => id === 'isolate' || id === 'rejoin')
    .map(({ id, key }) => (key === null ? id : `${id} (${key})`))
    .join(', ');

test.each([
  ['raft', raft, 3],
  ['raft with five servers', raft, 5],
  ['paxos', paxos, undefined],
  ['zab', zab, undefined],
  ['two-phase', twoPhase, undefined],
  ['ring', ring, undefined],
] as const)('in %s, no second fault repairs the first', { tags: 'slow' }, async (_, plugin, size) => {
  const story = await openStory(plugin, size);
  expect(clicksIn(story).length).toBeGreaterThan(30);
  expect(wrongPairs(story)).toEqual([]);
});

test('the pairs catch an Isolate that uses a plain partition', { tags: 'slow' }, async () => {
  const story = await openStory(raft);
  const plain = isolate(Object.keys(worldOf(story).nodes), 'n2');
  const wrong = wrongPairs(story, ({ label, choice }) => (label === 'isolate n2' ? plain : choice));
  expect(wrong).toContain('isolate n1, then isolate n2');
});

test('each of two isolations is one partition, which names only the nodes that it separates', async () => {
  const first = click(await openStory(raft, 5), 'isolate', 'n4');
  expect(['n4', 'n5'].map((node) => isolationOffers(first, node))).toEqual(['rejoin (i)', 'isolate (i)']);
  const second = click(first, 'isolate', 'n5');
  expect([first, second].map((state) => print(momentOf(state).choice!))).toEqual([
    'partition n4 | n1,n2,n3,n5,c1',
    'partition n5 | n1,n2,n3,c1',
  ]);
});

test.each([3, 5])(
  'with %i servers, reconnecting one of two isolated servers leaves the other isolated',
  async (size) => {
    const story = await openStory(raft, size);
    const reconnected = click(click(click(story, 'isolate', 'n1'), 'isolate', 'n2'), 'rejoin', 'n1');
    expect(damageIn(worldOf(reconnected)).toSorted()).toEqual(
      damageIn(worldOf(click(story, 'isolate', 'n2'))).toSorted(),
    );
  },
);

test('reconnecting all three servers one by one leaves no client behind', async () => {
  const ids = ['n1', 'n2', 'n3'];
  const isolated = ids.reduce((state, id) => click(state, 'isolate', id), await openStory(raft, 3));
  const oneBack = click(isolated, 'rejoin', 'n1');
  expect(neighboursOf(worldOf(oneBack), 'n1')).toEqual(['c1']);
  expect(damageIn(worldOf(click(click(oneBack, 'rejoin', 'n3'), 'rejoin', 'n2')))).toEqual([]);
});

test.each([
  ['Raft', raft],
  ['the ring', ring],
])('in %s, Reconnect brings back the client that wrote at the isolated server', async (_, plugin) => {
  const isolated = click(await openStory(plugin), 'isolate', 'n3');
  const { choices } = routeCommand(isolated.branch, isolated.cursor, 'n3', 'put x 2')!;
  expect(choices.map(({ type }) => type)).toContain('client');
  expect(damageIn(worldOf(click(choices.reduce(after, isolated), 'rejoin', 'n3')))).toEqual([]);
});

test('a server in a minority offers both actions, and prefers Reconnect once it reaches only a client', async () => {
  const story = await openStory(raft, 5);
  const offersAfter = (line: string): string => isolationOffers(after(story, parse(line)), 'n1');
  expect(offersAfter('partition n1,n2 | n3,n4,n5,c1')).toBe('isolate (i), rejoin');
  expect(offersAfter('partition n1,c1 | n2,n3,n4,n5')).toBe('rejoin (i), isolate');
});
