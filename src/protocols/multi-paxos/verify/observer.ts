/**
 * The history that the properties need: every proposal and vote, and therefore every chosen value, plus what replicas
 * have learned. It is a fold over the servers' messages and claims, and is small enough for events to share.
 */
import { append, at, replace, sequence, type Sequence } from '#base/sequence.ts';
import { withoutKey } from '#base/table.ts';
import type { Observer } from '#model/property.ts';
import type { Draft, NodeId, OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import { shallowEqual } from '#model/turn.ts';
import type { Ballot } from '#protocols/shared/ballots/node/ballot.ts';
import { readMode } from '#protocols/shared/client/node/key-value.ts';
import { NO_CHANGES, withChange, withClientEffect } from '#protocols/shared/client/verify/membership-changes.ts';
import {
  initialReference,
  pendingCommand,
  withCommand,
  type ReferenceStore,
} from '#protocols/shared/client/verify/reference-store.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { splitList } from '#protocols/shared/kit/node/settings.ts';
import type { Claims, NamedValue, ProposedValue } from '#protocols/multi-paxos/node/notes.ts';
import { MULTI_PAXOS_SETTINGS } from '#protocols/multi-paxos/node/settings.ts';
import { inSlot, knownSlots } from '#protocols/multi-paxos/node/slots.ts';
import type { Durable, Message, Reconfiguration, State, Value } from '#protocols/multi-paxos/node/state.ts';
import { namedValue, seqOfKey, valueKey } from '#protocols/multi-paxos/node/value-text.ts';
import { INITIAL_LIVENESS, observeLiveness } from './liveness.ts';
import { isTrueQuorumOf, type PaxosMoment, type PaxosWorld } from './records.ts';
import { NO_COST, observeAttempts, observeCost, type Attempt, type Cost } from './shown.ts';

export type Votes = NamedValue & Readonly<{ voters: readonly NodeId[] }>;
export type FirstProposal = NamedValue & Readonly<{ by: NodeId }>;

/** For each ballot, the boot count of its owner when it was first prepared. */
type Prepares = { readonly [ballot: Ballot]: number };

/** One slot, as the observer sees it. */
export type SlotRecord = Readonly<typeof BLANK>;

const BLANK = {
  /** The votes in each ballot, grouped by value. There should be only one value. */
  votes: {} as { readonly [ballot: Ballot]: readonly Votes[] },
  /** The first proposal of each ballot. */
  proposals: {} as { readonly [ballot: Ballot]: FirstProposal },
  /** The ballots prepared for this slot alone. */
  prepares: {} as Prepares,
  /** The first value that a true quorum accepted in one ballot. */
  chosen: null as (Votes & { readonly ballot: Ballot }) | null,
  /** The members among which a proposer first counted a value as chosen. */
  countedAmong: null as readonly NodeId[] | null,
  /** The first value that a replica learned, and the first that one executed. */
  learned: null as FirstProposal | null,
  applied: null as FirstProposal | null,
};

export type PaxosObserved = Readonly<ReturnType<typeof initial>>;

export function initial({ config, servers, stopped }: Pick<Scenario, 'config' | 'servers' | 'stopped'>) {
  const setting = (key: string) => config[key] ?? MULTI_PAXOS_SETTINGS.find((one) => one.key === key)!.value;
  const members = splitList(setting('members'));
  return {
    servers,
    ...(stopped && { stopped }),
    window: setting('window') as number,
    /** Slot s is at index s - 1. */
    slots: sequence<SlotRecord>(),
    /** The ballots prepared for all slots. */
    prepares: {} as Prepares,
    /** Every slot up to this one was learned by some server. */
    decidedUpTo: 0,
    /** Decided configurations, and their slots (0: the initial one). */
    configs: [{ slot: 0, members: members.length > 0 ? members : servers }] as readonly Config[],
    /** For each pending read, the last decided slot when the client sent it. */
    reads: {} as { readonly [op: OpId]: number },
    /** For each client, at index seq - 1, the slot in which the command was first executed, or 0 if it was not. */
    executed: {} as { readonly [client: NodeId]: Sequence<number> },
    reference: null as ReferenceStore,
    changes: NO_CHANGES,
    /** For each client, the latest membership command that was executed or refused. */
    lastChanges: {} as { readonly [client: NodeId]: number },
    attempts: [] as readonly Attempt[],
    cost: NO_COST as Cost,
    liveness: INITIAL_LIVENESS,
  };
}

type Config = { readonly slot: number; readonly members: readonly NodeId[] };

export const paxosObserver: Observer<State, Message, Durable, PaxosObserved> = {
  initial: (scenario) => ({ ...initial(scenario), reference: initialReference(scenario.disks) }),
  observe(observed, moment, was) {
    const next: Next = { ...observeSlots(observed, moment, was) };
    next.attempts = observeAttempts(observed.attempts, moment);
    next.cost = observeCost(observed.cost, moment, was);
    next.liveness = observeLiveness(observed.liveness, moment, was);
    return shallowEqual(observed, next) ? observed : next;
  },
};

type Next = Draft<PaxosObserved>;

/** Records everything that the safety properties need, but nothing for liveness or the panels. */
export function observeSlots(observed: PaxosObserved, moment: PaxosMoment, was: PaxosWorld): PaxosObserved {
  const next: Next = { ...observed };
  const { node, world } = moment;
  const config = node === null ? {} : (world.nodes[node]?.state?.env.config ?? {});
  for (const effect of moment.effects) {
    if (effect.type === 'send') observeSend(next, moment, effect.message);
    else if (effect.type === 'fact' && effect.fact.type === 'claims')
      OBSERVERS[effect.fact.claim as keyof Claims]?.(next, moment, effect.fact.with as never, was);
    else if (effect.type === 'invoke' && readMode(effect.command, config) !== null)
      next.reads = { ...next.reads, [effect.op]: next.decidedUpTo };
    else if (effect.type === 'reply') next.reads = withoutKey(next.reads, effect.op);
    next.changes = withClientEffect(next.changes, effect);
  }
  observeDisk(next, moment);
  return shallowEqual(observed, next) ? observed : next;
}

/** Proposals are counted when they are sent: a step may be torn before it claims them. */
function observeSend(next: Next, moment: PaxosMoment, message: Message): void {
  if (message.type === 'Prepare') withPrepare(next, moment, message);
  if (message.type !== 'Accept') return;
  const { slot, ballot, value } = message;
  withProposal(next, moment, { slot, ballot, ...namedValue(value) });
}

/** What each claim adds to what is known. */
const OBSERVERS: {
  readonly [C in keyof Claims]?: (next: Next, moment: PaxosMoment, params: Claims[C], was: PaxosWorld) => void;
} = {
  prepares: withPrepare,
  proposes: withProposal,
  votes: withVote,
  chosen: (next, _moment, { slot, members }) =>
    change(next, slot, ({ countedAmong }) => (countedAmong === null ? { countedAmong: members } : null)),
  learns: withLearned,
  applies: withApplied,
};

function withPrepare(next: Next, { node, world }: PaxosMoment, prepare: Omit<Claims['prepares'], 'fromSlot'>): void {
  const { ballot, toSlot } = prepare;
  const more = ({ prepares }: { readonly prepares: Prepares }) =>
    prepares[ballot] === undefined ? { prepares: { ...prepares, [ballot]: world.nodes[node!]!.boots } } : null;
  if (toSlot === null) Object.assign(next, more(next));
  else change(next, toSlot, more);
}

function withProposal(next: Next, { node }: PaxosMoment, { slot, ballot, key, value }: ProposedValue): void {
  change(next, slot, ({ proposals }) =>
    proposals[ballot] === undefined ? { proposals: { ...proposals, [ballot]: { key, value, by: node! } } } : null,
  );
}

function withVote(next: Next, { node }: PaxosMoment, { slot, ballot, key, value }: ProposedValue): void {
  change(next, slot, (record) => {
    const known = votersFor(record, ballot, key);
    if (known.includes(node!)) return null;
    const voters = [...known, node!];
    const others = (record.votes[ballot] ?? []).filter((some) => some.key !== key);
    const isFirst = record.chosen === null && isTrueQuorumOf(membersOf(next, slot), voters);
    return {
      votes: { ...record.votes, [ballot]: [...others, { key, value, voters }] },
      chosen: isFirst ? { key, value, ballot, voters } : record.chosen,
    };
  });
}

function withLearned(next: Next, { node }: PaxosMoment, { slot, key, value }: Claims['learns']): void {
  if (recordAt(next, slot).learned !== null) return;
  change(next, slot, () => ({ learned: { key, value, by: node! } }));
  while (recordAt(next, next.decidedUpTo + 1).learned !== null) next.decidedUpTo += 1;
  const members = /^members (\S+)$/.exec(value)?.[1]?.split(',');
  if (members !== undefined) next.configs = [...next.configs, { slot, members }].toSorted((a, b) => a.slot - b.slot);
}

function withApplied(next: Next, moment: PaxosMoment, params: Claims['applies'], was: PaxosWorld): void {
  const { slot, key, value, client, session, seq, executed } = params;
  const { applied } = recordAt(next, slot);
  if (applied === null) {
    change(next, slot, () => ({ applied: { key, value, by: moment.node! } }));
    withFirstApplied(next, moment, params, was);
  } else if (applied.key !== key) next.reference = null;
  if (!executed || session === null || client === null || seq < 1 || executedIn(next, client, seq) !== 0) return;
  let own = next.executed[client] ?? sequence<number>();
  while (own.length < seq) own = append(own, 0);
  next.executed = { ...next.executed, [client]: replace(own, seq - 1, slot) };
}

/** Passes a slot to the reference store and the membership changes when the first server executes it. */
function withFirstApplied(next: Next, moment: PaxosMoment, params: Claims['applies'], was: PaxosWorld): void {
  const { slot, client, seq, executed } = params;
  const { reference, configs } = next;
  const isConfig = configs.some((config) => config.slot === slot);
  if (reference === null && !isConfig) return;
  const value = findValue(moment, was, params);
  // A single member can propose, execute and compact a slot in one step. Its client then still has the command.
  const command =
    value?.kind === 'command' ? value.command : seq > 0 ? pendingCommand(moment.world, client, seq) : null;
  next.reference = reference?.upTo === slot - 1 ? withCommand(reference, slot, executed ? command : null) : null;
  if (!isConfig) return;
  // If the value is gone, its key still identifies the request, but nothing shows whether it had to be executed.
  const request = value?.kind === 'config' ? value : { client: client!, seq: seqOfKey(params.key) };
  const maySkip = observeChange(next, slot, request, executed) || value === null;
  if (!executed && maySkip) next.configs = configs.filter((config) => config.slot !== slot);
}

/** Returns true if replicas may skip the command, because it is outdated, a refusal or a late copy. */
function observeChange(
  next: Next,
  slot: number,
  value: Omit<Reconfiguration, 'kind' | 'members'>,
  executed: boolean,
): boolean {
  const { client, seq, basis, refusal } = value;
  if (executed) next.changes = withChange(next.changes, client, seq, slot);
  const { members } = next.configs.findLast((config) => config.slot < slot)!;
  if (seq <= (next.lastChanges[client] ?? 0) || (basis !== undefined && basis.members.join() !== members.join()))
    return true;
  next.lastChanges = { ...next.lastChanges, [client]: seq };
  return refusal !== undefined;
}

/** Looks in the acting server's state both after and before the step, which may have compacted the slot. */
function findValue({ node, world }: PaxosMoment, was: PaxosWorld, { slot, key }: Claims['applies']): Value | null {
  for (const state of [memoryOf(world.nodes[node!]), memoryOf(was.nodes[node!])]) {
    const value = state && (inSlot(state.decided, slot) ?? state.proposals[slot]?.value);
    if (value != null && valueKey(value) === key) return value;
  }
  return null;
}

/** Returns the slot in which a client's command was first executed, or 0 if it was not. */
export function executedIn({ executed }: PaxosObserved, client: NodeId, seq: number): number {
  const own = executed[client];
  return own === undefined ? 0 : (at(own, seq - 1) ?? 0);
}

/** Votes on starting disks were cast before the run. */
function observeDisk(next: Next, moment: PaxosMoment): void {
  const { choice, node, world } = moment;
  const { boots, durable } = (choice?.type === 'restart' && node !== null ? world.nodes[node] : null) ?? {};
  if (boots !== (next.stopped?.includes(node!) ? 2 : 1) || durable?.kind !== 'server') return;
  for (const [slot, { ballot, value }] of knownSlots(durable.accepted)) {
    const params = { slot, ballot, ...namedValue(value) };
    withProposal(next, moment, params);
    withVote(next, moment, params);
  }
}

/** Returns the servers that voted for the given value in the given ballot. */
export function votersFor({ votes }: SlotRecord, ballot: Ballot, key: string): readonly NodeId[] {
  return votes[ballot]?.find((some) => some.key === key)?.voters ?? [];
}

/** Returns a slot's record, which is blank if nothing has happened there. */
export function recordAt({ slots }: Pick<PaxosObserved, 'slots'>, slot: number): SlotRecord {
  return at(slots, slot - 1) ?? BLANK;
}

/** Updates a slot's record. `made` returns null to leave it unchanged. */
function change(next: Next, slot: number, made: (record: SlotRecord) => Partial<SlotRecord> | null): void {
  const record = recordAt(next, slot);
  const more = made(record);
  if (more === null) return;
  while (next.slots.length < slot) next.slots = append(next.slots, BLANK);
  next.slots = replace(next.slots, slot - 1, { ...record, ...more });
}

/**
 * Computes a slot's members from the decisions up to a window before it, so that the properties do not have to trust
 * the servers.
 */
export function membersOf({ configs, window }: PaxosObserved, slot: number): readonly NodeId[] {
  return (configs.findLast((config) => config.slot + window <= slot) ?? configs[0]!).members;
}
