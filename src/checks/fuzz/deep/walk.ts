/** A checked run that the search steers, and can copy at any moment. Everything that it chooses becomes a plan line. */
import { Run } from '#checks/fuzz/run.ts';
import { changedWorld } from '#kernel/copies.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { refusal } from '#kernel/permits.ts';
import { resolveLine } from '#kernel/plan.ts';
import { clockScheduler, type Next, type Scheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Planned } from '#model/trace.ts';
import { linkId, type Moment, type Packet, type World } from '#model/world.ts';
import type { Cluster } from './cluster.ts';

/** With `again`, the line delivers a copy of that packet, which had already arrived. See `confirm.ts`. */
export type Line = readonly [at: Millis, choice: Choice, again?: Packet | undefined];

export interface Watcher {
  /** See `Fuzzer.fired`. */
  readonly fired: Set<string>;
  see(walk: Walk, moment: Moment, was: World): void;
}

/** Ends a run in which messages multiply or time stands still. */
const MAX_EVENTS = 40_000;

export class Walk {
  readonly cluster: Cluster;
  readonly run: Run;
  readonly lines: Line[];
  world: World;
  /** The datagrams that have arrived, and of which the network could still hold a copy. */
  arrived: Packet[];
  /** The choices for later, sorted by time. */
  agenda: readonly Planned[];
  /** The earliest time for another line. A plan line precedes all other events of its millisecond. */
  time: Millis;
  /** The server that did something last. */
  busy: NodeId;
  hasHadLeader: boolean;
  private readonly watcher: Watcher;
  private readonly clock: Scheduler;

  constructor(cluster: Cluster, watcher: Watcher, original?: Walk) {
    const { plugin, scenario, audit } = cluster;
    this.cluster = cluster;
    this.watcher = watcher;
    this.clock = original?.clock ?? clockScheduler(scenario);
    this.run = original?.run.copy() ?? new Run(plugin, { scenario, until: 0 }, this.clock, watcher.fired, { audit });
    this.lines = original?.lines.slice() ?? [];
    this.world = original?.world ?? initialWorld(plugin.protocol, scenario);
    this.arrived = original?.arrived.slice() ?? [];
    this.agenda = original?.agenda ?? [];
    this.time = original?.time ?? 1;
    this.hasHadLeader = original?.hasHadLeader ?? false;
    this.busy = original?.busy ?? scenario.servers[0]!;
  }

  copy(): Walk {
    return new Walk(this.cluster, this.watcher, this);
  }

  get isOver(): boolean {
    return this.run.isOver || this.world.seq >= MAX_EVENTS;
  }

  leads(node: NodeId, { nodes }: World = this.world): boolean {
    const state = nodes[node]?.state ?? null;
    return state !== null && this.cluster.plugin.protocol.leads(state) !== null;
  }

  leaders(): readonly NodeId[] {
    return this.cluster.scenario.servers.filter((id) => this.leads(id));
  }

  /** Plays the events that would precede another line, and returns the one that comes next. */
  catchUp(): Next | null {
    while (!this.isOver) {
      const next = this.clock(this.world);
      if (next === null || next[0] >= this.time) return next;
      this.step(this.world, next);
    }
    return null;
  }

  /** Makes a choice as soon as a plan could. Returns false if the world does not permit it. */
  act(choice: Choice, again?: Packet): boolean {
    const { plugin, scenario } = this.cluster;
    this.catchUp();
    const world = again ? changedWorld(this.world, { packets: [...this.world.packets, again] }) : this.world;
    if (this.isOver || refusal(scenario, world, choice, plugin.protocol) !== null) return false;
    this.lines.push([this.time, choice, again]);
    this.step(world, [this.time, choice]);
    return true;
  }

  schedule(after: Millis, choice: Choice): void {
    this.agenda = [...this.agenda, [this.time + after, choice] as const].sort(([a], [b]) => a - b);
  }

  /** Lets the cluster and the agenda run for this many events or this long, whichever ends first. */
  wait(events: number, duration: Millis = Infinity): void {
    const { plugin, scenario } = this.cluster;
    const end = this.time + Math.ceil(duration);
    for (let left = events; left > 0 && !this.isOver; left -= 1) {
      const next = this.clock(this.world);
      const due = next?.[0] ?? Infinity;
      const line = this.agenda[0];
      if (line !== undefined && line[0] <= Math.min(due, end)) {
        this.agenda = this.agenda.slice(1);
        this.time = Math.max(this.time, line[0]);
        for (const choice of resolveLine(plugin.protocol, scenario, this.world, line[1])) this.act(choice);
      } else if (due < end) {
        this.time = Math.max(this.time, Math.floor(due) + 1);
        this.step(this.world, next!);
      } else {
        if (end < Infinity) this.time = end;
        return;
      }
    }
  }

  private step(was: World, next: Next): void {
    const moment = this.run.steer(was, next);
    const { world, packet, node } = moment;
    const [, choice] = next;
    const isRepeat = was !== this.world;
    this.world = world;
    if (packet !== null && packet.channel === undefined && !isRepeat && Math.min(packet.due, world.now) > packet.sent)
      this.arrived.push(packet);
    if (world.links !== was.links || choice.type === 'reset') this.forgetDropped(choice);
    if (moment.effects.length > 0 && this.cluster.scenario.servers.includes(node!)) this.busy = node!;
    this.hasHadLeader ||= this.leads(this.busy);
    this.watcher.see(this, moment, was);
  }

  /** A cut or a reset would also have dropped the copies on its links. */
  private forgetDropped(choice: Choice): void {
    const reset = choice.type === 'reset' ? choice.links : [];
    this.arrived = this.arrived.filter(({ from, to }) => {
      const link = linkId(from, to);
      return this.world.links[link]?.cut !== true && !reset.includes(link) && !reset.includes(linkId(to, from));
    });
  }
}
