/** What the properties and the picture remember about a run. It is bounded, and costs constant time per event. */
import { withField, withLast } from '#base/copies.ts';
import { CATEGORY } from '#model/choice.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { Exemption, Observer } from '#model/property.ts';
import type { Draft, Millis, NodeId } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment, NodeRecord, World } from '#model/world.ts';
import { layersOf, mainConfig, proxyConfigOf, type Layers } from '#protocols/balancer/node/settings.ts';
import { isBalancer, type Durable, type Message, type State } from '#protocols/balancer/node/state.ts';
import { initialLoadObserved, observeLoad, type LoadObserved } from '#protocols/shared/load/verify/observer.ts';
import { receivedSinceStart } from '#protocols/shared/load/verify/received.ts';
import { actingBalancer, observeBalancers, type Ledgers } from '#protocols/shared/proxy/verify/observer.ts';
import { featuresOf, type Features } from '#protocols/shared/proxy/verify/properties.ts';

export const SLOT_MS = 200;
const SLOTS_KEPT = 150;
const PICKS_KEPT = 40;
const FAULTS_KEPT = 32;

/** The users' requests in the `SLOT_MS` from `at`. `sent` includes their retries, and `failed` all outcomes but success. */
export type Slot = { readonly [count in 'at' | 'begun' | 'sent' | 'ok' | 'failed']: number } & {
  readonly routed: Routed;
};

/** Since the start of the run: each server's picks, and the requests for which no server was available. */
export type Routed = { readonly picks: readonly number[]; readonly unrouted: number };

/** A time during which a server was not running, or a balancer had marked it down. */
export interface Outage {
  readonly server: NodeId;
  readonly kind: 'down' | 'paused' | 'marked-down';
  readonly from: Millis;
  readonly to: Millis | null;
}

export interface Observed {
  readonly layers: Layers;
  readonly load: LoadObserved;
  readonly ledgers: Ledgers;
  readonly features: Features;
  /** The latest picks of all balancers in front of the servers, oldest first, as indices into the pool. */
  readonly picks: readonly number[];
  /** The latest finished slots, oldest first. Slots in which no client did anything are missing. */
  readonly slots: readonly Slot[];
  readonly slot: Slot;
  /** A slot holds this as it was when the slot began. */
  readonly routed: Routed;
  readonly hasFailures: boolean;
  /** The requests that each server received before its latest crash, which it no longer remembers. */
  readonly forgotten: { readonly [server: NodeId]: number };
  /** Each server's latest outage of each kind. Marks are recorded only if there is a single balancer. */
  readonly outages: readonly Outage[];
  /** The latest faults and operator's commands. `until` is when its node, or else the network, was normal again. */
  readonly faults: readonly (Exemption & { readonly until: Millis | null })[];
  /** Since when all nodes and links have been in their normal state, or null if they are not. */
  readonly calmSince: Millis | null;
}

type Event = Moment<State, Message, Durable>;

const emptySlot = (at: Millis, routed: Routed): Slot => ({ at, begun: 0, sent: 0, ok: 0, failed: 0, routed });
const NOTHING_ROUTED: Routed = { picks: [], unrouted: 0 };

function isNormal({ status, state, clock }: NodeRecord<State, Durable>): boolean {
  if (status !== 'up' || state === null || clock.rate !== 1 || clock.reading !== clock.at) return false;
  if (state.kind === 'client') return true;
  if (!isBalancer(state)) return state.slowdown <= 1 && state.inner.fault.percent === 0;
  const { servers } = proxyConfigOf(state.env).pool;
  return state.backends.every(
    ({ mode, weight }, at) => mode === (servers[at]!.down ? 'disabled' : 'enabled') && weight === servers[at]!.weight,
  );
}

function isNetworkCalm({ links, network }: World<State, Message, Durable>): boolean {
  return network.loss === 0 && network.duplicate === 0 && Object.keys(links).length === 0;
}

function isCalm(world: World<State, Message, Durable>): boolean {
  return isNetworkCalm(world) && Object.values(world.nodes).every(isNormal);
}

function observeOutage(
  observed: Draft<Observed>,
  server: NodeId,
  kind: Outage['kind'],
  isOut: boolean,
  now: Millis,
): void {
  const last = observed.outages.find((one) => one.server === server && one.kind === kind);
  if (isOut === (last?.to === null)) return;
  const next = isOut ? { server, kind, from: now, to: null } : { ...last!, to: now };
  observed.outages = [...observed.outages.filter((one) => one !== last), next];
}

/** Ordinary steps and users' commands cannot disturb the system, unless the step is interrupted by a crash. */
function observeFaults(observed: Draft<Observed>, { choice, node, refused, world }: Event, was: World): void {
  if (choice === null || choice.type === 'skip' || choice.type === 'backup' || refused !== null) return;
  const state = node === null ? undefined : world.nodes[node]!.state;
  const category = CATEGORY[choice.type];
  if (category === 'step' ? state !== null : category === 'request' && state?.kind === 'client') return;
  const target = 'node' in choice ? choice.node : node;
  if (target !== null && observed.layers.servers.includes(target) && world.nodes[target]!.state === null) {
    const count = (observed.forgotten[target] ?? 0) + receivedSinceStart(was, target);
    observed.forgotten = withField(observed.forgotten, target, count);
  }
  for (const server of observed.layers.servers) {
    const { status, boots } = world.nodes[server]!;
    for (const kind of ['down', 'paused'] as const)
      observeOutage(observed, server, kind, status === kind && boots > 0, world.now);
  }
  // A balancer forgets its marks when it crashes.
  if (target !== null && observed.layers.balancers.includes(target) && world.nodes[target]!.state === null)
    observed.outages = observed.outages.filter(({ kind, to }) => kind !== 'marked-down' || to !== null);
  const fresh = category === 'repair' ? [] : [{ kind: 'fault', node: target, at: world.now, until: null }];
  observed.faults = [...observed.faults, ...fresh].slice(-FAULTS_KEPT).flatMap((fault) => {
    const isOver =
      fault.node === null ? isNetworkCalm(world) && choice.type !== 'latency' : isNormal(world.nodes[fault.node]!);
    if (fault.until !== null || !isOver) return fault;
    // A pause that ends at once has delayed nothing.
    return choice.type === 'resume' && fault.at === world.now ? [] : { ...fault, until: world.now };
  });
  observed.calmSince = isCalm(world) ? world.now : null;
}

function observeUsers(observed: Draft<Observed>, { effects, world }: Event): void {
  const at = Math.floor(world.now / SLOT_MS) * SLOT_MS;
  const isNew = at !== observed.slot.at;
  if (isNew) observed.slots = withLast(observed.slots.slice(1 - SLOTS_KEPT), observed.slot);
  const slot = isNew ? emptySlot(at, observed.routed) : observed.slot;
  let { begun, sent, ok, failed } = slot;
  for (const effect of effects) {
    if (effect.type !== 'fact' || effect.fact.type !== 'claims') continue;
    const { claim, with: params } = effect.fact;
    if (claim === 'request-begun') begun += 1;
    else if (claim === 'request-sent') sent += 1;
    else if ((params as LoadClaims['request-ended']).outcome === 'ok') ok += 1;
    else failed += 1;
  }
  observed.slot = { at, begun, sent, ok, failed, routed: slot.routed };
  observed.hasFailures ||= failed > 0;
}

function observePicks(observed: Draft<Observed>, moment: Event): void {
  const { env, nodes } = actingBalancer(moment)!;
  if (nodes.at(-1) !== env.servers.at(-1)) return;
  for (const effect of moment.effects) {
    if (effect.type !== 'note') continue;
    const { routed } = observed;
    if (effect.note === 'rejects-request' && effect.with['reason'] === 'no-server')
      observed.routed = { picks: routed.picks, unrouted: routed.unrouted + 1 };
    if ((effect.note === 'marks-down' || effect.note === 'marks-up') && observed.layers.balancers.length === 1)
      observeOutage(
        observed,
        effect.with['server'] as NodeId,
        'marked-down',
        effect.note === 'marks-down',
        moment.world.now,
      );
    if (effect.note !== 'picks-server') continue;
    const server = nodes.indexOf(effect.with['server'] as string);
    const picks = observed.picks.slice(1 - PICKS_KEPT);
    picks.push(server);
    observed.picks = picks;
    const totals = nodes.map((_, at) => (routed.picks[at] ?? 0) + Number(at === server));
    observed.routed = { picks: totals, unrouted: routed.unrouted };
  }
}

/** Most events are the steps of servers, which change nothing here. */
function isServerStep({ choice, node, world }: Event): boolean {
  const state = node === null ? null : world.nodes[node]!.state;
  return state?.kind === 'server' && !isBalancer(state) && CATEGORY[choice!.type] === 'step';
}

/** Invalid settings crash the balancer, which the run then reports. */
function featuresIn(scenario: Scenario): Features {
  try {
    return featuresOf(mainConfig(scenario));
  } catch {
    return { budget: false, ejection: false, sessions: false, reports: false };
  }
}

export const balancerObserver: Observer<State, Message, Durable, Observed> = {
  initial: (scenario) => ({
    layers: layersOf(scenario),
    load: initialLoadObserved(scenario),
    ledgers: {},
    features: featuresIn(scenario),
    picks: [],
    slots: [],
    slot: emptySlot(0, NOTHING_ROUTED),
    routed: NOTHING_ROUTED,
    hasFailures: false,
    forgotten: {},
    outages: [],
    faults: scenario.network.loss > 0 ? [{ kind: 'fault', node: null, at: null, until: null }] : [],
    calmSince: null,
  }),
  observe(before, moment, was) {
    if (isServerStep(moment)) return before;
    const { layers, features, picks, slots, slot, routed, hasFailures, forgotten, outages, faults, calmSince } = before;
    const load = observeLoad(before.load, moment);
    const ledgers = observeBalancers(before.ledgers, moment, was, proxyConfigOf);
    const observed = {
      layers,
      load,
      ledgers,
      features,
      picks,
      slots,
      slot,
      routed,
      hasFailures,
      forgotten,
      outages,
      faults,
      calmSince,
    };
    observeFaults(observed, moment, was);
    if (ledgers !== before.ledgers) observePicks(observed, moment);
    else if (load !== before.load) observeUsers(observed, moment);
    return observed;
  },
};
