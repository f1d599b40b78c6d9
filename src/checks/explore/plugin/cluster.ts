/**
 * The nodes of a search and their messages, without what no property and no step reads: times, dice, names of packets. Time
 * stands still at 0, where every clock reads 0; any running timer may fire, any packet arrive.
 */
import { TRUE_CLOCK } from '#kernel/clock.ts';
import { envOf, networkOf } from '#kernel/initial-world.ts';
import { ALL_HEALTHY } from '#kernel/network.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Connections, Env, NodeId, Protocol } from '#model/protocol.ts';
import type { SearchConfig, Setup } from '#model/search-config.ts';
import type { Scenario } from '#model/trace.ts';
import type { NodeRecord, Packet, Timer, World } from '#model/world.ts';
import { ValueKind, Values } from './values.ts';

/** A node as far as the search distinguishes it: its environment is left out, and so are times and counts. */
export interface NodeContent {
  readonly id: NodeId;
  readonly status: NodeRecord['status'];
  readonly state: object | null;
  readonly durable: unknown;
  readonly unsynced: readonly unknown[];
  readonly timers: readonly string[];
  readonly boots: number;
  readonly error: string | null;
}

/** A packet without its name and its times. */
export interface PacketContent {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: unknown;
  readonly channel?: NonNullable<Packet['channel']>;
  readonly reset?: true;
}

const RUNNING: Timer = { set: 0, due: 0 };

export class Cluster {
  readonly protocol: Protocol;
  readonly connections: Connections<unknown, unknown> | null;
  readonly searchConfig: SearchConfig;
  readonly setup: Setup;
  /** That of the setup, on a network that loses and doubles nothing by dice, and without a plan. */
  readonly scenario: Scenario;
  private readonly network: World['network'];
  /** Servers, then clients. */
  readonly nodes: readonly NodeId[];
  /** Where a node stands among them. */
  readonly places: ReadonlyMap<NodeId, number>;
  readonly values: Values;
  readonly records: ValueKind<NodeContent>;
  readonly packets: ValueKind<PacketContent>;
  private readonly alive: (NodeRecord | undefined)[] = [];
  private readonly placesOf: number[] = [];
  private readonly packetObjects: Packet[] = [];

  constructor(plugin: ProtocolPlugin, searchConfig: SearchConfig, setup: Setup) {
    this.protocol = plugin.protocol;
    this.connections = plugin.protocol.connections ?? null;
    this.searchConfig = searchConfig;
    this.setup = setup;
    this.scenario = { ...setup.scenario, plan: [], network: { ...setup.scenario.network, loss: 0, duplicate: 0 } };
    this.network = networkOf(this.protocol, this.scenario);
    this.nodes = [...setup.scenario.servers, ...setup.scenario.clients];
    this.places = new Map(this.nodes.map((id, place) => [id, place]));
    this.values = new Values(searchConfig.sets);
    this.records = new ValueKind(this.values);
    this.packets = new ValueKind(this.values);
  }

  env(id: NodeId): Env {
    return envOf(this.protocol, this.scenario, id);
  }

  /** True if a cut keeps what is on connections instead of resetting them. */
  get silentCuts(): boolean {
    return this.network.silentCuts === true;
  }

  /** A world of these nodes, at the beginning of time. */
  world(nodes: World['nodes'], packets: readonly Packet[] = []): World {
    return { seq: 0, now: 0, prng: 0, nodes, packets, links: ALL_HEALTHY, network: this.network, planned: 0 };
  }

  /** The number of a record. */
  record(id: NodeId, record: NodeRecord): number {
    const { status, state, durable, unsynced, timers, boots, error } = record;
    return this.records.id({
      id,
      status,
      state: state === null ? null : this.remembered(state),
      durable,
      unsynced,
      timers: Object.keys(timers).sort(),
      boots,
      error,
    });
  }

  private remembered(state: unknown): object {
    return { ...((this.searchConfig.plainer?.(state, this.setup) ?? state) as object), env: undefined };
  }

  /** The record of that number, such that the kernel can go on with it; the same object each time. */
  live(record: number): NodeRecord {
    return (this.alive[record] ??= this.revived(this.records.value(record)));
  }

  private revived({ id, status, state, durable, unsynced, timers, boots, error }: NodeContent): NodeRecord {
    return {
      status,
      // The spread last: with a field added behind it, V8 gives each object a hidden class of its own.
      state: state === null ? null : { env: this.env(id), ...state },
      durable,
      unsynced,
      timers: Object.fromEntries(timers.map((timer) => [timer, RUNNING])),
      clock: TRUE_CLOCK,
      sent: 0,
      boots,
      error,
    };
  }

  /** The number of a packet; -1: it goes to nobody. */
  packet({ from, to, message, channel, reset }: Packet): number {
    if (!this.places.has(to)) return -1;
    return this.packets.id({
      from,
      to,
      message,
      ...(channel === undefined ? {} : { channel }),
      ...(reset === undefined ? {} : { reset }),
    });
  }

  /** The packet of that number when no other is in flight; the same object each time. */
  lone(packet: number): Packet {
    return (this.packetObjects[packet] ??= this.packetOf(packet, 0));
  }

  /** The packet of that number under some name. */
  packetOf(packet: number, count: number): Packet {
    const content = this.packets.value(packet);
    return { id: `${content.from}>${content.to}#${count}`, sent: 0, seq: 0, due: 0, held: false, ...content };
  }

  /** The place of the node that a packet goes to. */
  goesTo(packet: number): number {
    return (this.placesOf[packet] ??= this.places.get(this.packets.value(packet).to)!);
  }
}
