/** Raft as the log of another protocol: all that its servers import of Raft. The members are fixed. */
import type { Application } from '#model/application.ts';
import type { Effect, Millis, RuleId } from '#model/protocol.ts';
import { groupOf, groupSettings, type Group, type GroupStatus } from '#protocols/kit/node/group.ts';
import { propose } from './leader.ts';
import { beginRound, isAnswered } from './reads.ts';
import { sendToPeers } from './replication.ts';
import { ServerTurn } from './server-turn.ts';
import { bootServer, conclude, stepServer } from './server.ts';
import { RAFT_SETTINGS } from './settings.ts';
import type { ServerDurable, ServerMessage, ServerState } from './state.ts';

export { CORRECTIONS } from './corrections.ts';
export { lastIndex } from './log.ts';
export { RAFT_TIMERS } from './state.ts';

declare const closed: unique symbol;

/** An embedder keeps it and hands it back: it asks `status` and `machine`. Only the length of its log may be read. */
export type RaftState = Pick<ServerState, 'log'> & { readonly [closed]?: never };
export type RaftMessage = ServerMessage;
export type RaftDisk = ServerDurable;

export const RAFT_GROUP = groupSettings(RAFT_SETTINGS, [
  'electionTimeout',
  'heartbeat',
  'preVote',
  'checkQuorum',
  'snapshotEvery',
  'diskLatency',
]);

/** `off`: for an embedder whose saved runs are older than some rules of Raft (`CORRECTIONS`). */
export function raftGroup<S extends object, E>(
  application: Application<S, E>,
  off: readonly RuleId[] = [],
): Group<RaftState, RaftMessage, RaftDisk, S, E> {
  return groupOf<ServerState, RaftMessage, RaftDisk, S, E>(
    {
      ...RAFT_GROUP,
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
    },
    application,
  ) as unknown as Group<RaftState, RaftMessage, RaftDisk, S, E>;
}

/** The member with another state of the application, past the log: for an embedder to show why that is wrong. */
export function withStore(member: RaftState, store: object): RaftState {
  const state = member as ServerState;
  return { ...state, machine: { ...state.machine, store } } as RaftState;
}

/** §6.4: a leader sends a round of heartbeats, to learn whether it still leads. Later heartbeats repeat a lost round. */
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

/** A quorum has answered that round. Rounds count anew in each term, so an embedder forgets them when it stops leading. */
export function isConfirmed(member: RaftState, round: number): boolean {
  const state = member as ServerState;
  return state.leading !== null && isAnswered(state, round);
}

/** §6.4: once an entry of its own term is applied, a leader has applied all that was committed before. */
function status({ role, currentTerm, leaderId, lastApplied, leading }: ServerState): GroupStatus {
  return {
    role: role === 'preCandidate' ? 'candidate' : role,
    epoch: currentTerm,
    leader: leaderId,
    applied: lastApplied,
    ready: leading !== null && lastApplied >= leading.termStart,
  };
}
