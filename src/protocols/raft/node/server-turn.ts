/**
 * A server's turn: the draft of its state, its effects, and the rule that persistent state is on disk before the next
 * message is sent or the next claim made (figure 3.1: "updated on stable storage before responding").
 */
import { ruleOn, type Draft, type Millis, type Step } from '#model/protocol.ts';
import { keyValueStore } from '#protocols/client/node/key-value.ts';
import type { Executor } from '#protocols/client/node/machine.ts';
import type { Reply } from '#protocols/client/node/wire.ts';
import type { Embedding } from '#protocols/kit/node/group.ts';
import { WriteAheadTurn } from '#protocols/kit/node/turn.ts';
import { lastIndex } from './log.ts';
import type { NoteParams } from './notes.ts';
import type { RequestId, Claims, Leading, Message, MessageOf, RaftTimer, ServerDurable, ServerState } from './state.ts';

export class ServerTurn extends WriteAheadTurn<ServerState, Message, ServerDurable, NoteParams, RaftTimer, Claims> {
  /** The last heartbeat that this turn sent. */
  heartbeat: MessageOf<'AppendEntries'> | null = null;
  /** The server stops when this turn is over. */
  last = false;
  /**
   * How far it may have to learn what is committed: after a restart without a snapshot the whole log has to be applied.
   */
  readonly commitLimit: number;
  readonly application: Executor['application'];
  /** In a group: what this turn has applied. */
  readonly applied: Embedding['applied'] | undefined;

  constructor(state: ServerState, clock: Millis, embedding?: Embedding) {
    super(state, clock, draftOf(state));
    this.application = embedding?.application ?? keyValueStore;
    this.applied = embedding?.applied;
    this.commitLimit = state.commitIndex + COMMITS;
    if (state.stopping === true) this.state.stopping = true;
  }

  /** Forces to disk what is not there yet. A leader's own tail may wait: it is not counted before (§10.2.1). */
  syncToDisk(): void {
    const { state } = this;
    const late =
      state.synced < lastIndex(state.log) && state.role !== 'leader' && ruleOn(state.env, 'fsync-before-ack');
    if (late || durableState(state) !== state.disk) this.force();
  }

  /** Forces everything to disk, and with it all that was written before. */
  force(): void {
    this.state.disk = durableState(this.state);
    this.state.synced = lastIndex(this.state.log);
    this.persist(this.state.disk);
  }

  /** Writes without waiting for the disk. */
  writeLater(): void {
    const disk = durableState(this.state);
    if (disk === this.state.disk) return;
    this.state.disk = disk;
    this.write(disk);
  }

  /** Changes what only a leader knows. */
  lead(change: Partial<Leading>): void {
    // Spelled out, as `draftOf` is.
    const {
      peers,
      termStart,
      round,
      rounds,
      leaseFrom,
      leasing,
      handedOver,
      transfer,
      change: members,
    } = this.state.leading!;
    const draft = { peers, termStart, round, rounds, leaseFrom, leasing, handedOver, transfer, change: members };
    this.state.leading = Object.assign(draft, change);
  }

  override end(): Step<ServerState, Message, ServerDurable> {
    if (this.last) {
      this.syncToDisk();
      this.exit();
    }
    return super.end();
  }

  /** null: an operator, who sees what comes of it. */
  answer(asked: RequestId | null, reply: Reply): void {
    if (asked !== null) this.send(asked.client, { type: 'ClientReply', seq: asked.seq, ...reply });
  }
}

/** Spelled out: an engine is slow to spread what it spread before, and servers take most of all steps. */
function draftOf(state: ServerState): Draft<ServerState> {
  return {
    kind: state.kind,
    env: state.env,
    currentTerm: state.currentTerm,
    votedFor: state.votedFor,
    log: state.log,
    snapshot: state.snapshot,
    disk: state.disk,
    synced: state.synced,
    role: state.role,
    leaderId: state.leaderId,
    commitIndex: state.commitIndex,
    lastApplied: state.lastApplied,
    machine: state.machine,
    config: state.config,
    configIndex: state.configIndex,
    heardAt: state.heardAt,
    votes: state.votes,
    leading: state.leading,
    reads: state.reads,
  };
}

/** Entries that one step may find committed; each has seven effects at most, of the thousand that a step may have. */
const COMMITS = 128;

/** What the disk should hold; the very object that it holds if nothing has changed. */
function durableState(state: ServerState): ServerDurable {
  const { env, log, snapshot, disk } = state;
  // This is asked before every send, and mostly nothing has changed.
  if (isOn(disk, state)) return disk;
  const currentTerm = ruleOn(env, 'persist-term') ? state.currentTerm : disk.currentTerm;
  const next: ServerDurable = { kind: 'server', currentTerm, votedFor: storedVote(state, currentTerm), log, snapshot };
  return isOn(disk, next) ? disk : next;
}

function isOn(disk: ServerDurable, { currentTerm, votedFor, log, snapshot }: Omit<ServerDurable, 'kind'>): boolean {
  return (
    log === disk.log && snapshot === disk.snapshot && currentTerm === disk.currentTerm && votedFor === disk.votedFor
  );
}

/** A vote belongs to its term: that of another term is not on disk any more. */
function storedVote({ env, currentTerm, votedFor, disk }: ServerState, storedTerm: number): ServerState['votedFor'] {
  if (storedTerm !== currentTerm) return disk.votedFor;
  if (ruleOn(env, 'persist-vote')) return votedFor;
  return disk.currentTerm === currentTerm ? disk.votedFor : null;
}
