/**
 * Splits the latency of every successful request into parts, by watching the events. Only the messages that led to the
 * response count. The time before them, in attempts and calls that were lost, redirected or too late, is `retry`.
 */
import { valueAt } from '#base/sorted-map.ts';
import { partsFrom, type HoldUps, type LatencyTracer, type TracedRequests } from '#model/load/latency-parts.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { Millis, NodeId, OpId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, Packet, World } from '#model/world.ts';
import type { LoadRequest, LoadResponse } from '#protocols/shared/load/node/wire.ts';
import { MAX_TRIES } from '#protocols/shared/proxy/node/tries.ts';
import type { RouterState } from '#protocols/store/node/router-state.ts';
import { BALANCER, CACHE, mayBeStorage } from '#protocols/store/node/topology.ts';
import { SENDERS, type Message, type Outcome, type Reply } from '#protocols/store/node/wire.ts';
import { Fsyncs, type SavedFsyncs } from './fsyncs.ts';
import { traceCache, traceStorage } from './legs.ts';
import { Account, charge, NOT_YET, PART, Paths, Visit, type Leg, type Path } from './paths.ts';

type StoreMoment = Moment<unknown, Message>;
type Counter = { [node: NodeId]: number };

interface Saved {
  readonly paths: readonly Path[];
  readonly fsyncs: SavedFsyncs;
  readonly resumed: Counter;
}

/** A call with any other outcome has to be repeated, or ends its request with an error. */
const PROGRESS: ReadonlySet<Outcome['status']> = new Set(['ok', 'granted', 'miss', 'chunk']);

const noHoldUps = (): { readonly [kind in keyof HoldUps]: Counter } => ({
  timeouts: {},
  fsyncMs: {},
  failures: {},
  expired: {},
});

function count(counter: Counter, node: NodeId | null, amount: number): void {
  if (node !== null && amount > 0) counter[node] = (counter[node] ?? 0) + amount;
}

function chargeLeg(visit: Visit, { sent, arrived, started, served, proposed, applied, answered, fsync }: Leg): void {
  charge(visit, visit.isLocked ? PART.lock : PART.retry, sent);
  charge(visit, PART.network, arrived);
  // The cache has no stages, so only a pause can keep a call there.
  charge(visit, PART.queue, started === NOT_YET ? answered : started);
  charge(visit, PART.service, served);
  charge(visit, PART.groupCommit, proposed);
  charge(visit, PART.fsync, Math.min(applied, visit.at + fsync));
  charge(visit, PART.replication, applied);
  charge(visit, PART.fsync, answered);
}

function visitOf({ visits }: Path, router: NodeId, tag: number): Visit | undefined {
  for (const visit of visits) if (visit.tag === tag && visit.router === router) return visit;
  return undefined;
}

function forwardedVisit({ visits }: Path, at: Millis): Visit | undefined {
  for (const visit of visits) if (visit.forwarded === at) return visit;
  return undefined;
}

/** Removes the delivery of the call whose reply is in this packet. */
function takeLeg(path: Path, tag: number, { from, sent }: Packet): Leg | undefined {
  const { legs } = path;
  for (let index = 0; index < legs.length; index++) {
    const leg = legs[index]!;
    if (leg.tag !== tag || leg.answered !== sent || leg.node !== from) continue;
    path.legs = legs.toSpliced(index, 1);
    return leg;
  }
  return undefined;
}

class StoreTracer implements LatencyTracer {
  private readonly paths: Paths;
  private readonly fsyncs: Fsyncs;
  /** When each node was last resumed. */
  private resumed: Counter;
  private totals = new Account(0).parts;
  private holdUps = noHoldUps();

  constructor({ config, plan }: Scenario, saved: Saved | undefined) {
    this.paths = new Paths(saved?.paths);
    const slowsDisk = plan.some(([, choice]) => choice.type === 'request' && /disk/i.test(choice.command));
    this.fsyncs = new Fsyncs(slowsDisk || Number(config['diskLatency']) > 0, saved?.fsyncs);
    this.resumed = saved?.resumed ?? {};
  }

  save(): Saved {
    return { paths: this.paths.save(), fsyncs: this.fsyncs.save(), resumed: this.resumed };
  }

  close(): TracedRequests {
    const { totals, holdUps } = this;
    this.totals = new Account(0).parts;
    this.holdUps = noHoldUps();
    return { partTotals: partsFrom((_, index) => totals[index]!), holdUps };
  }

  openByRouter(): Counter {
    const open = {};
    for (const { router } of this.paths.all()) count(open, router, 1);
    return open;
  }

  add(moment: StoreMoment, was: World): void {
    const { choice, node, packet, world } = moment;
    if (choice?.type === 'resume') this.resumed = { ...this.resumed, [choice.node]: world.now };
    if (node === null) return;
    const arrived = packet === null ? world.now : this.arrivalOf(packet, world.now);
    if (mayBeStorage(node)) traceStorage(this.paths, this.fsyncs, moment, was, arrived);
    else if (node === BALANCER) this.atBalancer(moment);
    else if (node === CACHE) traceCache(this.paths, moment, arrived);
    else if (node.startsWith('r')) this.atRouter(moment, was);
  }

  /** A packet is late either because its link was held, or because it has waited in the inbox of a paused node. */
  private arrivalOf({ to, due }: Packet, now: Millis): Millis {
    return due < now && this.resumed[to] === now ? due : now;
  }

  private chargeTransit(account: Account, packet: Packet, now: Millis): void {
    charge(account, PART.network, this.arrivalOf(packet, now));
    charge(account, PART.queue, now);
  }

  private atBalancer({ packet, effects, world: { now } }: StoreMoment): void {
    if (packet?.message.type === 'Request') this.onAttempt(packet, packet.message, now);
    for (const effect of effects) {
      if (effect.type !== 'send') continue;
      const { to, message } = effect;
      if (message.type === 'Request') {
        const path = this.paths.edit(message.id);
        if (path !== undefined) path.router = to;
      } else if (message.type === 'Response' && packet?.message.type === 'Response' && packet.message.id === message.id)
        this.onForwarded(packet, packet.message, now);
    }
  }

  private onAttempt(packet: Packet, { id, attempt }: LoadRequest, now: Millis): void {
    const path = this.paths.edit(id);
    if (path === undefined || attempt <= path.attempt) return;
    path.attempt = attempt;
    path.front = new Account(path.begun);
    charge(path.front, PART.retry, packet.sent);
    this.chargeTransit(path.front, packet, now);
  }

  private onForwarded(packet: Packet, { id, tag }: LoadResponse, now: Millis): void {
    const path = this.paths.edit(id);
    const visit = path && visitOf(path, packet.from, tag);
    if (visit === undefined) return;
    charge(visit, PART.retry, packet.sent);
    this.chargeTransit(visit, packet, now);
    visit.forwarded = now;
  }

  private atRouter({ node, packet, effects, world }: StoreMoment, was: World): void {
    if (packet?.message.type === 'Request') return this.onVisit(packet, packet.message, world.now);
    if (packet !== null && packet.message.type !== 'Replies') return;
    const before = was.nodes[node!]!.state as RouterState | null;
    if (before === null) return;
    if (packet?.message.type === 'Replies') {
      const after = world.nodes[node!]!.state as RouterState | null;
      if (after !== null)
        for (const reply of packet.message.replies) this.onReply(packet, reply, before, after, world.now);
    } else
      for (const effect of effects) {
        if (effect.type !== 'send' || effect.message.type !== 'Call') continue;
        // The timer makes a new call only in place of one that the cache did not answer.
        const [job, path] = [valueAt(before.jobs, effect.message.tag), this.paths.edit(effect.message.id)];
        if (path !== undefined && job?.isPaused !== true) path.timedOutAt ??= job?.to ?? CACHE;
      }
  }

  private onVisit(packet: Packet, { id, attempt, tag }: LoadRequest, now: Millis): void {
    const path = this.paths.edit(id);
    if (path?.attempt !== attempt) return;
    const visit = new Visit(path.front!, packet.to, tag);
    charge(visit, tag % MAX_TRIES === 0 ? PART.queue : PART.retry, packet.sent);
    this.chargeTransit(visit, packet, now);
    path.visits = path.visits.toSpliced(path.visits.length, 0, visit);
  }

  private onReply(
    packet: Packet,
    { id, tag, outcome }: Reply,
    before: RouterState,
    after: RouterState,
    now: Millis,
  ): void {
    const path = this.paths.edit(id);
    const job = valueAt(before.jobs, tag);
    if (path === undefined || job?.call.id !== id) return;
    const leg = takeLeg(path, tag, packet);
    const visit = visitOf(path, packet.to, job.request.tag);
    if (leg === undefined || visit === undefined) return;
    if (outcome.status === 'locked') {
      charge(visit, visit.isLocked ? PART.lock : PART.retry, leg.sent);
      visit.isLocked = true;
    }
    const { command } = job.call;
    if (!PROGRESS.has(outcome.status) || command.op === 'release-chunk') return;
    // The calls for a file's chunks run in parallel, so only the last one to end counts.
    if ('part' in command && valueAt(after.jobs, tag - SENDERS * (command.part + 1)) !== undefined) return;
    chargeLeg(visit, leg);
    this.chargeTransit(visit, packet, now);
    visit.isLocked = false;
    const held = leg.answered - Math.max(leg.applied, leg.served);
    if (held + leg.fsync > 0) path.disk = held > leg.fsync ? leg.node : leg.disk;
  }

  begin(id: OpId, now: Millis): void {
    this.paths.begin(id, now);
  }

  abandon(client: NodeId): void {
    for (const { id } of this.paths.all()) if (id.startsWith(`${client}.`)) this.paths.end(id);
  }

  end({ id, outcome, latency }: LoadClaims['request-ended'], moment: Moment): void {
    const { node, packet, effects } = moment;
    const { now } = moment.world;
    const { totals, holdUps } = this;
    const path = this.paths.edit(id);
    this.paths.end(id);
    if (effects.some((one) => one.type === 'note' && one.note === 'load-times-out' && one.with['id'] === id))
      count(holdUps.expired, node, 1);
    if (outcome !== 'ok') return count(holdUps.failures, path?.router ?? null, 1);
    const visit = path && forwardedVisit(path, packet!.sent);
    if (path === undefined || visit === undefined || now === path.begun) {
      // Either the client has accepted a response after giving up on it, or only its clock has moved.
      totals[PART.retry]! += latency;
      return;
    }
    this.chargeTransit(visit, packet!, now);
    // The client measures the latency on its own clock, which can run at another rate.
    const scale = latency / (now - path.begun);
    for (let part = 0; part < totals.length; part++) totals[part]! += scale * visit.parts[part]!;
    count(holdUps.fsyncMs, path.disk, scale * visit.parts[PART.fsync]!);
    if (visit.parts[PART.retry]! > 0) count(holdUps.timeouts, path.timedOutAt, 1);
  }
}

export function traceLatency(scenario: Scenario, saved: unknown): LatencyTracer {
  return new StoreTracer(scenario, saved as Saved | undefined);
}
