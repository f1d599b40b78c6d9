/** Tests connections with three nodes that send `1`, `2` and `3` to each other when a timer fires. */
import { expect, test } from 'vitest';
import type { Env, NodeId, Protocol } from '#model/protocol.ts';
import { parse } from '#model/text.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import { Turn } from '#model/turn.ts';
import type { Moment, World } from '#model/world.ts';
import { initialWorld } from './initial-world.ts';
import { apply } from './kernel.ts';
import { willArrive } from './network.ts';
import { refusal } from './permits.ts';

interface Talker {
  readonly env: Env;
  readonly peers: readonly NodeId[];
  readonly heard: string;
}
type Said = { readonly type: 'said'; readonly what: string } | { readonly type: 'shout' };

/**
 * `talk-n2` connects and sends three messages, `leave` closes all connections, and `shout-n2` sends without a
 * connection.
 */
const talkers: Protocol<Talker, Said, null> = {
  name: 'talkers',
  settings: [],
  boot(env, _durable, clock) {
    const turn = new Turn<Talker, Said, null>({ env, peers: [], heard: '' }, clock);
    for (const timer of ['talk-n1', 'talk-n2', 'shout-n2', 'leave']) turn.setTimer(timer, 1_000, 1_000);
    return turn.end();
  },
  step(state, input) {
    const turn = new Turn<Talker, Said, null>(state, input.clock);
    const hold = (peer: NodeId) => {
      if (!turn.state.peers.includes(peer)) turn.state.peers = [...turn.state.peers, peer];
    };
    if (input.type === 'disconnected') {
      turn.state.peers = state.peers.filter((peer) => peer !== input.peer);
      turn.state.heard += `-${input.peer}`;
    } else if (input.type === 'message') {
      if (input.message.type === 'said') hold(input.from);
      turn.state.heard += input.message.type === 'said' ? input.message.what : '!';
    } else if (input.type === 'timer') {
      turn.setTimer(input.timer, 1_000, 1_000);
      const [verb, to = ''] = input.timer.split('-');
      if (verb === 'leave') turn.state.peers = [];
      if (verb === 'shout') turn.send(to, { type: 'shout' });
      if (verb === 'talk') {
        hold(to);
        for (const what of ['1', '2', '3']) turn.send(to, { type: 'said', what });
      }
    }
    return turn.end();
  },
  leads: () => null,
  format: () => null,
  connections: { channel: ({ type }) => (type === 'said' ? 'connection' : 'datagram'), peers: ({ peers }) => peers },
};

const scenario: Scenario = {
  protocol: 'talkers',
  servers: ['n1', 'n2', 'n3'],
  clients: [],
  config: {},
  off: [],
  seed: 5,
  network: { ...DEFAULT_NETWORK, latency: [1, 100] },
  plan: [],
  disks: {},
};

type TalkWorld = World<Talker, Said, null>;

function after(
  lines: readonly string[],
  from: TalkWorld = initialWorld(talkers, scenario),
): Moment<Talker, Said, null> {
  let world = from;
  let moment: Moment<Talker, Said, null> | null = null;
  for (const line of from.seq === 0 ? ['restart n1', 'restart n2', 'restart n3', ...lines] : lines) {
    const why = refusal(scenario, world as World, parse(line));
    if (why !== null) throw new Error(explainRefusal(why, 'en'));
    moment = apply(talkers, scenario, world, parse(line));
    world = moment.world;
  }
  return moment!;
}

/** The packets that the scheduler could deliver next, which is the first on each connection. */
const deliverable = (world: TalkWorld) =>
  world.packets.filter((packet) => world.nodes[packet.to]!.status === 'up' && willArrive(world as World, packet));

/** Delivers packets in a permitted order until none is left. */
function settle(world: TalkWorld): TalkWorld {
  const [next] = deliverable(world);
  return next === undefined
    ? world
    : settle(apply(talkers, scenario, world, { type: 'deliver', packet: next.id }).world);
}

const heard = (world: TalkWorld, id: NodeId) => world.nodes[id]!.state?.heard ?? 'down';
const peers = (world: TalkWorld, id: NodeId) => world.nodes[id]!.state?.peers ?? [];
const flying = ({ packets }: TalkWorld) =>
  packets.map(
    ({ from, to, reset, message }) =>
      `${from}>${to} ${reset === true ? 'reset' : message.type === 'said' ? message.what : '!'}`,
  );

test('messages arrive in order regardless of latency, and cannot be reordered manually', () => {
  const { world } = after(['fire n1 talk-n2']);
  const [first, second] = world.packets;
  expect(first!.due).toBeLessThanOrEqual(second!.due);
  expect(deliverable(world)).toHaveLength(1);
  expect(() => after([`deliver ${second!.id}`], world)).toThrow(
    'an earlier message on the same connection must arrive before n1>n2#2',
  );
  expect(heard(settle(world), 'n2')).toBe('123');
});

test('a held message blocks the messages behind it', () => {
  const { world } = after(['fire n1 talk-n2', 'hold n1>n2#2', 'deliver n1>n2#1']);
  expect(heard(settle(world), 'n2')).toBe('1');
  expect(heard(settle(after(['release n1>n2#2'], world).world), 'n2')).toBe('123');
});

test('a one-way cut breaks the whole connection and notifies both ends', () => {
  const { world } = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'fire n2 talk-n1']);
  const moment = after(['cut n2>n1'], world);
  expect(moment.losses.map(({ packet, why }) => `${packet.id} ${why}`)).toEqual([
    'n2>n1#1 cut',
    'n2>n1#2 cut',
    'n2>n1#3 cut',
    'n1>n2#2 reset',
    'n1>n2#3 reset',
  ]);
  expect(flying(moment.world)).toEqual(['n1>n2 reset', 'n2>n1 reset']);
  const notified = settle(moment.world);
  expect([heard(notified, 'n1'), heard(notified, 'n2'), peers(notified, 'n1'), peers(notified, 'n2')]).toEqual([
    '-n2',
    '1-n1',
    [],
    [],
  ]);
});

test('messages sent before the notification are lost, and sending over a cut link causes another one', () => {
  const cut = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'cut n1-n2', 'mend n1-n2']).world;
  const void_ = after(['fire n1 talk-n2'], cut);
  expect(void_.losses.map(({ why }) => why)).toEqual(['reset', 'reset', 'reset']);
  expect(heard(settle(void_.world), 'n2')).toBe('1-n1');
  const again = after(['cut n1-n2'], settle(void_.world));
  const refused = after(['fire n1 talk-n2'], again.world);
  expect(refused.losses.map(({ why }) => why)).toEqual(['cut', 'cut', 'cut']);
  expect(heard(settle(refused.world), 'n1')).toBe('-n2-n2');
});

test('messages on a new connection arrive after the notification that the old one was lost', () => {
  const cut = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'cut n1-n2', 'mend n1-n2']).world;
  const toN1 = cut.packets.find(({ to }) => to === 'n1')!;
  const again = after([`deliver ${toN1.id}`, 'fire n1 talk-n2'], cut);
  expect(again.losses).toEqual([]);
  expect(heard(settle(again.world), 'n2')).toBe('1-n1123');
});

test('messages sent before a crash arrive before the notification, and the crashed node gets none', () => {
  const { world } = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'fire n2 talk-n1', 'crash n1']);
  expect(flying(world)).toEqual(['n1>n2 2', 'n1>n2 3', 'n1>n2 reset']);
  expect(heard(settle(world), 'n2')).toBe('123-n1');
  expect(heard(settle(after(['restart n1'], world).world), 'n1')).toBe('');
});

test('a node that connects to a crashed node is notified', () => {
  const { world } = after(['crash n2', 'fire n1 talk-n2', 'deliver n1>n2#1']);
  expect([heard(settle(world), 'n1'), peers(settle(world), 'n1')]).toEqual(['-n2', []]);
});

test('closing a connection notifies only the other end, after the remaining messages', () => {
  const { world } = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'fire n2 talk-n1', 'fire n1 leave']);
  const end = settle(world);
  expect([heard(end, 'n1'), heard(end, 'n2')]).toEqual(['', '123-n1']);
});

test('one lost message breaks the connection', () => {
  const dropped = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'drop n1>n2#2']);
  expect(dropped.losses.map(({ packet, why }) => `${packet.id} ${why}`)).toEqual(['n1>n2#2 drop', 'n1>n2#3 reset']);
  expect(heard(settle(dropped.world), 'n2')).toBe('1-n1');
  const unlucky = after(['lossy n1>n2 100%', 'fire n1 talk-n2']);
  expect(unlucky.losses.map(({ why }) => why)).toEqual(['loss', 'reset', 'reset']);
  expect(heard(settle(unlucky.world), 'n1')).toBe('-n2');
});

test('messages on a connection cannot be duplicated, and its loss notification cannot be dropped', () => {
  const { world } = after(['duplication 100%', 'fire n1 talk-n2', 'fire n1 shout-n2']);
  expect(flying(world)).toEqual(['n1>n2 1', 'n1>n2 2', 'n1>n2 3', 'n1>n2 !', 'n1>n2 !']);
  expect(() => after(['duplicate n1>n2#1'], world)).toThrow('n1>n2#1 travels on a connection');
  const cut = after(['deliver n1>n2#1', 'cut n1-n2'], world).world;
  expect(() => after([`drop ${cut.packets.find(({ reset }) => reset)!.id}`], cut)).toThrow(
    'this notice cannot be dropped',
  );
});

test('an interrupted step closes the connections of its node', () => {
  const { world } = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'fire n2 talk-n1', 'deliver n2>n1#1 cut 0']);
  expect(heard(settle(world), 'n2')).toBe('123-n1');
});

const silentTalkers = { ...talkers, connections: { ...talkers.connections!, silentCuts: () => true } };
const silent = () => initialWorld(silentTalkers, scenario);

test('a silent cut holds messages until the link is restored and notifies neither end', () => {
  const cut = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'cut n2>n1', 'fire n1 talk-n2'], silent());
  expect(cut.losses).toEqual([]);
  expect(deliverable(cut.world)).toEqual([]);
  expect(() => after(['deliver n1>n2#2'], cut.world)).toThrow('nothing gets through on the link of n1>n2#2');
  expect(heard(settle(after(['mend n2>n1'], cut.world).world), 'n2')).toBe('123123');
});

test('closing behind a silent cut discards waiting messages, and the peer learns of it when the link is restored', () => {
  const { world } = after(['fire n1 talk-n2', 'deliver n1>n2#1', 'cut n1-n2', 'fire n1 leave'], silent());
  expect(flying(world)).toEqual(['n1>n2 reset']);
  expect(heard(settle(world), 'n2')).toBe('1');
  expect(heard(settle(after(['mend n1-n2'], world).world), 'n2')).toBe('1-n1');
  const both = after(['fire n2 leave'], world).world;
  expect(flying(both)).toEqual([]);
});

test('with silent cuts, a lost message delays itself and later ones without breaking the connection', () => {
  const plain = after(['fire n1 talk-n2'], silent()).world;
  const { world, losses } = after(['lossy n1>n2 60%', 'fire n1 talk-n2'], silent());
  expect(losses).toEqual([]);
  const [was, is] = [plain, world].map(({ packets }) => packets.map(({ due }) => due));
  expect(is).toEqual(is!.toSorted((a, b) => a - b));
  expect(is!.at(-1)).toBeGreaterThan(was!.at(-1)! + 200);
  expect(heard(settle(world), 'n2')).toBe('123');
  // A message outside a connection is still lost.
  expect(after(['lossy n1>n2 100%', 'fire n1 shout-n2'], silent()).losses.map(({ why }) => why)).toEqual(['loss']);
});

test('100% loss on a link or the network behaves like a silent cut', () => {
  for (const [worse, better] of [
    ['lossy n2>n1 100%', 'lossy n2>n1 off'],
    ['loss 100%', 'loss 0%'],
  ] as const) {
    const { world, losses } = after(['fire n1 talk-n2', 'deliver n1>n2#1', worse, 'fire n1 talk-n2'], silent());
    expect(losses).toEqual([]);
    expect(deliverable(world)).toEqual([]);
    expect(heard(settle(after([better], world).world), 'n2')).toBe('123123');
  }
});

test('a reset drops the connection and all packets between two nodes, but leaves the link intact', () => {
  for (const begin of [initialWorld(talkers, scenario), silent()]) {
    const lines = ['fire n1 talk-n2', 'deliver n1>n2#1', 'fire n1 shout-n2', 'fire n3 shout-n2', 'reset n1-n2'];
    const { world, losses } = after(lines, begin);
    expect(losses.map(({ packet, why }) => `${packet.id} ${why}`)).toEqual([
      'n1>n2#4 reset',
      'n1>n2#2 reset',
      'n1>n2#3 reset',
    ]);
    expect(flying(world)).toEqual(['n3>n2 !', 'n1>n2 reset', 'n2>n1 reset']);
    expect([heard(settle(world), 'n1'), heard(settle(world), 'n2')]).toEqual(['-n2', '1!-n1']);
  }
});

test('a paused node learns of each lost connection, and only once', () => {
  const life = ['fire n1 talk-n2', 'crash n1', 'restart n1'];
  const { world } = after(['pause n2', ...life, ...life, 'crash n1', 'resume n2']);
  expect(heard(settle(world), 'n2')).toBe('123-n1123-n1');
  expect(peers(settle(world), 'n2')).toEqual([]);
});

test.each(['fire n1 leave', 'crash n1'])('a node that was down during “%s” is notified after the messages', (close) => {
  const { world } = after(['crash n2', 'fire n1 talk-n2', close]);
  expect(heard(settle(after(['restart n2'], world).world), 'n2')).toBe('123-n1');
  expect(after(['deliver n1>n2#1'], world).world.packets).toEqual([]);
});
