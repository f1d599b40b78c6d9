/** Gives each message of a run its name (see `fault.ts`). */
import { typeWord } from '#app/tool-pages/attach/live/wire.ts';
import type { PacketId } from '#model/ids.ts';
import { linkId, type Moment, type Packet } from '#model/world.ts';
import type { Message } from '#protocols/attached/node/state.ts';
import type { MessageName } from './fault.ts';

export class MessageNames {
  private readonly counts = new Map<string, number>();
  private readonly names = new Map<PacketId, MessageName>();

  /** Call this with every moment, in order. Returns the packet sent in that moment, even if it was lost immediately. */
  add({ world, losses, effects }: Moment): Packet | null {
    if (!effects.some(({ type }) => type === 'send')) return null;
    const isNew = (packet: Packet) => packet.seq === world.seq;
    // A step of an attached node sends one message. A second packet is the network's copy.
    const packet = losses.map((loss) => loss.packet).find(isNew) ?? world.packets.slice(-2).find(isNew)!;
    const link = linkId(packet.from, packet.to);
    const type = typeWord((packet.message as Message).type);
    const count = (this.counts.get(`${link} ${type}`) ?? 0) + 1;
    this.counts.set(`${link} ${type}`, count);
    this.names.set(packet.id, { link, type, count });
    return packet;
  }

  /** Returns undefined for duplicates, which have no name. */
  of(packet: PacketId): MessageName | undefined {
    return this.names.get(packet);
  }
}

/** Whether a message matches a pattern, which may cover all messages of a type. */
export function matches(pattern: MessageName, { link, type, count }: MessageName): boolean {
  return pattern.link === link && pattern.type === type && (pattern.count === null || pattern.count === count);
}
