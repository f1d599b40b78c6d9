/** Brings faults into a live run, each when its message is sent: as ordinary choices, so that the saved run has them. */
import { linksBetween } from '#kernel/partitions.ts';
import type { Choice } from '#model/choice.ts';
import type { PacketId } from '#model/ids.ts';
import type { Millis } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import { printName, type Fault, type MessageName, type Outage } from './fault.ts';
import { matches, MessageNames } from './message-names.ts';

/** The fault that chance has for a message, if any. */
export type Chance = (name: MessageName, now: Millis) => Fault | null;

export class Injector {
  /** Those that have happened, in order. */
  readonly injected: Fault[] = [];
  private readonly live: LiveRun;
  private readonly names = new MessageNames();
  private readonly arrived = new Set<string>();
  private waiting: { readonly packet: PacketId; readonly until: MessageName }[] = [];
  private faults: readonly Fault[];
  private chance: Chance | null;

  /** Messages that the run has already sent are counted, and left alone. */
  constructor(live: LiveRun, faults: readonly Fault[], chance: Chance | null = null) {
    this.live = live;
    this.faults = faults;
    this.chance = chance;
    for (const moment of live.branch.moments) this.names.add(moment);
    live.listen((moment) => this.see(moment));
  }

  /** Those that go on for all messages of a type. */
  get standing(): readonly Fault[] {
    return this.faults.filter(({ on }) => on.count === null);
  }

  /** From now on, also for messages that are on their way. */
  add(fault: Fault): void {
    this.faults = [...this.faults, fault];
    for (const packet of this.inFlight(fault.on)) this.inject(fault, packet);
  }

  /** Ends the faults of these messages, and releases those that are held. */
  release(pattern: MessageName): void {
    this.faults = this.faults.filter(({ on }) => !matches(pattern, on));
    const held = new Set(this.live.world.packets.filter((packet) => packet.held).map(({ id }) => id));
    for (const packet of this.inFlight(pattern)) if (held.has(packet)) this.live.act({ type: 'release', packet });
  }

  /** No further fault begins. */
  end(): void {
    this.faults = [];
    this.chance = null;
  }

  private inFlight(pattern: MessageName): readonly PacketId[] {
    return this.live.world.packets
      .map(({ id }) => id)
      .filter((id) => {
        const name = this.names.of(id);
        return name !== undefined && matches(pattern, name);
      });
  }

  private see(moment: Moment): void {
    const delivered = moment.packet === null ? undefined : this.names.of(moment.packet.id);
    const packet = this.names.add(moment);
    if (delivered !== undefined) this.arrive(delivered);
    if (packet === null) return;
    const name = this.names.of(packet.id)!;
    const drawn = this.chance?.(name, moment.world.now) ?? null;
    for (const fault of this.faults) if (matches(fault.on, name)) this.inject(fault, packet.id);
    if (drawn !== null) this.inject(drawn, packet.id);
  }

  private arrive(name: MessageName): void {
    this.arrived.add(printName(name));
    const due = this.waiting.filter(({ until }) => matches(until, name));
    this.waiting = this.waiting.filter((one) => !due.includes(one));
    for (const { packet } of due) this.live.act({ type: 'release', packet });
  }

  private inject(fault: Fault, packet: PacketId): void {
    if (fault.kind === 'hold' && fault.until !== null && this.arrived.has(printName(fault.until))) return;
    if (this.live.act(choiceOf(fault, packet)) !== null) return;
    this.injected.push(fault);
    if (fault.kind === 'hold' && fault.until !== null) this.waiting.push({ packet, until: fault.until });
    if (fault.kind === 'outage' && fault.lasts !== null)
      void this.live.wait(fault.lasts).then(() => this.live.act(repairOf(fault.outage)));
  }
}

function choiceOf(fault: Fault, packet: PacketId): Choice {
  if (fault.kind === 'outage') return fault.outage;
  return fault.kind === 'delay' ? { type: 'delay', packet, by: fault.by } : { type: fault.kind, packet };
}

function repairOf(outage: Outage): Choice {
  if (outage.type === 'partition') return { type: 'mend', links: linksBetween(outage.groups) };
  return { type: outage.type === 'crash' ? 'restart' : 'resume', node: outage.node };
}
