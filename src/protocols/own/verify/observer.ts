/** What the built-in properties of a user's protocol need to know about a run's past. */
import type { Observer } from '#model/property.ts';
import type { Millis, NodeId, OpId, Plain } from '#model/protocol.ts';
import type { Spec } from '#model/spec.ts';
import type { Moment } from '#model/world.ts';
import type { Description } from '#protocols/own/description.ts';
import type { Durable, Message, State } from '#protocols/own/node/state.ts';
import { isClientAnswer } from '#protocols/shared/client/node/wire.ts';
import { isInterference } from '#protocols/shared/kit/interference.ts';
import type { FaultFreeSince } from '#protocols/shared/kit/verify/fault-free.ts';
import { initialLinearizations, updateLinearizations, type Linearizations } from './linearizations.ts';
import { initialSettling, isCalm, observeSettling, settlingTime, type Settling } from './settling.ts';
import { observeStory, type StorySoFar } from './story-so-far.ts';

export interface Observed {
  /** The first leader of each term, and the first decision for each slot. */
  readonly leaders: { readonly [term: number]: NodeId };
  readonly decided: { readonly [slot: number]: Plain };
  /** Present if the file has `recoversWithin`, except in model checking, which has no time. */
  readonly progress?: {
    readonly faultFreeSince: FaultFreeSince;
    /** The requests that no fault has disturbed: when each began, and how long after the last fault. */
    readonly started: { readonly [op: OpId]: { readonly at: Millis; readonly after: Millis } | undefined };
    /** The writes that their clients have given up on, until their replies arrive. */
    readonly abandoned: readonly OpId[];
  };
  /** Present if the file has `eventually`, except in model checking. */
  readonly settling?: Settling;
  /** Absent in model checking. */
  readonly story?: StorySoFar;
  /** These two are present only in model checking. */
  readonly isTimeless?: true;
  readonly clients?: Linearizations;
  /** In model checking: a timer has fired while another one was set, so perhaps too early. */
  readonly hasRaced?: true;
}

type OwnObserver = Observer<State, Message, Durable, Observed>;

function observeFacts(observed: Observed, { effects, node }: Moment<State, Message, Durable>): Observed {
  let next = observed;
  for (const effect of effects) {
    if (effect.type !== 'fact') continue;
    const { fact } = effect;
    if (fact.type === 'leads' && !(fact.epoch in next.leaders))
      next = { ...next, leaders: { ...next.leaders, [fact.epoch]: node! } };
    if (fact.type === 'decides' && !(fact.slot in next.decided))
      next = { ...next, decided: { ...next.decided, [fact.slot]: fact.value } };
  }
  return next;
}

type Progress = NonNullable<Observed['progress']>;

/** The request that a client has just sent to a crashed server, unless another server told it to. */
function misdirectedIn({ node, effects, world }: Moment<State, Message, Durable>): OpId | null {
  const state = node === null ? null : world.nodes[node]!.state;
  if (state?.kind !== 'client' || state.current === null) return null;
  if (effects.some((one) => one.type === 'note' && one.note === 'client-follows')) return null;
  const isLost = effects.some((one) => one.type === 'send' && world.nodes[one.to]?.status === 'down');
  return isLost ? `${node}.${state.current.seq}` : null;
}

/** The request whose result a client receives in this moment. */
function answeredIn({ node, packet }: Moment<State, Message, Durable>): OpId | null {
  const message = packet?.message;
  const isResult = message && isClientAnswer(message) && message.type === 'ClientReply' && message.status === 'ok';
  return isResult ? `${node}.${message.seq}` : null;
}

function observeProgress(
  known: Progress,
  moment: Moment<State, Message, Durable>,
  { maxDown, clientRetries }: Description,
): Progress {
  const { choice, node, losses, effects, world } = moment;
  const isDisturbed =
    isInterference(choice) ||
    losses.some(({ why }) => why !== 'down' || maxDown === 0) ||
    (node !== null && world.nodes[node]!.error !== null);
  const faultFreeSince = !isDisturbed ? known.faultFreeSince : isCalm(world, maxDown) ? world.now : null;
  let { started, abandoned } = known;
  // Generated runs end with repairs even if nothing is broken.
  const isHarmless = moment.refused !== null || choice?.type === 'heal';
  if (isDisturbed && !isHarmless) started = {};
  const answered = answeredIn(moment);
  if (answered !== null && abandoned.includes(answered)) {
    // Clients that move on can overload slow servers. The requests behind such a backlog have no deadline.
    started = {};
    abandoned = abandoned.filter((op) => op !== answered);
  }
  for (const one of effects) if (one.type === 'reply' && one.outcome === 'unknown') abandoned = [...abandoned, one.op];
  for (const effect of effects)
    if (effect.type === 'invoke' && faultFreeSince !== null)
      started = { ...started, [effect.op]: { at: world.now, after: world.now - faultFreeSince } };
  // No protocol can answer a request that never arrives.
  const lost = maxDown === 0 || clientRetries ? null : misdirectedIn(moment);
  if (lost !== null) started = { ...started, [lost]: undefined };
  const isSame = faultFreeSince === known.faultFreeSince && started === known.started && abandoned === known.abandoned;
  return isSame ? known : { faultFreeSince, started, abandoned };
}

export function runObserver(description: Description): OwnObserver {
  const checksProgress = description.recoversWithin !== undefined;
  const settlingMs = settlingTime(description);
  return {
    initial: (scenario) => ({
      leaders: {},
      decided: {},
      story: { inputs: 0, startTimers: [], tallies: {} },
      ...(settlingMs !== null && { settling: initialSettling(scenario) }),
      ...(checksProgress && { progress: { faultFreeSince: 0, started: {}, abandoned: [] } }),
    }),
    observe(observed, moment, was) {
      let next = observeFacts(observed, moment);
      const story = observeStory(next.story!, moment, was);
      if (story !== next.story) next = { ...next, story };
      const settling = next.settling && observeSettling(next.settling, moment, was, settlingMs!, description.maxDown);
      if (settling !== undefined && settling !== next.settling) next = { ...next, settling };
      const progress = next.progress && observeProgress(next.progress, moment, description);
      return progress === undefined || progress === next.progress ? next : { ...next, progress };
    },
  };
}

export function searchObserver(spec: Spec | null, findsDeadlocks: boolean): OwnObserver {
  return {
    initial: () => ({
      leaders: {},
      decided: {},
      isTimeless: true,
      ...(spec !== null && { clients: initialLinearizations(spec) }),
    }),
    observe(observed, moment, was) {
      let next = observeFacts(observed, moment);
      if (findsDeadlocks && moment.choice?.type === 'fire' && !next.hasRaced) {
        const servers = Object.values(was.nodes).filter(({ state }) => state?.kind === 'server');
        if (servers.flatMap(({ timers }) => Object.keys(timers)).length > 1) next = { ...next, hasRaced: true };
      }
      if (spec === null || next.clients === undefined) return next;
      const clients = updateLinearizations(spec, next.clients, moment.effects);
      return clients === next.clients ? next : { ...next, clients };
    },
  };
}
