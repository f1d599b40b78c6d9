/**
 * The node code that a protocol imports when it uses Multi-Paxos as its log. The membership is fixed, the variant is
 * `full`, and the leader has a master lease (PML §5.2).
 */
import type { Application } from '#model/application.ts';
import type { Plain, RuleId } from '#model/protocol.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { groupOf, groupSettings, type Group, type GroupStatus } from '#protocols/shared/kit/node/group.ts';
import { knownLeader, leaseUntil } from './leadership.ts';
import { enqueue } from './requests.ts';
import { bootServer, conclude, stepServer } from './server.ts';
import { MULTI_PAXOS_SETTINGS } from './settings.ts';
import { ServerTurn, type Message, type ServerDurable, type ServerState } from './state.ts';

export { MULTI_PAXOS_CORRECTIONS } from './corrections.ts';
export { leaseUntil } from './leadership.ts';

export type MultiPaxosState = ServerState;
export type MultiPaxosMessage = Exclude<Message, ClientMessage>;
export type MultiPaxosDisk = ServerDurable;

export const MULTI_PAXOS_GROUP = groupSettings(
  MULTI_PAXOS_SETTINGS,
  ['electionTimeout', 'heartbeat', 'leaseDrift', 'snapshotEvery'],
  { lease: true },
);

/** `offered`: the rules of Multi-Paxos that the embedder lets a scenario switch off. */
export function multiPaxosGroup<S extends object, E>(
  application: Application<S, E>,
  offered: readonly RuleId[] = [],
): Group<MultiPaxosState, MultiPaxosMessage, MultiPaxosDisk, S, E> {
  return groupOf<MultiPaxosState, MultiPaxosMessage, MultiPaxosDisk, S, E>(
    {
      ...MULTI_PAXOS_GROUP,
      offered,
      boot: bootServer,
      step(state, input, embedding) {
        if (input.type !== 'propose') return stepServer(state, input, embedding);
        if (state.role !== 'leading') return [state, []];
        const turn = new ServerTurn(state, input.clock, embedding);
        enqueueOwn(turn, input.command, embedding.application.text(input.command));
        return conclude(turn, state);
      },
      status,
      holdsLease: (state, clock) => isReady(state) && clock < (leaseUntil(state) ?? -Infinity),
    },
    application,
  );
}

/**
 * Identical commands must be distinct values, so each gets a sequence number from the next slot and its position in the
 * queue.
 */
function enqueueOwn(turn: ServerTurn, command: Plain, text: string): void {
  const { env, ballot, nextSlot, queue } = turn.state;
  const seq = nextSlot + queue.length;
  enqueue(turn, { kind: 'command', command, client: env.self, session: null, seq, origin: { ballot, text } });
}

const ROLES = { follower: 'follower', preparing: 'candidate', leading: 'leader' } as const;

function status(state: ServerState): GroupStatus {
  const { role, ballot, leader, promised, applied } = state;
  return {
    role: ROLES[role],
    epoch: role === 'follower' ? Math.max(leader, promised) : ballot,
    leader: role === 'preparing' ? null : knownLeader(state),
    applied,
    ready: isReady(state),
  };
}

/**
 * M3: a leader is ready once it has applied all reported slots, which include everything that earlier ballots decided.
 */
function isReady({ role, applied, maxReported }: ServerState): boolean {
  return role === 'leading' && applied >= maxReported;
}
