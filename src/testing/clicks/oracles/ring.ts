import { toObject } from '#base/key-table.ts';
import type { RingPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import type { ServerDurable, ServerState } from '#protocols/ring/node/state.ts';
import type { RingExpectation } from '#protocols/ring/story/outlook.ts';
import { allSucceed, eventually, newRequests, noneSucceedsAt, type Evidence } from '#testing/clicks/evidence.ts';
import type { Oracle } from './oracle.ts';

const stateOf = ({ nodes }: World, node: NodeId) => nodes[node]!.state as ServerState | null;
const diskOf = (world: World, node: NodeId) =>
  stateOf(world, node)?.disk ?? (world.nodes[node]!.durable as ServerDurable | null);

const PRESENT = ['stored', 'moved', 'surplus', 'conflict', 'paused', 'down', 'stale'];

function hasCopy(world: World, node: NodeId, key: string): boolean {
  const { store, hints = {} } = diskOf(world, node) ?? {};
  return [store, ...Object.values(hints)].some((slots) => key in toObject(slots));
}

/** The one key that the story reads or writes. */
function keyOf({ leg }: Evidence): string {
  return leg.story.preset.id === 'add-a-server' ? 'elk' : 'x';
}

/** x and elk both lie between n2 and n3, and elk moves to n6 when that server has joined. */
function replicasOf(evidence: Evidence): readonly NodeId[] {
  if (keyOf(evidence) === 'x') return ['n3', 'n4', 'n5'];
  const { world, leg } = evidence;
  return leg.branch.scenario.servers.some((node) => diskOf(world, node)?.ring['n6']?.status === 'normal')
    ? ['n6']
    : ['n3'];
}

export const ringOracle: Oracle<RingExpectation> = {
  quietMs: () => 1_000,
  hasTakenEffect: ({ op }, { world, leg }) =>
    leg.branch.scenario.servers.some((node) => JSON.stringify(diskOf(world, node)).includes(`"${op}@`)),
  hopes: ['writes'],

  comesTrue(expects, evidence) {
    const { key } = expects;
    if (key !== keyOf(evidence)) return false;
    if (expects.kind === 'hands-off')
      return eventually(evidence, (world) =>
        expects.hints.every(([, home]) => key in toObject(diskOf(world, home)!.store)),
      );
    if (expects.kind === 'times-out') {
      const { end } = evidence.requests.findLast(({ began }) => began <= evidence.world.seq)!;
      return end === null ? null : end.outcome === 'unknown';
    }
    const { kind, nodes } = expects;
    const requests = newRequests(evidence).filter(
      ({ command }) => command.op === (kind === 'no-reads' ? 'get' : 'put'),
    );
    const asked = requests.filter(({ attempts }) => nodes.includes(attempts[0]!.to));
    return kind === 'writes'
      ? allSucceed(evidence, asked)
      : noneSucceedsAt(evidence.leg.branch.scenario.servers, asked);
  },

  failures({ requests, world, leg }) {
    const isAcknowledged = requests.some(
      ({ command, end }) => command.op === 'put' && end?.outcome === 'ok' && end.seq <= world.seq,
    );
    return { durability: isAcknowledged && !leg.branch.scenario.servers.some((node) => hasCopy(world, node, 'x')) };
  },

  *picture({ servers }: RingPanel, evidence) {
    const { world } = evidence;
    const { seats, columns, walk, summary } = servers!;
    for (const { node, isDown } of seats) {
      const held = columns.flatMap(({ key, cells }) => (node in cells ? [{ key, ...cells[node]! }] : []));
      yield [`${node} is down`, isDown, world.nodes[node]!.status === 'down'];
      const { store, hints = {} } = diskOf(world, node) ?? {};
      yield [
        `the keys that ${node} leaves out`,
        Object.keys(toObject(store)).filter((key) => !held.some((one) => one.key === key)),
        [],
      ];
      const wrong = held.filter(
        ({ key, state, home }) =>
          (key in toObject(store) ? ['missing', 'hint'] : PRESENT).includes(state) ||
          (home === undefined ? state === 'hint' : !(key in toObject(hints[home]))),
      );
      yield [`the keys that ${node} marks wrongly`, wrong, []];
    }
    if (walk === null) return;
    yield [summary[0], summary[0].match(/^\w+|n\d/g), [keyOf(evidence), ...replicasOf(evidence)]];
    for (const { node, value } of walk.stops)
      yield [`${node} has a copy`, value.state !== 'none', hasCopy(world, node, walk.key)];
  },

  *badge({ node, counter, isInCharge }, { world, hasReplacedDisk }) {
    const open = Object.values(stateOf(world, node)?.requests ?? {}).filter(({ answered }) => !answered);
    yield ['it counts responses', counter !== undefined, open.length > 0];
    yield ['it is joining', isInCharge, diskOf(world, node)?.ring[node]?.status === 'joining'];
    for (const other of counter?.unit === 'ack' && !hasReplacedDisk ? counter.nodes : [])
      yield [`the copy on ${other}`, true, hasCopy(world, other, open[0]!.key)];
  },
};
