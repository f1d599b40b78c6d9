/** Which messages between servers are the same as an earlier one. A repetition can bring what a held original was to withhold. */
import { createHash } from 'node:crypto';
import { canonical } from '#base/fingerprint.ts';
import type { PacketId } from '#model/ids.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Body } from '#protocols/attached/node/json.ts';

/** What a message says. Which number its sender gives it is not part of that. */
export function contentOf(dest: string, { msg_id: _, ...content }: Body): string {
  return canonical([dest, content]);
}

export class Repetitions {
  private readonly originals = new Map<string, PacketId>();

  /** The first packet from this node with that destination and body. */
  originalOf(from: NodeId, dest: string, body: Body): PacketId | undefined {
    return this.originals.get(keyOf(from, dest, body));
  }

  add(from: NodeId, dest: string, body: Body, packet: PacketId): void {
    const key = keyOf(from, dest, body);
    if (!this.originals.has(key)) this.originals.set(key, packet);
  }
}

function keyOf(from: NodeId, dest: string, body: Body): string {
  return from + createHash('sha1').update(contentOf(dest, body)).digest('base64');
}
