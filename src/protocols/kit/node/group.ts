/**
 * A replicated log inside another protocol's server: Raft, Multi-Paxos and ZAB behind one interface. The embedder keeps the
 * group's state in its own, gives it its messages and timers, and carries out its effects in their order.
 * `G`: the state of one member; `M`: messages; `D`: the disk; `S`, `E`: the state and the events of the application.
 */
import type { Application } from '#model/application.ts';
import type { Connections, Effect, Env, Input, Millis, NodeId, Plain, RuleId, Setting, Step } from '#model/protocol.ts';
import type { Store } from '#protocols/client/node/key-value.ts';
import type { Machine } from '#protocols/client/node/machine.ts';
import { isClientAnswer, type ClientMessage } from '#protocols/client/node/wire.ts';

/** A command that this server has applied. All fields are the same on all servers. */
export interface Applied<E> {
  /** Rises, with gaps: a log has entries of its own. In ZAB it is the zxid. */
  readonly index: number;
  /** That of the leader at which it was proposed. */
  readonly epoch: number;
  readonly command: Plain;
  readonly result: Plain;
  readonly events: readonly E[];
}

export interface Ready<G, M, D, E> {
  readonly group: G;
  readonly effects: readonly Effect<M, D>[];
  /** In order. After a restart all since the last snapshot come again; those that a snapshot replaces never come. */
  readonly applied: readonly Applied<E>[];
}

export type GroupInput<M> = Input<M> | { readonly type: 'propose'; readonly clock: Millis; readonly command: Plain };

export interface GroupStatus {
  readonly role: 'follower' | 'candidate' | 'leader';
  readonly epoch: number;
  readonly leader: NodeId | null;
  /** The index that the machine has reached; it jumps when a snapshot is installed. */
  readonly applied: number;
  /**
   * It leads and has applied everything that earlier leaders committed (for a ZAB follower: it is synchronised and may
   * serve clients).
   */
  readonly ready: boolean;
}

export interface Group<G, M, D, S, E> {
  /** Those that it reads from `env.config`; one that is missing there has its default. */
  readonly settings: readonly Setting[];
  /** `env.servers` are the members. The application is given this `env`. */
  boot(env: Env, disk: D | null, clock: Millis): Ready<G, M, D, E>;
  /**
   * A proposal is applied once or never. It is dropped at a server that does not lead (in ZAB: is not ready), and may be
   * lost when the leader changes.
   */
  step(group: G, input: GroupInput<M>): Ready<G, M, D, E>;
  status(group: G): GroupStatus;
  /** What this server has applied. */
  machine(group: G): S;
  /** Multi-Paxos: it is ready, and by its own clock no other server can lead yet, so it may answer reads alone. */
  readonly holdsLease?: (group: G, clock: Millis) => boolean;
  /** ZAB: its messages need connections. */
  readonly connections?: Connections<G, M>;
}

/** A log as `groupOf` needs it. Its machine keeps the application's state in the place of the key-value store. */
interface Log<G, M, D> extends Omit<Group<G, M, D, never, never>, 'boot' | 'step' | 'machine'> {
  /** All settings of the protocol, with the values that hold in a group unless they are among `settings`. */
  readonly config: Env['config'];
  /** The log's rules that are off. Those in `env.off` are the embedder's, whatever they are called. */
  readonly off?: readonly RuleId[];
  /** The exception: rules of the log that the embedder offers under the same name. */
  readonly offered?: readonly RuleId[];
  readonly boot: (env: Env, disk: D | null, clock: Millis, embedding: Embedding) => Step<G, M | ClientMessage, D>;
  readonly step: (group: G, input: LogInput<M>, embedding: Embedding) => Step<G, M | ClientMessage, D>;
}

/** People do not speak to a group. */
type LogInput<M> = Exclude<GroupInput<M>, { readonly type: 'request' }>;

/** What a server's turn has while it runs in a group: the application, and the list of what this turn applied. */
export interface Embedding {
  readonly application: Required<Application<Store, unknown>>;
  readonly applied: Applied<unknown>[];
}

/** The log has settings of its own; the application sees those of the embedder. */
type LogEnv = Env & { readonly embedder: Env };

export function groupOf<
  G extends { readonly machine: Machine },
  M extends { readonly type: string },
  D,
  S extends object,
  E,
>(
  { config, off = [], offered = [], boot, step, ...log }: Log<G, M, D>,
  given: Application<S, E>,
): Group<G, M, D, S, E> {
  // A log never looks into the state of a group's machine, so its type is forgotten here and restored in `machine`.
  const application: Embedding['application'] = {
    initial: (env) => given.initial((env as LogEnv).embedder) as Store,
    apply: (state, command, index, env) => given.apply(state as S, command, index, (env as LogEnv).embedder) as never,
    text: given.text ?? JSON.stringify,
  };
  const ready = ([group, effects]: Step<G, M | ClientMessage, D>, { applied }: Embedding): Ready<G, M, D, E> => ({
    group,
    effects: (effects.some(answersClient) ? effects.filter((one) => !answersClient(one)) : effects) as Effect<M, D>[],
    applied: applied as Applied<E>[],
  });
  return {
    ...log,
    boot(env, disk, clock) {
      const chosen = log.settings.map(({ key, value }) => [key, env.config[key] ?? value]);
      const own: LogEnv = {
        ...env,
        clients: [],
        off: [...off, ...offered.filter((rule) => env.off.includes(rule))],
        config: { ...config, ...Object.fromEntries(chosen) },
        embedder: env,
      };
      const embedding = { application, applied: [] };
      return ready(boot(own, disk, clock, embedding), embedding);
    },
    step(group, input) {
      const embedding = { application, applied: [] };
      return ready(input.type === 'request' ? [group, []] : step(group, input, embedding), embedding);
    },
    machine: ({ machine }) => machine.store as S,
  };
}

/** The embedder has its own clients, and answers them from `applied`. */
function answersClient(effect: Effect<{ readonly type: string }, unknown>): boolean {
  return effect.type === 'send' && isClientAnswer(effect.message);
}

/** The part of `Log` about settings: `offered` may be chosen, all others of the protocol keep their default or are `fixed`. */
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
