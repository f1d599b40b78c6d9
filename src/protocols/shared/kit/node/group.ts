/**
 * A common interface for embedding Raft, Multi-Paxos or ZAB in another protocol's server. The embedding protocol (the
 * embedder) stores the group's state in its own, passes it messages and timers, and performs its effects in order. `G`
 * is one member's state, `M` the messages, `D` the disk, and `S` and `E` the application's state and events.
 */
import type { KeyTable } from '#base/key-table.ts';
import type { Application } from '#model/application.ts';
import type { Connections, Effect, Env, Input, Millis, NodeId, Plain, RuleId, Setting, Step } from '#model/protocol.ts';
import type { Machine } from '#protocols/shared/client/node/machine.ts';
import { isClientAnswer, type ClientMessage } from '#protocols/shared/client/node/wire.ts';

/** A command that this server has applied. All fields are the same on all servers. */
export interface Applied<E> {
  /** Increases, but has gaps where the log has internal entries. In ZAB it is the zxid. */
  readonly index: number;
  /** The epoch of the leader at which the command was proposed. */
  readonly epoch: number;
  readonly command: Plain;
  readonly result: Plain;
  readonly events: readonly E[];
}

export interface Ready<G, M, D, E> {
  readonly group: G;
  readonly effects: readonly Effect<M, D>[];
  /**
   * The newly applied commands, in order. After a restart, all commands since the last snapshot are reported again.
   * Commands that an installed snapshot covers are never reported.
   */
  readonly applied: readonly Applied<E>[];
  /** See `Group.mayRollBack`. The commands after this index were undone, before those in `applied` were applied. */
  readonly rolledBackTo?: number;
}

export type GroupInput<M> = Input<M> | { readonly type: 'propose'; readonly clock: Millis; readonly command: Plain };

export interface GroupStatus {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly epoch: number;
  readonly leader: NodeId | null;
  /** The index that the machine has reached; it jumps when a snapshot is installed. */
  readonly applied: number;
  /**
   * True if the server is the leader and has applied everything that earlier leaders committed. A ZAB follower is ready
   * once it is synchronised and may serve clients.
   */
  readonly ready: boolean;
}

export interface Group<G, M, D, S, E> {
  /** The settings that the group reads from `env.config`. A missing setting has its default value. */
  readonly settings: readonly Setting[];
  /**
   * `env.servers` are the members. The application is given this `env`. `overrides` replace any settings of the log,
   * including those that are not in `settings`.
   */
  boot(env: Env, disk: D | null, clock: Millis, overrides?: Env['config']): Ready<G, M, D, E>;
  /** Changes settings of a running member until it restarts. */
  withSettings(group: G, overrides: Env['config']): G;
  /**
   * A proposal is applied at most once. It is dropped if the server is not the leader (in ZAB, not ready), and may be
   * lost when the leader changes.
   */
  step(group: G, input: GroupInput<M>): Ready<G, M, D, E>;
  status(group: G): GroupStatus;
  /** Returns the application state on this server. */
  machine(group: G): S;
  /**
   * Multi-Paxos, and Raft if `reads` is `lease`. True if the server is ready and its lease is valid on its own clock, so
   * it may serve reads locally.
   */
  readonly holdsLease?: (group: G, clock: Millis) => boolean;
  /**
   * Primary-backup only. A member may undo commands that it has applied, or lose them in a crash. A command counts as
   * acknowledged only if the leader of its epoch applies it while it is still the leader, and the settings decide whether
   * it then survives a failover.
   */
  readonly mayRollBack?: true;
  /** Raft and primary-backup only. The embedder must not propose anything while a transfer is pending. */
  readonly transfer?: {
    /** Call this only on the leader. Without a target, it picks a follower. Returns null if it is in touch with none that fits. */
    start(group: G, target: NodeId | null, clock: Millis): Ready<G, M, D, E> | null;
    isPending(group: G): boolean;
  };
  /** Present if the messages are sent over connections, as in ZAB. */
  readonly connections?: Connections<G, M>;
}

/**
 * The log implementation that `groupOf` wraps. Its machine holds the application's state instead of the key-value
 * store.
 */
interface Log<G, M, D> extends Omit<Group<G, M, D, never, never>, 'boot' | 'step' | 'machine' | 'withSettings'> {
  /**
   * The values of all the protocol's settings in a group. The embedder can override only those listed in `settings`.
   */
  readonly config: Env['config'];
  /** The log's rules that are off. The rules in `env.off` belong to the embedder, even if their names match. */
  readonly off?: readonly RuleId[];
  /** Rules of the log that the embedder also offers under the same name. These are taken from `env.off`. */
  readonly offered?: readonly RuleId[];
  readonly boot: (env: Env, disk: D | null, clock: Millis, embedding: Embedding) => Step<G, M | ClientMessage, D>;
  readonly step: (group: G, input: LogInput<M>, embedding: Embedding) => Step<G, M | ClientMessage, D>;
}

/** A group does not receive user requests. */
type LogInput<M> = Exclude<GroupInput<M>, { readonly type: 'request' }>;

/** Extra context for a server's turn in a group: the application, and the commands that the turn has applied. */
export interface Embedding {
  readonly application: Required<Application<KeyTable<string>, unknown>>;
  readonly applied: Applied<unknown>[];
}

/** The log has its own settings, while the application sees the embedder's. */
type LogEnv = Env & { readonly embedder: Env };

export function groupOf<
  G extends { readonly env: Env; readonly machine: Machine },
  M extends { readonly type: string },
  D,
  S extends object,
  E,
>(
  { config, off = [], offered = [], boot, step, ...log }: Log<G, M, D>,
  given: Application<S, E>,
): Group<G, M, D, S, E> {
  // The log never inspects the application's state, so its type is erased here and restored in `machine`.
  const application: Embedding['application'] = {
    initial: (env) => given.initial((env as LogEnv).embedder) as never,
    apply: (state, command, index, env) =>
      given.apply(state as never, command, index, (env as LogEnv).embedder) as never,
    text: given.text ?? JSON.stringify,
  };
  const ready = ([group, effects]: Step<G, M | ClientMessage, D>, { applied }: Embedding): Ready<G, M, D, E> => ({
    group,
    effects: (effects.some(answersClient) ? effects.filter((one) => !answersClient(one)) : effects) as Effect<M, D>[],
    applied: applied as Applied<E>[],
  });
  return {
    ...log,
    boot(env, disk, clock, overrides) {
      const chosen = log.settings.map(({ key, value }) => [key, env.config[key] ?? value]);
      const own: LogEnv = {
        ...env,
        clients: [],
        off: [...off, ...offered.filter((rule) => env.off.includes(rule))],
        config: { ...config, ...Object.fromEntries(chosen), ...overrides },
        embedder: env,
      };
      const embedding = { application, applied: [] };
      return ready(boot(own, disk, clock, embedding), embedding);
    },
    step(group, input) {
      const embedding = { application, applied: [] };
      return ready(input.type === 'request' ? [group, []] : step(group, input, embedding), embedding);
    },
    withSettings: (group, overrides) => ({
      ...group,
      env: { ...group.env, config: { ...group.env.config, ...overrides } },
    }),
    machine: ({ machine }) => machine.store as never,
  };
}

/** True for a reply to a client. The embedder replies to its own clients, using `applied`. */
function answersClient(effect: Effect<{ readonly type: string }, unknown>): boolean {
  return effect.type === 'send' && isClientAnswer(effect.message);
}

/**
 * Builds the settings of a `Log`. The user can change those in `offered`; the others keep their default or the value in
 * `fixed`.
 */
export function groupSettings<const L extends readonly Setting[]>(
  all: L,
  offered: readonly L[number]['key'][],
  fixed: { readonly [key in L[number]['key']]?: Plain } = {},
) {
  return {
    settings: all.filter(({ key }) => offered.includes(key)),
    config: { ...Object.fromEntries(all.map(({ key, value }) => [key, value])), ...fixed } as Env['config'],
  };
}
