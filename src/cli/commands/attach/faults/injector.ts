/**
 * Injects each fault into a live run when its message is sent. Faults become ordinary choices, so the saved run
 * includes them.
 */
import { linksBetween } from '#kernel/partitions.ts';
import type { Choice } from '#model/choice.ts';
import type { PacketId } from '#model/ids.ts';
import type { Millis } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { LiveRun } from '#cli/commands/attach/live/live-run.ts';
import { printName, type Fault, type MessageFault, type MessageName, type Outage, type TimedOutage } from './fault.ts';
import { matches, MessageNames } from './message-names.ts';

/** Returns a random fault for a message, or null. */
export type Chance = (name: MessageName, now: Millis) => MessageFault | null;

export class Injector {
  /** The faults that have been injected, in order. */
  readonly injected: Fault[] = [];
  private readonly live: LiveRun;
  private readonly names = new MessageNames();
  private readonly arrived = new Set<string>();
  private waiting: { readonly packet: PacketId; readonly until: MessageName }[] = [];
  private faults: readonly MessageFault[];
  /** The timed outages that wait for `startTimers`. */
  private timed: TimedOutage[];
  private hasEnded = false;
  private chance: Chance | null;

  /** Messages that were sent earlier are counted, but are not affected by the faults. */
  constructor(live: LiveRun, faults: readonly Fault[], chance: Chance | null = null) {
    this.live = live;
    this.faults = faults.filter((fault) => fault.kind !== 'timed');
    this.timed = faults.filter((fault) => fault.kind === 'timed');
    this.chance = chance;
    for (const moment of live.branch.moments) this.names.add(moment);
    live.listen((moment) => this.see(moment));
  }

  /** The faults that apply to all messages of a type. */
  get standing(): readonly Fault[] {
    return this.faults.filter(({ on }) => on.count === null);
  }

  /** Call this when the clients start. */
  startTimers(): void {
    this.hasEnded = false;
    for (const fault of this.timed.splice(0)) this.schedule(fault);
  }

  /** Starts the outage at its time, counted from now, if `isNeeded` is true then. */
  schedule(fault: TimedOutage, isNeeded = () => true): void {
    void this.live.wait(fault.at).then(() => {
      if (!this.hasEnded && this.live.end === null && isNeeded()) this.apply(fault, fault.outage);
    });
  }

  /** Adds a fault, which also applies to messages that are already in flight. */
  add(fault: Fault): void {
    if (fault.kind === 'timed') return this.schedule(fault);
    this.faults = [...this.faults, fault];
    for (const packet of this.inFlight(fault.on)) this.inject(fault, packet);
  }

  /** Removes the faults for the matching messages, and releases those that are held. */
  release(pattern: MessageName): void {
    this.faults = this.faults.filter(({ on }) => !matches(pattern, on));
    const held = new Set(this.live.world.packets.filter((packet) => packet.held).map(({ id }) => id));
    for (const packet of this.inFlight(pattern)) if (held.has(packet)) this.live.act({ type: 'release', packet });
  }

  /** Stops injecting new faults. */
  end(): void {
    this.faults = [];
    this.chance = null;
    this.hasEnded = true;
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

  private inject(fault: MessageFault, packet: PacketId): void {
    if (fault.kind === 'hold' && fault.until !== null && this.arrived.has(printName(fault.until))) return;
    if (!this.apply(fault, choiceOf(fault, packet))) return;
    if (fault.kind === 'hold' && fault.until !== null) this.waiting.push({ packet, until: fault.until });
  }

  /** Returns false if the run refuses the choice. */
  private apply(fault: Fault, choice: Choice): boolean {
    const choices = 'node' in choice ? choice.node.split(',').map((node) => ({ ...choice, node })) : [choice];
    const applied = choices.filter((one) => this.live.act(one) === null);
    if (applied.length === 0) return false;
    this.injected.push(fault);
    if ('outage' in fault && fault.lasts !== null)
      void this.live.wait(fault.lasts).then(() => applied.map((one) => this.live.act(repairOf(one as Outage))));
    return true;
  }
}

function choiceOf(fault: MessageFault, packet: PacketId): Choice {
  if (fault.kind === 'outage') return fault.outage;
  return fault.kind === 'delay' ? { type: 'delay', packet, by: fault.by } : { type: fault.kind, packet };
}

function repairOf(outage: Outage): Choice {
  if (outage.type === 'partition') return { type: 'mend', links: linksBetween(outage.groups) };
  if ('links' in outage) return { type: 'mend', links: outage.links };
  return { type: outage.type === 'crash' ? 'restart' : 'resume', node: outage.node };
}
