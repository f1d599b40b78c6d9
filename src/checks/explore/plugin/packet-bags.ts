/**
 * The messages in flight, as one number: a bag of packets. Where a protocol has channels, those of one channel stand in
 * the order in which they were sent, and only the first of them may arrive.
 */
import { Bags } from '#checks/explore/bag.ts';
import { mix } from '#checks/explore/pool.ts';
import type { Plain } from '#model/protocol.ts';
import type { Cluster, PacketContent } from './cluster.ts';

/** What travels alone is in no channel. */
const ALONE = -1;

export class PacketBags extends Bags {
  private readonly cluster: Cluster;
  /** By packet: the number of its channel; undefined: not asked yet. */
  private readonly channels: number[] = [];
  /** By channel. */
  private readonly names: string[] = [];
  /** Channels from this number on are ordered by their names. */
  private lateChannels = Infinity;

  constructor(cluster: Cluster) {
    super(cluster.packets);
    this.cluster = cluster;
  }

  /** True if the packet at this place of `items` may arrive next, and is the first of its equals. `start`: of its net. */
  mayArrive(start: number, at: number): boolean {
    if (at === start) return true;
    const packet = this.items[at]!;
    const before = this.items[at - 1]!;
    if (packet === before) return false;
    return (
      this.cluster.connections === null ||
      this.channelOf(packet) === ALONE ||
      this.channelOf(packet) !== this.channelOf(before)
    );
  }

  override fixOrder(): Plain {
    this.lateChannels = this.names.length;
    return { packets: super.fixOrder(), channels: [...this.names] };
  }

  override adoptOrder(met: Plain): void {
    const { packets, channels } = met as { readonly packets: Plain; readonly channels: readonly string[] };
    super.adoptOrder(packets);
    this.lateChannels = this.names.push(...channels);
  }

  /** The net in which each packet bears another number. */
  renamed(net: number, rename: (packet: number) => number): number {
    const length = this.length(net);
    const start = this.start(net);
    if (length > this.scratch.length) this.scratch = new Int32Array(length * 2);
    for (let i = 0; i < length; i++) this.put(i, rename(this.items[start + i]!));
    return this.id(this.scratch, 0, length);
  }

  /**
   * Which of these are sent at all: nothing more travels on a connection of which one end will be notified that it is
   * lost.
   */
  deliverable(net: number, sends: readonly number[]): readonly number[] {
    const { packets } = this.cluster;
    if (this.cluster.connections === null || sends.length === 0) return sends;
    const resets = this.toArray(net)
      .map((packet) => packets.value(packet))
      .filter(({ reset }) => reset === true);
    if (resets.length === 0) return sends;
    return sends.filter((packet) => {
      const { channel, from, to } = packets.value(packet);
      return channel !== 'connection' || !resets.some((reset) => reset.to === from && reset.from === to);
    });
  }

  private channelOf(packet: number): number {
    return (this.channels[packet] ??= this.numbered(this.cluster.packets.value(packet)));
  }

  private numbered({ channel, from, to }: PacketContent): number {
    if (channel === undefined) return ALONE;
    const text = `${channel} ${from}>${to}`;
    return this.names.includes(text) ? this.names.indexOf(text) : this.names.push(text) - 1;
  }

  /** Alone: as in any bag; in a channel: behind what is in it. */
  protected override isBehind(other: number, packet: number): boolean {
    if (this.cluster.connections === null) return super.isBehind(other, packet);
    const a = this.channelOf(other);
    const b = this.channelOf(packet);
    if (a === b) return a === ALONE && super.isBehind(other, packet);
    return a < this.lateChannels || b < this.lateChannels ? a > b : this.names[a]! > this.names[b]!;
  }

  protected override contentHash(net: number): number {
    let sum = 0;
    let run = 1;
    let last = ALONE;
    for (let place = 0; place < this.length(net); place++) {
      const packet = this.at(net, place);
      const channel = this.channelOf(packet);
      if (channel !== last || channel === ALONE) {
        sum = (sum + run) | 0;
        run = 1;
      }
      run = mix(run, this.itemHash(packet, place));
      last = channel;
    }
    return mix((sum + run) | 0, this.length(net));
  }
}
