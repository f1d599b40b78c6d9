/** The node code that a protocol imports to replicate its own application with a primary and replicas. */
import type { Application } from '#model/application.ts';
import type { Env, Millis, Plain } from '#model/protocol.ts';
import type { Group, Ready } from '#protocols/shared/kit/node/group.ts';
import type { OperatorCommand } from './commands.ts';
import { hasLease, liveReplicas, startWrite } from './commit.ts';
import { pinEntry } from './failover.ts';
import { startSwitchover } from './leaving.ts';
import type { ServerMessage } from './messages.ts';
import { operate } from './operator.ts';
import { configOf, majorityOf, policyOf } from './presets.ts';
import {
  bootServer,
  channelOf,
  conclude,
  hasSilentCuts,
  peersOfServer,
  stepServer,
  type ServerStep,
} from './server.ts';
import { CLUSTER_SETTINGS, OPTIONS, PRESET_SETTING } from './settings.ts';
import type { LogPosition, Policy, ServerDurable, ServerState, WriteConcern } from './state.ts';
import { ServerTurn, type Host } from './turn.ts';

export { PRIMARY_BACKUP_CORRECTIONS } from './corrections.ts';
export { LEAST_FAILOVER_MS } from './replica.ts';

export type { LogPosition, ServerState as PrimaryMember };

type PrimaryReady<E> = Ready<ServerState, ServerMessage, ServerDurable, E>;

export interface PrimaryGroup<S, E> extends Group<ServerState, ServerMessage, ServerDurable, S, E> {
  /** Runs an operator's command, such as `{ op: 'promote' }`, on this member. */
  operate(group: ServerState, command: OperatorCommand, clock: Millis): PrimaryReady<E>;
  /**
   * Makes the monitor promote only members that have this entry, which its primary must have synced. Returns null if a
   * later epoch has begun, because the entry may then be lost already.
   */
  pin(monitor: ServerState, position: LogPosition, clock: Millis): PrimaryReady<E> | null;
}

/** These settings concern the standalone protocol's clients and its operator. */
const STANDALONE_ONLY: readonly string[] = [
  'wtimeout',
  'readConcern',
  'statement_timeout',
  'replica-serve-stale-data',
  'read_only',
  'strictRejoin',
];

const overridden = (env: Env, overrides?: Env['config']): Env =>
  overrides === undefined ? env : { ...env, config: { ...env.config, ...overrides } };

/** Waits until a majority has synced the write, or all the replicas that respond if there are too few of them. */
function majorityConcern({ peers, policy: { members } }: ServerState): WriteConcern {
  const connected = Object.values(peers).filter((peer) => peer.connected).length;
  const replicas = Math.min(majorityOf(members) - 1, connected);
  return { fsync: true, replicas, level: 'synced', among: members, pick: 'any', isBestEffort: true, timeout: null };
}

/**
 * The first of `env.servers` starts as the primary. With `failover=monitor`, the last is the monitor and has no data.
 * `fixed` overrides what the preset's product would do. With asynchronous replication, the commands that
 * `isSynchronous` selects still wait for replicas, like a transaction that sets its own `synchronous_commit`.
 */
export function primaryGroup<S extends object, E>(
  given: Application<S, E>,
  fixed: Partial<Pick<Policy, 'copiesAutomatically' | 'switchoverTimeout'>> = {},
  isSynchronous: (command: Plain) => boolean = () => false,
): PrimaryGroup<S, E> {
  // The embedder acknowledges a command when it is applied, so the primary applies it only after the wait.
  const groupPolicy: Host['policy'] = ({ servers, config }) => ({
    // The stricter repairs need an operator, and errant writes need the key-value store.
    ...policyOf({ servers, config: { ...config, strictRejoin: false } }),
    ...fixed,
    hidesWaiting: true,
  });
  const application = { ...given, text: given.text ?? JSON.stringify } as unknown as Host['application'];
  const run = (act: (host: Host) => ServerStep): PrimaryReady<E> => {
    const changes = { applied: [] };
    const [group, effects] = act({ application, conflict: () => true, policy: groupPolicy, changes });
    return { group, effects, ...changes } as PrimaryReady<E>;
  };
  const inTurn = (group: ServerState, clock: Millis, act: (turn: ServerTurn) => void) =>
    run((host) => {
      const turn = new ServerTurn(group, clock, host);
      act(turn);
      return conclude(turn, group);
    });
  return {
    settings: [PRESET_SETTING, ...CLUSTER_SETTINGS, ...OPTIONS].filter(({ key }) => !STANDALONE_ONLY.includes(key)),
    mayRollBack: true,
    boot: (env, disk, clock, overrides) => run((host) => bootServer(overridden(env, overrides), disk, clock, host)),
    withSettings(group, overrides) {
      const env = overridden(group.env, overrides);
      return { ...group, env, policy: groupPolicy({ servers: env.servers, config: configOf({ ...group, env }) }) };
    },
    transfer: {
      start(group, target, clock) {
        const isReachable = Object.entries(group.peers).some(([id, peer]) => peer.connected && (target ?? id) === id);
        return isReachable ? inTurn(group, clock, (turn) => startSwitchover(turn, target)) : null;
      },
      isPending: ({ leaving }) => leaving?.kind === 'switchover',
    },
    step(group, input) {
      if (input.type !== 'propose') return run((host) => stepServer(group, input, host));
      return inTurn(group, input.clock, (turn) => {
        const { concern: usual, minReplicas } = group.policy;
        const concern = usual.replicas === 0 && isSynchronous(input.command) ? majorityConcern(group) : usual;
        if (group.role === 'primary' && hasLease(turn) && (minReplicas === 0 || liveReplicas(turn) >= minReplicas))
          startWrite(turn, input.command, null, 0, concern);
      });
    },
    operate: (group, command, clock) => inTurn(group, clock, (turn) => operate(turn, command, command.op)),
    pin: (monitor, position, clock) =>
      position.epoch < monitor.epoch ? null : inTurn(monitor, clock, (turn) => pinEntry(turn, position)),
    status: ({ role, campaign, epoch, primary, applied }) => ({
      role: role === 'primary' ? 'leader' : role === 'replica' && campaign !== null ? 'candidate' : 'follower',
      epoch,
      leader: primary,
      applied,
      ready: role === 'primary',
    }),
    machine: ({ store }) => store as never,
    connections: { channel: channelOf, peers: peersOfServer, silentCuts: hasSilentCuts },
  };
}
