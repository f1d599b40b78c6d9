/** The node code that a protocol imports when it uses Raft as its log. The membership is fixed. */
import type { Application } from '#model/application.ts';
import type { Effect, Millis, NodeId, RuleId } from '#model/protocol.ts';
import { groupOf, groupSettings, type Group, type GroupStatus } from '#protocols/shared/kit/node/group.ts';
import { lacks } from './corrections.ts';
import { propose } from './leader.ts';
import { beginRound, isAnswered, isLeaseValid } from './reads.ts';
import { sendToPeers } from './replication.ts';
import { ServerTurn } from './server-turn.ts';
import { bootServer, conclude, stepServer } from './server.ts';
import { RAFT_SETTINGS } from './settings.ts';
import type { ServerDurable, ServerMessage, ServerState } from './state.ts';
import { guessSuccessor } from './stop.ts';
import { progressTransfer, seekSuccessor, startTransfer } from './transfer.ts';

export { LATER_RULES, RAFT_CORRECTIONS } from './corrections.ts';
export { lastIndex } from './log.ts';
export { RAFT_TIMERS } from './state.ts';

declare const closed: unique symbol;

/** Opaque to the embedder, which should use `status` and `machine`. It may read only the length of the log. */
export type RaftState = Pick<ServerState, 'log'> & { readonly [closed]?: never };
export type RaftMessage = ServerMessage;
export type RaftDisk = ServerDurable;

export const RAFT_GROUP = groupSettings(RAFT_SETTINGS, [
  'electionTimeout',
  'heartbeat',
  'preVote',
  'strictPreVote',
  'checkQuorum',
  'snapshotEvery',
  'diskLatency',
  'strictFsync',
]);

/** Values that the embedder's users cannot change. For `piggybackCommits`, see `announcesCommits`. */
export interface FixedSettings {
  readonly piggybackCommits?: true;
  readonly strictPreVote?: false;
}

/** `off` lets an embedder disable rules that are newer than its saved runs (`LATER_RULES`). */
export function raftGroup<S extends object, E>(
  application: Application<S, E>,
  off: readonly RuleId[] = [],
  fixed: FixedSettings = {},
): Group<RaftState, RaftMessage, RaftDisk, S, E> {
  return groupOf<ServerState, RaftMessage, RaftDisk, S, E>(
    {
      settings: RAFT_GROUP.settings.filter(({ key }) => !(key in fixed)),
      config: { ...RAFT_GROUP.config, ...fixed },
      off,
      boot: bootServer,
      step(state, input, embedding) {
        if (input.type !== 'propose') return stepServer(state, input, embedding);
        if (state.role !== 'leader') return [state, []];
        const turn = new ServerTurn(state, input.clock, embedding);
        propose(turn, { kind: 'command', command: input.command, client: state.env.self, session: null, seq: 0 });
        return conclude(turn, state, false);
      },
      status,
      holdsLease: (state, clock) => status(state).ready && isLeaseValid(state, clock),
      transfer: { start: transferTo, isPending: ({ leading }) => leading !== null && leading.transfer !== null },
    },
    application,
  ) as unknown as Group<RaftState, RaftMessage, RaftDisk, S, E>;
}

/** §3.10. Without a target, the first follower to respond takes over. */
function transferTo(state: ServerState, target: NodeId | null, clock: Millis) {
  const followers = Object.keys(state.leading!.peers);
  if (target === null && followers.length === 0) return null;
  let to = target;
  if (lacks(state.env, 'require-fresh-acknowledgement')) to ??= guessSuccessor(state.leading!, followers);
  const turn = new ServerTurn(state, clock);
  if (to === null) seekSuccessor(turn);
  else startTransfer(turn, null, to);
  progressTransfer(turn);
  const [group, effects] = turn.end();
  return { group, effects: effects as readonly Effect<RaftMessage, RaftDisk>[], applied: [] };
}

/**
 * Replaces a member's application state without going through the log, so that an embedder can show why that is wrong.
 */
export function withStore(member: RaftState, store: object): RaftState {
  const state = member as ServerState;
  return { ...state, machine: { ...state.machine, store: store as never } } as RaftState;
}

/**
 * §6.4: starts a heartbeat round to check that the server is still the leader. Later heartbeats repeat a lost round.
 */
export function withRound(leader: RaftState, clock: Millis) {
  const turn = new ServerTurn(leader as ServerState, clock);
  beginRound(turn);
  sendToPeers(turn);
  const [state, effects] = turn.end();
  return {
    group: state as RaftState,
    effects: effects as readonly Effect<unknown, unknown>[],
    round: state.leading!.round,
  };
}

/**
 * True if a quorum has acknowledged the round. Round numbers restart in each term, so an embedder must forget them when
 * it steps down.
 */
export function isConfirmed(member: RaftState, round: number): boolean {
  const state = member as ServerState;
  return state.leading !== null && isAnswered(state, round);
}

/** §6.4: once a leader has applied an entry from its own term, it has applied everything that was committed before. */
function status({ role, currentTerm, leaderId, lastApplied, leading }: ServerState): GroupStatus {
  return {
    role: role === 'preCandidate' ? 'candidate' : role,
    epoch: currentTerm,
    leader: leaderId,
    applied: lastApplied,
    ready: leading !== null && lastApplied >= leading.termStart,
  };
}

export type { NoteParams as RaftNotes } from './notes.ts';
