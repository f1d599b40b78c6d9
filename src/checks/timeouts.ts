/** Finds the operations that a timeout has ended without success, and the settings of those timeouts. */
import { completeSettings } from '#kernel/initial-world.ts';
import { kindOfTimer, type Expiry, type Millis, type NodeId, type OpId, type Protocol } from '#model/protocol.ts';
import type { Params } from '#model/protocol.ts';
import { serversIn } from '#model/servers.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, World } from '#model/world.ts';

export interface TimeLimit {
  readonly key: string;
  readonly value: Millis;
}

export interface Timeout {
  readonly op: OpId;
  readonly client: NodeId;
  /** The event that ended the operation. */
  readonly seq: number;
  /** The limit that expired at a server, if any, and then those of the client. */
  readonly limits: readonly TimeLimit[];
}

interface Watched {
  readonly limit: TimeLimit;
  readonly expiry: Expiry;
}

interface Pending {
  readonly client: NodeId;
  /** Only the first one counts, because it has decided the operation's fate. */
  expired?: TimeLimit;
  /** The `after` steps that have happened. */
  readonly earlier: Set<Expiry>;
}

export class TimeoutLog {
  readonly timeouts: Timeout[] = [];
  private watched: readonly Watched[];
  private readonly scenario: Scenario;
  private readonly pending = new Map<OpId, Pending>();
  /** The clients' timers that were set to less than their setting, as the deadline is under traffic. */
  private readonly shortened = new Set<string>();
  private was: World | null = null;

  constructor(protocol: Protocol, scenario: Scenario) {
    const values = completeSettings(protocol, scenario.config);
    this.scenario = scenario;
    this.watched = protocol.settings.flatMap(({ key, expiry: all = [] }) =>
      values[key] === 0 ? [] : [all].flat().map((expiry) => ({ expiry, limit: { key, value: Number(values[key]) } })),
    );
  }

  add(moment: Moment): void {
    const { choice, node, effects, world } = moment;
    if (choice?.type === 'request') this.watched = this.watched.filter((one) => !overrides(choice.command, one));
    for (const { expiry } of this.watched) this.rememberEarlier(expiry, moment);
    const expired = this.watched.filter(({ expiry }) => this.hasExpired(expiry, moment));
    this.was = world;
    if (node === null) return;
    const isServer = serversIn(world, this.scenario).includes(node);
    if (isServer) for (const one of expired) this.expireAtServer(one, moment);
    else if (expired.length > 0) this.expireAtClient(expired, moment);
    for (const effect of effects) {
      if (effect.type === 'invoke') this.pending.set(effect.op, { client: node, earlier: new Set() });
      else if (effect.type === 'reply' && effect.outcome === 'ok') this.pending.delete(effect.op);
      else if (effect.type === 'reply') this.end(effect.op, moment, []);
      else if (effect.type === 'setTimer' && !isServer) this.setTimer(node, effect.timer, effect.after[0]);
    }
  }

  /** A timer that the user fires early has not reached its limit. */
  private hasExpired(expiry: Expiry, moment: Moment): boolean {
    if (expiry.error !== undefined)
      return moment.effects.some((effect) => effect.type === 'reply' && effect.result === expiry.error);
    if (expiry.timer === undefined) return notesOf(expiry, moment).length > 0;
    const { choice, node, world } = moment;
    if (choice?.type !== 'fire' || node === null || kindOfTimer(choice.timer) !== expiry.timer) return false;
    const due = this.was?.nodes[node]?.timers[choice.timer]?.due ?? Infinity;
    return due <= world.now && !this.shortened.has(`${node} ${choice.timer}`);
  }

  private setTimer(node: NodeId, timer: string, after: Millis): void {
    const own = this.watched.find(({ expiry }) => expiry.note === undefined && expiry.timer === timer);
    if (own === undefined) return;
    if (after < own.limit.value) this.shortened.add(`${node} ${timer}`);
    else this.shortened.delete(`${node} ${timer}`);
  }

  private rememberEarlier({ after }: Expiry, moment: Moment): void {
    if (after !== undefined && this.hasExpired(after, moment))
      for (const { earlier } of this.pendingIn(after, moment)) earlier.add(after);
  }

  private expireAtServer({ expiry, limit }: Watched, moment: Moment): void {
    for (const pending of this.pendingIn(expiry, moment))
      if (expiry.after === undefined || pending.earlier.has(expiry.after)) pending.expired ??= limit;
  }

  /** The operations that the matching notes of a server's step identify. */
  private pendingIn(expiry: Expiry, moment: Moment): readonly Pending[] {
    return notesOf(expiry, moment).flatMap(({ op, tid = op, client }) => {
      // Each attempt of a transaction may have its own id, such as `c1.2/3`.
      const pending =
        typeof tid === 'string'
          ? this.pending.get(tid.split('/', 1)[0]!)
          : [...this.pending.values()].findLast((one) => one.client === client);
      return pending ?? [];
    });
  }

  /** A load generator has one timer for many requests, which need not be part of the history. */
  private expireAtClient(expired: readonly Watched[], moment: Moment): void {
    const { expiry } = expired[0]!;
    const reply = moment.effects.find((effect) => effect.type === 'reply');
    const replied = reply === undefined || reply.outcome === 'ok' ? [] : [reply.op];
    const ops = expiry.note === undefined ? replied : notesOf(expiry, moment).map(({ id }) => String(id));
    const limits = expired.map(({ limit }) => limit);
    for (const op of ops) this.end(op, moment, limits);
  }

  private end(op: OpId, { node, world }: Moment, own: readonly TimeLimit[]): void {
    const expired = this.pending.get(op)?.expired;
    const limits = expired === undefined ? own : [expired, ...own];
    this.pending.delete(op);
    if (limits.length > 0) this.timeouts.push({ op, client: node!, seq: world.seq, limits });
  }
}

function overrides(command: string, { expiry, limit }: Watched): boolean {
  return expiry.isOverridable === true && command.toLowerCase().includes(limit.key.toLowerCase());
}

/** The parameters of the step's matching notes. */
function notesOf({ note, with: wanted = {} }: Expiry, { effects }: Moment): readonly Params[] {
  return effects.flatMap((effect) =>
    effect.type === 'note' &&
    (note === undefined || effect.note === note) &&
    Object.entries(wanted).every(([name, value]) => effect.with[name] === value)
      ? [effect.with]
      : [],
  );
}
