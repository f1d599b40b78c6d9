/**
 * Tracks how long each proposer has had a waiting client and healthy quorums for both phases. Paxos does not guarantee
 * progress (FLP), but with back-off a value is soon chosen.
 */
import { withoutKey } from '#base/table.ts';
import type { Exemption } from '#model/property.ts';
import type { Env, Millis, NodeId } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';
import { booleanSetting, numberSetting } from '#protocols/paxos/node/settings.ts';
import type { Durable, Message, ServerState, State } from '#protocols/paxos/node/state.ts';
import { roundOf, type Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import {
  healthPremise,
  healthyQuorum,
  MAX_DRIFT,
  observeHealth,
  type IsQuorum,
  type Timing,
} from '#protocols/shared/kit/verify/health.ts';
import { INITIAL_HEALTH, type Health } from '#protocols/shared/kit/verify/health-state.ts';
import type { Since } from '#protocols/shared/kit/verify/liveness.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { observeLearners } from './learning.ts';
import { isTrueQuorum } from './quorums.ts';

type PaxosWorld = World<State, Message, Durable>;
type PaxosMoment = Moment<State, Message, Durable>;

const TIMING: Timing = {
  maxLatency: (env, drift) => numberSetting(env, 'phaseTimeout') / drift / 4,
  // A rival backs off whatever its links are like, but a fast clock shortens its pauses.
  withstands: (_env, rate) => rate <= MAX_DRIFT,
};

interface Wait {
  readonly since: Millis;
  /** The proposer's ballot when the wait began, and the highest that any acceptor had promised. */
  readonly ballot: Ballot;
  readonly promised: Ballot;
  /** How many of its failures a rival explains, and the ballot that explained the last one. */
  readonly defeats: number;
  readonly rival: Ballot;
}

export interface Liveness {
  readonly health: Health;
  readonly waiting: { readonly [proposer: NodeId]: Wait };
  /** The learners that could find out the chosen value by polling. */
  readonly learning: Since;
}

export const INITIAL_LIVENESS: Liveness = { health: INITIAL_HEALTH, waiting: {}, learning: {} };

export function observeLiveness(known: Liveness, moment: PaxosMoment, was: PaxosWorld): Liveness {
  const { node, world } = moment;
  const health = observeHealth(known.health, moment, was, TIMING);
  let { waiting } = known;
  for (const id of health !== known.health ? Object.keys(world.nodes) : node === null ? [] : [node]) {
    const state = memoryOf(world.nodes[id]);
    const isWaiting = state !== null && state.chosen === null && state.requests.length > 0;
    const last = health.since === known.health.since ? waiting[id] : undefined;
    const keepsQuorum = last !== undefined && health === known.health;
    if (isWaiting && (keepsQuorum || healthyQuorum(health, id, quorumsIn(world)) !== null)) {
      const wait = last === undefined ? beginWait(world, state) : id === node ? afterStep(last, moment, was) : last;
      if (wait !== waiting[id]) waiting = { ...waiting, [id]: wait };
    } else waiting = withoutKey(waiting, id);
  }
  const learning = observeLearners(known.learning, health, health === known.health, moment, was);
  const isSame = health === known.health && waiting === known.waiting && learning === known.learning;
  return isSame ? known : { health, waiting, learning };
}

function beginWait(world: PaxosWorld, { ballot }: ServerState): Wait {
  return { since: world.now, ballot, promised: highestPromise(world), defeats: 0, rival: 0 };
}

function highestPromise({ nodes }: PaxosWorld): Ballot {
  let highest = 0;
  for (const id in nodes) highest = Math.max(highest, latestOf(nodes[id])?.promised ?? 0);
  return highest;
}

function afterStep(wait: Wait, { node, packet, effects, world }: PaxosMoment, was: PaxosWorld): Wait {
  const [before, state] = [memoryOf(was.nodes[node!])!, memoryOf(world.nodes[node!])!];
  // A read can succeed without any value being chosen.
  if (effects.some((one) => one.type === 'send' && one.message.type === 'ClientReply' && one.message.status === 'ok'))
    return beginWait(world, state);
  if (booleanSetting(state.env, 'nack')) {
    // A rival's ballot explains only one failure, because the proposer then knows what it has to exceed.
    const rival = packet === null ? 0 : ballotIn(packet.message);
    return rival > Math.max(wait.rival, before.ballot) ? { ...wait, defeats: wait.defeats + 1, rival } : wait;
  }
  // Without rejections, a proposer that is behind can only catch up one round at a time.
  if (state.ballot > before.ballot && before.ballot < wait.promised)
    return { ...wait, since: world.now, ballot: state.ballot };
  const isDefeated = state.phase === 'backoff' && before.phase !== 'backoff' && highestPromise(world) > state.ballot;
  return isDefeated ? { ...wait, defeats: wait.defeats + 1 } : wait;
}

function ballotIn(message: Message): Ballot {
  return message.type === 'Nack' ? message.promised : 'ballot' in message ? message.ballot : 0;
}

function quorumsIn({ nodes }: PaxosWorld): IsQuorum {
  return (group, server) => {
    const { roles } = memoryOf(nodes[server])!;
    const answers = (id: NodeId) => group.includes(id);
    return isTrueQuorum(roles, 1, answers) && isTrueQuorum(roles, 2, answers);
  };
}

/** What keeps every proposer from getting a value chosen, or null if nothing does. */
export function decisionPremise(world: PaxosWorld, { health }: Liveness): Exemption | null {
  return healthPremise(world, health, TIMING, quorumsIn(world));
}

/** Each attempt waits longer than the last, so bad luck alone does not cause this many failures in a row. */
const TRIES = 15;
/** After this many failed attempts, a proposer's pause and its timeouts stop doubling. */
const [BACKOFF_DOUBLINGS, TIMEOUT_DOUBLINGS] = [6, 4];

/** The longest that an ignored ballot and the pause after it can take. */
export function longestAttempt(env: Env): Millis {
  const timeout = 2 ** TIMEOUT_DOUBLINGS * numberSetting(env, 'phaseTimeout');
  return timeout + 2 ** BACKOFF_DOUBLINGS * numberSetting(env, 'backoff');
}

/** The longest that a proposer may pause after each defeat, and after one attempt that a fault has spoilt. */
function longestPauses(env: Env, { ballot, defeats }: Wait): Millis {
  if (env.off.includes('back-off')) return 0;
  // Each failed attempt takes a round, so the round limits how many there were before the wait.
  const earlier = roundOf(ballot);
  let pauses = 0;
  for (let failures = earlier; failures < earlier + Math.min(defeats + 1, TRIES); failures += 1) {
    pauses += 2 ** Math.min(failures + 1, BACKOFF_DOUBLINGS) * numberSetting(env, 'backoff');
    if (failures === earlier || !booleanSetting(env, 'nack'))
      pauses += (2 ** Math.min(failures, TIMEOUT_DOUBLINGS) - 1) * numberSetting(env, 'phaseTimeout');
  }
  return pauses;
}

export function findOverdueProposer(world: PaxosWorld, { health, waiting }: Liveness) {
  for (const node in waiting) {
    const wait = waiting[node]!;
    const { env, ballot } = memoryOf(world.nodes[node])!;
    const since = world.now - Math.max(wait.since, health.since);
    const limit = TRIES * (numberSetting(env, 'phaseTimeout') + numberSetting(env, 'backoff'));
    if (since > limit && since > limit + health.drift * longestPauses(env, wait))
      return { node, since, ballot, rounds: roundOf(ballot) - roundOf(wait.ballot) };
  }
  return null;
}
