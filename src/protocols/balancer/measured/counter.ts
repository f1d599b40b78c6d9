/** Counts responses, failed tries, ejections and repeated writes, from the messages and notes of a measured run. */
import { EMPTY_SORTED, firstValue, valueAt } from '#base/sorted-map.ts';
import { LOAD_LIMITS, type Mark, type TrafficCounter } from '#model/load/load.ts';
import type { Draft, Millis, NodeId, OpId, Params } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { HealthMark, ServerTraffic, Tally, Traffic, Unavailability } from '#model/load/traffic.ts';
import type { Moment, World } from '#model/world.ts';
import { layersOf, mainConfig, proxyConfigOf, type Layers } from '#protocols/balancer/node/settings.ts';
import { isBalancer, type Message, type State } from '#protocols/balancer/node/state.ts';
import type { BalancerState } from '#protocols/shared/proxy/node/state.ts';
import { hasFailed, isFull, isMarkedDown } from '#protocols/shared/proxy/node/status.ts';
import { CLOSED, httpStatusOf } from '#protocols/shared/proxy/node/wire.ts';
import { balancerIn } from '#protocols/shared/proxy/verify/observer.ts';
import { STAGE, stageOf, withNextStage, type Writes } from './writes.ts';

interface Counted {
  readonly traffic: Draft<Omit<Traffic, 'servers'>> & { readonly servers: { [node: NodeId]: Draft<ServerTraffic> } };
  /** The balancer that has each open request's latest attempt, and its number there. */
  readonly places: Map<OpId, readonly [balancer: NodeId, number: number]>;
  marks: number;
}

type Saved = Counted & { readonly writes: Writes };

function count<Kind extends string>(tally: Tally<Kind>, kind: Kind): void {
  (tally as Draft<Tally<Kind>>)[kind] = (tally[kind] ?? 0) + 1;
}

function nothingCounted({ edge, balancers, servers }: Layers): Saved {
  const idle = (): ServerTraffic => ({
    tries: 0,
    errors: {},
    abandoned: 0,
    backlogTimeouts: 0,
    longestBacklog: 0,
    ejections: 0,
    markedDown: 0,
    unavailable: {},
  });
  const traffic = {
    ...{ responses: {}, clientTimeouts: 0, cutShort: {}, retries: 0, hedges: 0, rejections: {}, notRetried: {} },
    repeatedWrites: 0,
    servers: Object.fromEntries([...(edge.length > 0 ? balancers : []), ...servers].map((node) => [node, idle()])),
    unmarked: 0,
  };
  return { traffic, places: new Map(), marks: 0, writes: EMPTY_SORTED };
}

function copyOf({ traffic, places, marks }: Counted): Counted {
  return { traffic: JSON.parse(JSON.stringify(traffic)) as Counted['traffic'], places: new Map(places), marks };
}

/** Call this only if no server could be picked. One that has failed is then still within its pause. */
function whyUnavailable({ env, backends }: BalancerState, server: number): Unavailability {
  const { pool } = proxyConfigOf(env);
  const backend = backends[server]!;
  if (backend.mode !== 'enabled' || backend.weight === 0) return 'disabled';
  if (isMarkedDown(pool, server, backend.health)) return 'marked-down';
  if (hasFailed(pool, server, backend.health)) return 'ejected';
  return isFull(pool, server, backend) ? 'full' : 'tried';
}

export class BalancerCounter implements TrafficCounter {
  private readonly layers: Layers;
  private readonly clients: readonly NodeId[];
  private readonly responseTimeoutMs: Millis;
  private readonly mark: (mark: Mark) => void;
  private readonly counted: Counted;
  private writes: Writes;

  constructor(scenario: Scenario, mark: (mark: Mark) => void, saved: unknown) {
    this.layers = layersOf(scenario);
    this.clients = scenario.clients;
    this.responseTimeoutMs = mainConfig(scenario).pool.responseTimeoutMs;
    this.mark = mark;
    const start = (saved as Saved | undefined) ?? nothingCounted(this.layers);
    this.counted = copyOf(start);
    this.writes = start.writes;
  }

  save(): Saved {
    return { ...copyOf(this.counted), writes: this.writes };
  }

  totals(): Traffic {
    return this.counted.traffic;
  }

  add(moment: Moment, was: World): void {
    const { node, effects, packet } = moment;
    if (node === null) return;
    if (packet?.to === node) this.addDelivery(packet.message as Message, node, moment);
    for (const effect of effects) {
      if (effect.type === 'note') this.addNote(effect.note, effect.with, moment, was);
      else if (effect.type === 'send' && this.writes.size > 0) this.addSent(effect.message as Message, node);
    }
  }

  private addDelivery(message: Message, node: NodeId, { effects, world }: Moment): void {
    if (message.type === 'Response' && this.clients.includes(node)) {
      const isIgnored = effects.some((effect) => effect.type === 'note' && effect.note === 'load-ignores');
      const status = message.result === CLOSED ? 'closed' : String(httpStatusOf(message));
      if (!isIgnored) count(this.counted.traffic.responses, status);
    }
    if (message.type !== 'Request') return;
    const { id, method, deadline } = message;
    if (this.layers.balancers.includes(node)) {
      const state = balancerIn(world.nodes[node]);
      if (state !== null && deadline > world.now) this.counted.places.set(id, [node, state.received]);
    } else if (method === 'POST' && stageOf(this.writes, id, this.clients) === STAGE.unseen)
      this.writes = withNextStage(this.writes, id, this.clients);
  }

  /** A server sends a successful response when it has executed a request, even if nothing waits for it any more. */
  private addSent(message: Message, node: NodeId): void {
    if (message.type !== 'Response' || message.status !== 'ok' || message.server !== node) return;
    const stage = stageOf(this.writes, message.id, this.clients);
    if (stage === STAGE.unseen || stage === STAGE.repeated) return;
    this.writes = withNextStage(this.writes, message.id, this.clients);
    if (stage === STAGE.executed) this.counted.traffic.repeatedWrites += 1;
  }

  private addNote(note: string, params: Params, moment: Moment, was: World): void {
    const { traffic, places } = this.counted;
    const server = traffic.servers[params['server'] as NodeId]!;
    switch (note) {
      case 'picks-server':
        server.tries += 1;
        return;
      case 'retries-request':
        traffic.retries += 1;
        // A retry on the same server does not pick again.
        if (params['server'] !== null) server.tries += 1;
        return;
      case 'hedges-request':
        traffic.hedges += 1;
        return;
      case 'try-fails':
        if (params['failure'] === 'timeout')
          this.addTimeout(String(params['server']), this.responseTimeoutMs, moment.world);
        return count(server.errors, String(params['failure']));
      case 'gives-up':
        // The edge passes on the same failures again.
        return this.layers.edge.includes(moment.node!)
          ? undefined
          : count(traffic.notRetried, String(params['reason']));
      case 'rejects-request':
        return this.addRejection(String(params['reason']), moment);
      case 'load-times-out':
        traffic.clientTimeouts += 1;
        return this.addAbandoned(String(params['id']), Infinity, moment, was);
      case 'client-gone':
        return this.addAbandoned(String(params['id']), moment.world.now, moment, was);
      case 'load-ends':
        return void places.delete(String(params['id']));
      case 'ejects-server':
        server.ejections += 1;
        return this.addHealthChange('ejected', params, moment, was);
      case 'marks-down':
        server.markedDown += 1;
        return this.addHealthChange('marked-down', params, moment, was);
      case 'restores-server':
      case 'marks-up':
        return this.addHealthChange('back', params, moment, was);
      case 'command-rejected':
      case 'work-not-understood':
        return this.mark({ at: moment.world.now, kind: 'ignored', node: moment.node!, note, params });
      default:
    }
  }

  private addRejection(reason: string, { node, world }: Moment): void {
    const { rejections, servers } = this.counted.traffic;
    count(rejections, reason);
    const state = balancerIn(world.nodes[node!]);
    if (reason !== 'no-server' || state === null) return;
    state.nodes.forEach((server, at) => count(servers[server]!.unavailable, whyUnavailable(state, at)));
  }

  /** The client and the balancer notice a deadline in either order, and the first of them finds the attempt. */
  private addAbandoned(id: OpId, latestDeadline: number, { world }: Moment, was: World): void {
    const { traffic, places } = this.counted;
    const [balancer, number] = places.get(id) ?? [];
    const state = balancer === undefined ? null : balancerIn(was.nodes[balancer]);
    const pending = state === null ? undefined : valueAt(state.requests, number!);
    if (pending?.request.id !== id || pending.request.deadline > latestDeadline) return;
    places.delete(id);
    for (const { server, stage, started } of pending.tries) {
      const node = state!.nodes[server]!;
      traffic.servers[node]!.abandoned += 1;
      if (stage === 'sent') this.addTimeout(node, world.now - started, world);
    }
    const timed = pending.tries.find(({ stage, due }) => due !== null && (stage === 'sent' || stage === 'connecting'));
    if (timed !== undefined) count(traffic.cutShort, timed.stage === 'sent' ? 'response' : 'connect');
    else if (pending.waiting?.kind === 'queue' && pending.waiting.due !== null) count(traffic.cutShort, 'queue');
  }

  /** A queue is a backlog if its first request has waited at least half as long as the try that timed out. */
  private addTimeout(node: NodeId, waited: Millis, { nodes, now }: World): void {
    const state = nodes[node]!.state as State | null;
    if (nodes[node]!.status !== 'up' || state === null || state.kind === 'client' || isBalancer(state)) return;
    if (now - (firstValue(state.queue)?.arrived ?? Infinity) < waited / 2) return;
    const server = this.counted.traffic.servers[node]!;
    server.backlogTimeouts += 1;
    server.longestBacklog = Math.max(server.longestBacklog, state.queue.size);
  }

  /** A failed trial ejects a server again, but it has not been back in between. */
  private addHealthChange(change: HealthMark['change'], params: Params, { node, world }: Moment, was: World): void {
    const server = String(params['server']);
    const { env, nodes, backends } = balancerIn(was.nodes[node!])!;
    const at = nodes.indexOf(server);
    if (change === 'ejected' && hasFailed(proxyConfigOf(env).pool, at, backends[at]!.health)) return;
    if ((this.counted.marks += 1) > LOAD_LIMITS.healthMarks) this.counted.traffic.unmarked += 1;
    else this.mark({ at: world.now, kind: 'health', node: node!, server, change });
  }
}
