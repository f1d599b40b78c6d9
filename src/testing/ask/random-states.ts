/** Random runs that know nothing of the search, and the states in them that have open questions. */
import { Inquiry } from '#app/play/ask/inquiry.ts';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { Rng } from '#base/rng.ts';
import { apply } from '#kernel/kernel.ts';
import { refusal } from '#kernel/permits.ts';
import { leaderOf } from '#kernel/plan.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { Questioner } from '#model/question.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';

export const ASKED_PROTOCOLS = ['raft', 'paxos', 'two-phase', 'zab'] as const;

type Options = { readonly [protocol: string]: { readonly [setting: string]: readonly Plain[] } };

const USUAL: Options = {
  raft: { preVote: [true, false], checkQuorum: [true, false], sessions: [true, false] },
  'two-phase': { presumption: ['nothing', 'abort', 'commit'] },
};

const UNUSUAL: Options = {
  raft: { batch: [1, 16], diskLatency: [0, 5, 60], snapshotEvery: [2, 64], learners: ['', '', 'n3'] },
  paxos: {
    quorums: ['majority', 'custom'],
    phase2: [1, 2, 3],
    acceptors: ['', 'n2,n3'],
    learning: ['via-proposer', 'broadcast'],
    nack: [true, false],
    distinguished: [false, false, true],
  },
  zab: {
    diskLatency: [0, 5, 60],
    snapshotEvery: [1, 64],
    committedLogLimit: [0, 32],
    cuts: ['silence', 'reset'],
    observers: ['', '', 'n3'],
  },
  'two-phase': { participants: ['', 'n1,n2,n3'], cooperative: [true, false], readOnlyVotes: [true, false] },
};

/** A rough run also has other sizes and settings, changes of membership, held and duplicated messages, and torn steps. */
export function randomRun(plugin: ProtocolPlugin, seed: number, isRough: boolean): Branch {
  const [{ protocol }, rng] = [plugin, new Rng(seed * 7_919)];
  const { name } = protocol;
  const options = Object.entries({ ...USUAL[name], ...(isRough ? UNUSUAL[name] : {}) });
  const scenario: Scenario = {
    protocol: name,
    servers: Array.from({ length: isRough ? rng.pick([3, 3, 4, 5]) : 5 }, (_, index) => `n${index + 1}`),
    clients: ['c1', 'c2'],
    config: Object.fromEntries(options.map(([key, values]) => [key, rng.pick(values)])),
    off: name === 'raft' && rng.once(4) ? ['noop-at-start'] : [],
    seed,
    network: DEFAULT_NETWORK,
    plan: [],
    disks: {},
  };
  const [branch, clock] = [firstBranch(plugin, scenario), clockScheduler(scenario)];
  const odds = rng.pick(name === 'zab' ? [12, 30, 60] : [3, 6, 15]);
  while (branch.moments.length < (name === 'raft' || name === 'zab' ? 700 : 200)) {
    const { world } = branch.moments.at(-1)!;
    let next = clock(world);
    if (next === null || (world.seq >= Object.keys(world.nodes).length && rng.once(odds))) {
      const choices = randomChoices(branch, world, rng, isRough);
      next = [world.now, rng.pick(choices.filter((choice) => refusal(scenario, world, choice, protocol) === null))];
      branch.script.push([world.seq, ...next]);
    }
    extend(branch, apply(protocol, scenario, world, next[1], next[0]));
  }
  return branch;
}

function randomChoices({ plugin, scenario }: Branch, world: World, rng: Rng, isRough: boolean): readonly Choice[] {
  const { servers, clients, protocol: name } = scenario;
  const node = rng.pick(servers);
  const leader = leaderOf(plugin.protocol, world) ?? node;
  const packet = world.packets.length === 0 ? '' : rng.pick(world.packets).id;
  const side = servers.filter(() => rng.once(2));
  const changes =
    isRough && name === 'raft' && scenario.seed % 3 === 0
      ? [`remove ${node}`, `add ${node}`, `transfer ${node}`, 'members n1,n2']
      : [];
  const commands = {
    paxos: ['propose a', 'propose b', 'propose c'],
    'two-phase': plugin.commands.examples.filter((text) => !/heuristic|workload|vote/.test(text)),
  }[name] ?? [`put x ${world.seq}`, `put y ${world.seq}`, ...changes];
  const request: Choice = {
    type: 'request',
    node: rng.pick(clients),
    to: name === 'paxos' ? node : leader,
    command: rng.pick(commands),
  };
  const restart: Choice = {
    type: 'restart',
    node: rng.pick([...servers.filter((id) => world.nodes[id]!.status === 'down'), node]),
  };
  const split: Choice =
    side.length % servers.length === 0
      ? { type: 'heal' }
      : { type: 'partition', groups: [side, servers.filter((id) => !side.includes(id))] };
  const rough: readonly Choice[] = [
    { type: 'deliver', packet },
    { type: 'deliver', packet, cut: rng.below(6), lose: rng.below(2) },
    { type: 'duplicate', packet },
    { type: 'hold', packet },
    { type: 'delay', packet, by: 200 },
    { type: 'reset', links: [`${node}>${leader === node ? clients[0] : leader}`] },
    { type: rng.once(4) ? 'pause' : 'resume', node },
    { type: 'request', node, command: rng.pick(['heuristic commit', 'heuristic abort', 'vote no']) },
    restart,
  ];
  return [
    request,
    request,
    restart,
    restart,
    restart,
    split,
    split,
    { type: 'fire', node, timer: rng.pick([...Object.keys(world.nodes[node]!.timers), 'election']) },
    { type: 'heal' },
    { type: 'drop', packet },
    { type: 'crash', node: rng.pick([node, leader]), lose: 1 + rng.below(3) },
    ...(isRough ? rough : []),
  ];
}

export function openQuestions(inquiry: Inquiry): readonly string[] {
  return inquiry.list().filter((typed) => inquiry.rule(inquiry.pose(typed))?.settled == null);
}

export interface RandomState {
  readonly inquiry: Inquiry;
  /** Up to three unsettled questions about data, and in Raft one about the next leader. */
  readonly questions: readonly string[];
}

/** Each state comes from its own run, shortly after a write or a fault. */
export function* randomStates(
  plugin: ProtocolPlugin,
  questioner: Questioner,
  firstSeed: number,
  count: number,
  isRough = false,
): Generator<RandomState> {
  for (let seed = firstSeed, left = count; left > 0; seed++) {
    const [branch, rng] = [randomRun(plugin, seed, isRough), new Rng(seed)];
    const changes = branch.moments
      .slice(0, -3)
      .filter(
        ({ choice, effects }) =>
          choice?.type === 'crash' ||
          choice?.type === 'partition' ||
          effects.some(({ type }) => type === 'persist' || type === 'write'),
      );
    for (let tries = 0; tries < 8 && changes.length > 0; tries++) {
      const inquiry = new Inquiry(questioner, branch, rng.pick(changes).world.seq + rng.below(3));
      const open = openQuestions(inquiry)
        .map((typed) => [rng.below(1e6), typed] as const)
        .sort(([a], [b]) => a - b)
        .map(([, typed]) => typed);
      const aboutData = open.filter((typed) => !typed.startsWith('leader'));
      if (aboutData.length < 2) continue;
      yield {
        inquiry,
        questions: [...aboutData.slice(0, 3), ...open.filter((typed) => !aboutData.includes(typed)).slice(0, 1)],
      };
      left -= 1;
      break;
    }
  }
}
