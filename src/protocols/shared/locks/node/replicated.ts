/**
 * A lock server on a replicated log, in two halves. The application is the same on all servers and has no clock. The
 * server's local state (deadlines, connections, watches) is lost in a crash, and can change the application only by
 * proposing a command.
 */
import type { Effect, Env, Input, Millis, NodeId, Plain, Step } from '#model/protocol.ts';
import type { Applied, Group, GroupInput, GroupStatus, Ready } from '#protocols/shared/kit/node/group.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { isLockChange, type LockClaims } from './claims.ts';
import { partsOfTimer } from './client.ts';
import type { Notes } from './client-turn.ts';
import { lockServers } from './cluster.ts';
import type { OperatorCommand } from './commands.ts';
import type { LockServer, ServerInput } from './service.ts';

type Typed = { readonly type: string };

/** `log` is opaque, and `local` is this server's local state. */
export interface ReplicaState<L> {
  readonly kind: 'server';
  readonly env: Env;
  readonly log: unknown;
  readonly local: L;
}

export interface ReplicaDisk {
  readonly kind: 'server';
  readonly log: unknown;
}

export interface LogMessage {
  readonly type: 'Log';
  readonly message: unknown;
}

/** `S` is the application's state and `E` its events. Events that are a `LockChange` reach the observer. */
export type Log<S, E> = Group<unknown, unknown, unknown, S, E>;

/** `L` is the server's local state. `M`, `N` and `T` are the service's messages, note parameters and timers. */
export class ReplicaTurn<S, L, M, N extends Notes<N>, T extends string> extends NamedTurn<
  ReplicaState<L>,
  M | LogMessage,
  ReplicaDisk,
  N,
  T,
  LockClaims
> {
  /** Proposals are passed to the log after the handler that made them returns. */
  readonly proposals: Plain[] = [];
  private readonly log: Log<S, unknown>;

  constructor(log: Log<S, unknown>, state: ReplicaState<L>, clock: Millis) {
    super(state, clock);
    this.log = log;
  }

  get env(): Env {
    return this.state.env;
  }

  get status(): GroupStatus {
    return this.log.status(this.state.log);
  }

  /** The state after all entries of this step, which may be ahead of the entry passed to `applied`. */
  get machine(): S {
    return this.log.machine(this.state.log);
  }

  get local(): L {
    return this.state.local;
  }

  update(change: Partial<L>): void {
    this.state.local = { ...this.state.local, ...change };
  }

  /** Takes over the result of a log step that applies no entries and does not change the status. */
  adopt({ group, effects }: Omit<Ready<unknown, unknown, unknown, never>, 'applied'>): void {
    this.state.log = group;
    for (const effect of effects) forward(this as unknown as AnyTurn, effect);
  }

  /** The proposal is dropped unless this server is the leader. */
  propose(command: Plain): void {
    this.proposals.push(command);
  }
}

/** The handlers for a server's local half. `R` is its turn. */
export interface ReplicaRules<L, M, E, R> {
  /** The kinds of timers that it handles. All others belong to the log. */
  readonly timers: readonly string[];
  initial(env: Env): L;
  message(turn: R, from: NodeId, message: M): void;
  timer(turn: R, kind: string, about: string): void;
  operator(turn: R, command: OperatorCommand): void;
  /** Called on every server for each applied entry. */
  applied(turn: R, entry: Applied<E>): void;
  /** Called when the role, epoch, leader or readiness has changed, after the entries of the same step. */
  changed(turn: R, before: GroupStatus): void;
  /** Called when a connection breaks. The log is notified too. */
  disconnected?(turn: R, peer: NodeId): void;
  /**
   * Called after the log has handled a message, so that the server can add to the log's response as a real server
   * would.
   */
  overheard?(turn: R, from: NodeId, message: unknown): void;
  /** Called before and after the log handles one of its timers. */
  aroundLogTimer?(turn: R): void;
}

type AnyTurn = ReplicaTurn<unknown, unknown, Typed, never, string>;
type AnyRules = ReplicaRules<unknown, Typed, Typed, AnyTurn>;
type AnyLog = Log<unknown, Typed>;

export function replicatedServer<S, E extends Typed, L, M extends Typed>(
  log: Log<S, E>,
  rules: ReplicaRules<L, M, E, never>,
): LockServer<ReplicaState<L>, M | LogMessage, ReplicaDisk> {
  return new Replica(log, rules as unknown as AnyRules) as LockServer<ReplicaState<L>, M | LogMessage, ReplicaDisk>;
}

type Result = Step<ReplicaState<unknown>, Typed | LogMessage, ReplicaDisk>;

const NOT_STARTED: GroupStatus = { role: 'follower', epoch: 0, leader: null, applied: 0, ready: false };

class Replica implements LockServer<ReplicaState<unknown>, Typed | LogMessage, ReplicaDisk> {
  private readonly log: AnyLog;
  private readonly rules: AnyRules;

  constructor(log: AnyLog, rules: AnyRules) {
    this.log = log;
    this.rules = rules;
  }

  boot(env: Env, disk: ReplicaDisk | null, clock: Millis): Result {
    const { log, rules } = this;
    const ready = log.boot({ ...env, servers: lockServers(env), clients: [] }, disk?.log ?? null, clock);
    const state = { kind: 'server', env, log: ready.group, local: rules.initial(env) } as const;
    const turn: AnyTurn = new ReplicaTurn(log, state, clock);
    this.take(turn, ready, NOT_STARTED);
    return this.finish(turn);
  }

  step(state: ReplicaState<unknown>, input: ServerInput<Typed | LogMessage>): Result {
    const { rules } = this;
    const turn: AnyTurn = new ReplicaTurn(this.log, state, input.clock);
    if (input.type === 'operator') rules.operator(turn, input.command);
    else if (input.type === 'disconnected') {
      if (this.log.connections !== undefined && state.env.servers.includes(input.peer)) this.stepLog(turn, input);
      rules.disconnected?.(turn, input.peer);
    } else if (input.type === 'timer') {
      const [kind, about] = partsOfTimer(input.timer);
      if (rules.timers.includes(kind)) rules.timer(turn, kind, about);
      else {
        rules.aroundLogTimer?.(turn);
        this.stepLog(turn, input);
        rules.aroundLogTimer?.(turn);
      }
    } else if (isLogMessage(input.message)) {
      this.stepLog(turn, withMessage(input, input.message.message));
      rules.overheard?.(turn, input.from, input.message.message);
    } else rules.message(turn, input.from, input.message);
    return this.finish(turn);
  }

  leads(state: ReplicaState<unknown>): number | null {
    const { role, epoch } = this.log.status(state.log);
    return role === 'leader' ? epoch : null;
  }

  /** A proposal may be applied immediately and cause further proposals. */
  private finish(turn: AnyTurn): Result {
    for (const command of turn.proposals) this.stepLog(turn, { type: 'propose', clock: turn.clock, command });
    return turn.end();
  }

  private stepLog(turn: AnyTurn, input: GroupInput<unknown>): void {
    this.take(turn, this.log.step(turn.state.log, input), turn.status);
  }

  private take(turn: AnyTurn, ready: Ready<unknown, unknown, unknown, Typed>, before: GroupStatus): void {
    turn.state.log = ready.group;
    for (const effect of ready.effects) forward(turn, effect);
    for (const entry of ready.applied) {
      const changes = entry.events.filter((event) => isLockChange(event));
      if (changes.length > 0) turn.claim('locks', { index: entry.index, changes });
      this.rules.applied(turn, entry);
    }
    const { role, epoch, leader, ready: serves } = turn.status;
    if (role !== before.role || epoch !== before.epoch || leader !== before.leader || serves !== before.ready)
      this.rules.changed(turn, before);
  }
}

export function isLogMessage(message: Typed): message is LogMessage {
  return message.type === 'Log';
}

function withMessage({ from, clock }: { from: NodeId; clock: Millis }, message: unknown): Input<unknown> {
  return { type: 'message', from, message, clock };
}

function forward(turn: AnyTurn, effect: Effect<unknown, unknown>): void {
  switch (effect.type) {
    case 'persist':
    case 'write':
      return turn[effect.type]({ kind: 'server', log: effect.durable });
    case 'send':
      return turn.send(effect.to, { type: 'Log', message: effect.message });
    case 'setTimer':
      return turn.setTimer(effect.timer, ...effect.after);
    case 'cancelTimer':
      return turn.cancelTimer(effect.timer);
    case 'fact':
      return turn.fact(effect.fact);
    case 'note':
      return turn.note(effect.note as never, effect.with as never);
    case 'exit':
      return turn.exit();
    case 'invoke':
    case 'reply': // A log has no clients of its own.
  }
}
