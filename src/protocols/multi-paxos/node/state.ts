/**
 * The state, disk and messages of Multi-Paxos in its practical form: every server is proposer, acceptor and replica
 * ("Paxos Made Moderately Complex", PMMC; "Paxos Made Live", PML §4). Plain data, flat, shared between versions.
 */
import { ruleOn, type Env, type Millis, type NodeId, type Plain } from '#model/protocol.ts';
import type { Ballot } from '#protocols/ballots/node/ballot.ts';
import type { ClientDurable, ClientState } from '#protocols/client/node/client.ts';
import { keyValueStore } from '#protocols/client/node/key-value.ts';
import type { Executor, Machine } from '#protocols/client/node/machine.ts';
import type { ClientMessage } from '#protocols/client/node/wire.ts';
import type { Embedding } from '#protocols/kit/node/group.ts';
import { WriteAheadTurn } from '#protocols/kit/node/turn.ts';
import type { Claims, NoteParams } from './notes.ts';
import type { Slots } from './slots.ts';

export type State = ServerState | ClientState;
export type Durable = ServerDurable | ClientDurable;

/** preparing: phase 1 for all slots is in progress. In the first variant no server leads, and all are followers. */
export type Role = 'follower' | 'preparing' | 'leading';

/** The value of a slot. A type, not an interface, so that it is Plain. */
export type Value =
  | { readonly kind: 'no-op' }
  /** `session` null: no protection against executing it twice. */
  | Readonly<{
      kind: 'command';
      command: Plain;
      client: NodeId | null;
      session: number | null;
      seq: number;
      origin?: Origin;
    }>
  /** Opens a session whose id is the slot. */
  | { readonly kind: 'register'; readonly client: NodeId }
  /** The members that decide from `WINDOW` slots later on. `client`, `seq`: who asked for it. */
  | Readonly<{ kind: 'config'; members: readonly NodeId[]; client: NodeId | null; seq: number }>;

/** Of a command that was proposed in a group: the ballot of that leader, and the application's text for it. */
export type Origin = { readonly ballot: Ballot; readonly text: string };

/** A value that a client asked for. */
export type ClientValue = Exclude<Value, { readonly kind: 'no-op' }> & { readonly client: NodeId };

/** A pvalue without its slot: the value, and the ballot in which it was accepted. */
export type Vote = { readonly ballot: Ballot; readonly value: Value };

/** The members from that slot on; the first entry counts from slot 1. */
export type Configuration = { readonly from: number; readonly members: readonly NodeId[] };

/** The state machine after the slots up to `upTo`. 0: the beginning. */
export type Snapshot = Readonly<{ upTo: number; machine: Machine; configs: readonly Configuration[] }>;

export interface ServerDurable {
  readonly kind: 'server';
  /** The largest ballot that this server has proposed in: none is used twice. */
  readonly round: Ballot;
  /** For all slots. */
  readonly promised: Ballot;
  /** By slot: where each has its own phase 1. */
  readonly promises: Slots<Ballot>;
  readonly accepted: Slots<Vote>;
  readonly snapshot: Snapshot;
}

type BySlot<T> = { readonly [slot: number]: T };

export type ServerState = Readonly<ReturnType<typeof initialState>>;

/** The state after a start with that disk: everything else was in memory and is lost. */
export function initialState(env: Env, disk: ServerDurable, heardAt: Millis | null) {
  const { round, promised, promises, accepted, snapshot } = disk;
  const { upTo, machine, configs } = snapshot;
  return {
    kind: 'server' as const,
    env,
    round,
    promised,
    promises,
    accepted,
    snapshot,
    /** As it was last persisted; changes are forced to disk before the next message is sent. */
    disk,
    /** The round at the start, for the switch that uses it again. */
    bootRound: round,
    role: 'follower' as Role,
    /** The own ballot while preparing or leading; where each slot has its own phase 1, that of the leadership. */
    ballot: 0,
    /**
     * The ballot of the last known leader (0: none), and the own clock when it was heard; after a restart it may have
     * been before the crash (leases).
     */
    leader: 0,
    heardAt,
    /** The largest ballot that it has seen: the next own one is above it. */
    seen: Math.max(round, promised),

    // Replica: every slot up to `commitUpTo` is decided and known here.
    decided: { base: upTo, items: [] } as Slots<Value>,
    commitUpTo: upTo,
    applied: upTo,
    /** Slots beyond `applied` that were executed too early; only with the rule `apply-in-order` off. */
    early: [] as readonly number[],
    machine,
    /** Oldest first; the last ones may not be in force yet. */
    configs,
    /** Entries were requested and have not arrived. */
    catchingUp: false,
    /** Clients' values that were proposed here and are not yet seen decided, in case another value takes the slot. */
    own: {} as BySlot<ClientValue>,

    // Proposer: who has promised the own ballot for all slots, and who refused while it was preparing.
    prepared: [] as readonly NodeId[],
    refused: [] as readonly NodeId[],
    /**
     * The highest vote reported for each slot that is not proposed yet; and the last such slot, because these are
     * finished first.
     */
    reported: {} as BySlot<Vote>,
    maxReported: 0,
    nextSlot: upTo + 1,
    proposals: {} as BySlot<Proposal>,
    /** Values that wait for a slot. */
    queue: [] as readonly ClientValue[],
    /** Failed attempts in a row: each doubles the range from which the next pause is drawn. */
    failures: 0,

    // Heartbeats are numbered, and answers repeat the number: the latest that each server answered in this ballot.
    beat: 0,
    beats: {} as { readonly [id: NodeId]: number },
    /**
     * For leases: heartbeats that no quorum has answered yet, and when they were sent; and when the last answered one
     * was sent.
     */
    beatsAt: [] as readonly { readonly beat: number; readonly at: Millis }[],
    leaseFrom: null as Millis | null,
    reads: [] as readonly PendingRead[],
  };
}

/** A slot in progress. Phase 1 only where each slot has its own. */
export interface Proposal {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly phase: 1 | 2;
  /** null: not chosen yet (phase 1). */
  readonly value: Value | null;
  readonly promises: readonly NodeId[];
  /** The highest vote that the promises report. */
  readonly reported: Vote | null;
  readonly acks: readonly NodeId[];
  /** Sent before the last heartbeat and not decided since: it is sent again. */
  readonly late: boolean;
}

export interface PendingRead {
  readonly client: NodeId;
  readonly seq: number;
  readonly command: Plain;
  readonly mode: 'read-index' | 'lease';
  /** What was decided when it was asked; null: not known yet. */
  readonly index: number | null;
  /** The heartbeat that a quorum must answer; null: none, or not sent. */
  readonly beat: number | null;
}

export type ReportedVote = { readonly slot: number; readonly ballot: Ballot; readonly value: Value };

/** The slots of a phase 1. `toSlot` null: all from `fromSlot` on. */
export type SlotRange = { readonly ballot: Ballot; readonly fromSlot: number; readonly toSlot: number | null };

/** Messages between servers, by type. */
interface Says {
  /** Phase 1a, p1a. */
  Prepare: SlotRange;
  /** Phase 1b, p1b: a promise, with everything accepted there; `snapshot` replaces compacted slots. */
  PrepareReply: {
    ballot: Ballot;
    toSlot: number | null;
    votes: readonly ReportedVote[];
    commitUpTo: number;
    snapshot: Snapshot | null;
  };
  /** Phase 2a, p2a. */
  Accept: { ballot: Ballot; slot: number; value: Value; commitUpTo: number };
  /** Phase 2b, p2b. */
  AcceptReply: { ballot: Ballot; slot: number };
  /**
   * Refuses `ballot`: `promised` is larger. `slot` null: for all slots. `lease`: it is large enough, but a leader is
   * alive.
   */
  Nack: { ballot: Ballot; slot: number | null; promised: Ballot; lease: boolean };
  /** A decision: a server that accepted the slot in that ballot knows its value. */
  Commit: { ballot: Ballot; slot: number; commitUpTo: number };
  /** A leader's heartbeat; in the first variant (ballot 0) one server tells another how far it is. */
  Heartbeat: { ballot: Ballot; commitUpTo: number; beat: number };
  HeartbeatReply: { ballot: Ballot; beat: number };
  /** Asks for the decisions from that slot on. */
  CatchUp: { fromSlot: number };
  Entries: { fromSlot: number; values: readonly Value[]; commitUpTo: number };
  InstallSnapshot: { snapshot: Snapshot };
}

export type Message = ClientMessage | { [T in keyof Says]: { readonly type: T } & Readonly<Says[T]> }[keyof Says];

/** Messages of that type. */
export type MessageOf<T extends Message['type']> = Extract<Message, { readonly type: T }>;

/** election: T to 2T without a leader; heartbeat: leaders, on the first rung everybody; retry: back-off of an attempt. */
export const MULTI_PAXOS_TIMERS = ['election', 'heartbeat', 'retry'] as const;
export type MultiPaxosTimer = (typeof MULTI_PAXOS_TIMERS)[number];

/** The most slots that are opened or learned in one turn; the rest follows in the next. */
const PER_TURN = 32;

/**
 * A server's turn: what an acceptor promised or accepted is on disk before it says so ("Paxos Made Simple" §2.5: "an
 * acceptor must remember"; PML §5.1).
 */
export class ServerTurn extends WriteAheadTurn<
  ServerState,
  Message,
  ServerDurable,
  NoteParams,
  MultiPaxosTimer,
  Claims
> {
  readonly application: Executor['application'];
  /** In a group: what this turn has applied. */
  readonly applied: Embedding['applied'] | undefined;
  private slots = 0;

  constructor(state: ServerState, clock: Millis, embedding?: Embedding) {
    super(state, clock);
    this.application = embedding?.application ?? keyValueStore;
    this.applied = embedding?.applied;
  }

  /** True, and counted, if this turn may handle one more slot: a step is limited. */
  mayTakeUp(): boolean {
    this.slots += 1;
    return this.slots <= PER_TURN;
  }

  /**
   * A proposal may be sent before the proposer's own vote is on disk, because that vote is not counted earlier; but its
   * ballot must be there, or it could be used again.
   */
  protected override needsSync({ type }: Message): boolean {
    const { round, promised, disk } = this.state;
    return type !== 'Accept' || round !== disk.round || promised !== disk.promised;
  }

  /** Forces the changes to disk. */
  syncToDisk(): void {
    const { state } = this;
    const { env, disk, round, snapshot } = state;
    const { promised, promises } = ruleOn(env, 'persist-promise') ? state : disk;
    const isCompacted = state.accepted.base !== disk.accepted.base;
    const { accepted } = isCompacted || ruleOn(env, 'persist-accept') ? state : disk;
    const isKept = promised === disk.promised && promises === disk.promises && accepted === disk.accepted;
    if (isKept && round === disk.round && snapshot === disk.snapshot) return;
    state.disk = { kind: 'server', round, snapshot, promised, promises, accepted };
    this.persist(state.disk);
  }
}
