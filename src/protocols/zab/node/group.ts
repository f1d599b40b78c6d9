/**
 * ZAB as the replicated log of another protocol, whose servers import only this module. Only the leader runs the
 * application, on the state after all its proposals. It logs each command's outcome: the top-level state fields that
 * changed, the result and the events. Snapshots are not fuzzy, because the embedding protocol may read the state
 * machine at any time.
 */
import { toObject } from '#base/key-table.ts';
import type { Application } from '#model/application.ts';
import type { Env, Plain } from '#model/protocol.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import {
  groupOf,
  groupSettings,
  type Embedding,
  type Group,
  type GroupStatus,
} from '#protocols/shared/kit/node/group.ts';
import { nextZxid, propose } from './broadcast.ts';
import { lacks } from './corrections.ts';
import { voteChannel } from './election.ts';
import { MAX_COMMITS, MAX_OUTSTANDING_IN_GROUP } from './limits.ts';
import { ServerTurn } from './server-turn.ts';
import { bootServer, conclude, peersOf, stepServer } from './server.ts';
import { ZAB_SETTINGS } from './settings.ts';
import type { Message, ServerDurable, ServerState } from './state.ts';

export { ZAB_CORRECTIONS } from './corrections.ts';

export type ZabState = ServerState;
export type ZabMessage = Exclude<Message, ClientMessage>;
export type ZabDisk = ServerDurable;

export const ZAB_GROUP = groupSettings(
  ZAB_SETTINGS,
  [
    'tickTime',
    'initLimit',
    'syncLimit',
    'cuts',
    'finalizeWait',
    'committedLogLimit',
    'snapshotEvery',
    'diskLatency',
    'strictFsync',
  ],
  { fuzzySnapshots: false },
);

/** The most proposals that may be uncommitted. The embedding protocol must hold back or refuse further requests. */
export function outstandingLimit(env: Env): number {
  return lacks(env, 'bounded-proposals') ? Infinity : MAX_OUTSTANDING_IN_GROUP;
}

/** The most proposals that the embedding protocol may make in one step. */
export function proposalsPerStep(env: Env): number {
  return lacks(env, 'bounded-proposals') ? Infinity : MAX_COMMITS;
}

/** `fixed` overrides settings that the group does not offer. */
export function zabGroup<S extends object, E>(
  application: Application<S, E>,
  fixed: { readonly counterLimit?: number } = {},
): Group<ZabState, ZabMessage, ZabDisk, S, E> {
  return groupOf<ZabState, ZabMessage, ZabDisk, S, E>(
    {
      ...ZAB_GROUP,
      config: { ...ZAB_GROUP.config, ...fixed },
      boot: bootServer,
      step(state, input, embedding) {
        if (input.type !== 'propose') return stepServer(state, input, embedding);
        if (state.leading === null || state.phase !== 'BROADCAST') return [state, []];
        const turn = new ServerTurn(state, input.clock, embedding);
        prepare(turn, input.command, embedding);
        return conclude(turn);
      },
      status,
      connections: {
        peers: peersOf,
        channel: ({ type }, { env }) => (type === 'Notification' ? voteChannel(env) : 'connection'),
        silentCuts: ({ cuts = 'silence' }) => cuts === 'silence',
      },
    },
    application,
  );
}

/** PrepRequestProcessor: turns the command into an idempotent transaction. */
function prepare(turn: ServerTurn, command: Plain, { application }: Embedding): void {
  const { env, leading } = turn.state;
  const zxid = nextZxid(turn);
  if (zxid === null) return;
  const { store } = leading!.prepared;
  const { state, result, events } = application.apply(store, command, zxid, env);
  const [before, after] = [toObject(store), toObject(state)];
  const fields = Object.fromEntries(Object.entries(after).filter(([key, value]) => value !== before[key]));
  const removed = Object.keys(before).filter((key) => !Object.hasOwn(after, key));
  const request = { client: null, session: null, seq: 0, command, result };
  propose(turn, { zxid, kind: 'change', fields, removed, events, text: application.text(command), ...request });
}

/** A server counts as the leader once a quorum has accepted its epoch. */
function status({ env, role, phase, currentEpoch, following, lastCommitted }: ServerState): GroupStatus {
  const leads = role === 'LEADING' && phase !== 'DISCOVERY';
  return {
    role: leads ? 'leader' : role === 'LEADING' || role === 'LOOKING' ? 'candidate' : 'follower',
    epoch: currentEpoch,
    leader: leads ? env.self : (following?.leader ?? null),
    applied: lastCommitted,
    ready: phase === 'BROADCAST',
  };
}
