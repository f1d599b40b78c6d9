/**
 * The one definition of a client's wait: it lasts from a request to that client's next acknowledged write. A failure
 * ends it only if the client stops asking. For a write that simply succeeds, the wait is the write time.
 */
import { hasWorkload } from '#model/clients.ts';
import type { Effect, Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Spec } from '#model/spec.ts';
import type { Moment } from '#model/world.ts';

export interface Wait {
  readonly client: NodeId;
  /** The request with which it began. */
  readonly op: OpId;
  readonly from: Millis;
  readonly to: Millis;
  /** How it ended. It is `read` if the client wanted only a read, and got that after a retry. */
  readonly end: 'written' | 'read' | 'gave-up' | 'ongoing';
  /** Whether a request timed out or failed on the way. */
  readonly hasRetried: boolean;
  /** The server that sent the last response. */
  readonly server: NodeId | null;
}

type EffectOf<Type> = Extract<Effect<unknown, unknown>, { type: Type }>;
type OpenWait = { -readonly [Field in keyof Wait]: Wait[Field] };

interface ClientWaits {
  readonly pending: Map<OpId, { readonly wait: OpenWait; readonly isRead: boolean }>;
  /** The wait that the client's next request continues. */
  carried: OpenWait | null;
}

/** Collects the waits of a run from its moments. */
export class WaitCollector {
  private readonly spec: Spec | null;
  private readonly all = new Set<OpenWait>();
  private readonly clients = new Map<NodeId, ClientWaits>();

  constructor(spec: Spec | null) {
    this.spec = spec;
  }

  add(moment: Moment): void {
    const { node, choice, effects, world } = moment;
    if (node === null) return;
    const known = this.clients.get(node);
    if (known !== undefined && choice?.type === 'fire' && choice.timer !== 'workload') {
      const [oldest] = known.pending.values();
      if (oldest !== undefined) oldest.wait.hasRetried = true;
    }
    for (const effect of effects) {
      if (effect.type === 'invoke') this.begin(node, effect, world.now);
      else if (effect.type === 'reply') this.answer(moment, effect);
    }
    if (known === undefined) return;
    if (known.carried !== null && !hasWorkload(world, node)) this.carry(known, null, world.now);
    if (world.nodes[node]!.status !== 'down') return;
    for (const { wait } of known.pending.values()) Object.assign(wait, { to: world.now, end: 'gave-up' });
    known.pending.clear();
  }

  /** The waits in the order in which they began. Those that have not ended last until `now`. */
  until(now: Millis): readonly Wait[] {
    return Array.from(this.all, (wait) => ({ ...wait, to: wait.end === 'ongoing' ? now : wait.to }));
  }

  private begin(client: NodeId, { op, command }: EffectOf<'invoke'>, now: Millis): void {
    // An administrator's command uses no key.
    if (this.spec?.touches?.(command).length === 0) return;
    const own: ClientWaits = this.clients.get(client) ?? { pending: new Map(), carried: null };
    this.clients.set(client, own);
    const wait = own.carried ?? { client, op, from: now, to: now, end: 'ongoing', hasRetried: false, server: null };
    own.carried = null;
    own.pending.set(op, { wait, isRead: this.spec?.reads?.(command) === true });
    this.all.add(wait);
  }

  private answer({ node, packet, world }: Moment, { op, outcome }: EffectOf<'reply'>): void {
    const own = this.clients.get(node!);
    const { wait, isRead } = own?.pending.get(op) ?? {};
    if (own === undefined || wait === undefined) return;
    own.pending.delete(op);
    wait.to = world.now;
    wait.server = packet?.from ?? null;
    wait.hasRetried ||= outcome !== 'ok';
    if (outcome === 'ok' && !isRead) wait.end = 'written';
    else if (!wait.hasRetried) this.all.delete(wait);
    else if (hasWorkload(world, node!)) this.carry(own, wait, world.now);
    else wait.end = outcome === 'ok' ? 'read' : 'gave-up';
  }

  /** Ends the wait that was carried so far. */
  private carry(own: ClientWaits, wait: OpenWait | null, now: Millis): void {
    if (own.carried !== null) Object.assign(own.carried, { to: now, end: 'gave-up' });
    own.carried = wait;
  }
}

export function lengthOf({ from, to }: { readonly from: Millis; readonly to: Millis }): Millis {
  return to - from;
}

/** The waits of a run whose moments so far are these, as of `now`. */
export function waitsIn(spec: Spec | null, moments: Iterable<Moment>, now: Millis): readonly Wait[] {
  const collector = new WaitCollector(spec);
  for (const moment of moments) collector.add(moment);
  return collector.until(now);
}
