/** Which participant owns a key: predictable, so that a person who names keys knows whom the transaction will need. */
import { filtered } from '#base/copies.ts';
import { rememberLatest } from '#base/latest.ts';
import type { NodeId } from '#model/protocol.ts';
import { LIMITS } from '#model/world.ts';
import type { Operation } from './operations.ts';

/** The key that the first participant owns. */
const FIRST = 'x';

/**
 * The owner of a key, by its first letter: x belongs to the first participant, y to the second, z to the third, and so
 * on around; the letters before x count backwards, so that w belongs to the last.
 */
export function ownerOf(key: string, participants: readonly NodeId[]): NodeId {
  const count = participants.length;
  const distance = (key.codePointAt(0) ?? 0) - FIRST.codePointAt(0)!;
  return participants[((distance % count) + count) % count]!;
}

/** The participants of a transaction, in the order of the cluster. */
export function participantsOf(ops: readonly Operation[], participants: readonly NodeId[]): readonly NodeId[] {
  return filtered(participants, (node) => ops.some(({ key }) => ownerOf(key, participants) === node));
}

/** The operations of a transaction that concern one participant, in their order. */
export function shareOf(
  ops: readonly Operation[],
  node: NodeId,
  participants: readonly NodeId[],
): readonly Operation[] {
  return filtered(ops, ({ key }) => ownerOf(key, participants) === node);
}

/** A step asks several times about one transaction, and so do the steps after it. */
const partsOf = rememberLatest((tid: string) => {
  const dot = tid.lastIndexOf('.');
  return { name: tid.slice(0, dot), seq: Number.parseInt(tid.slice(dot + 1), 10) };
});

/** A small number for a transaction that everybody who knows the clients can work out: what colours it. 0: not of a client. */
export function numberOf(tid: string, clients: readonly NodeId[]): number {
  const { name, seq } = partsOf(tid);
  const client = clients.indexOf(name);
  return client < 0 || !(seq > 0) ? 0 : (seq - 1) * clients.length + client + 1;
}

/** Whose operation it was, and its number; `c1.3/2` is the third of c1, tried again. */
export function requestOf(tid: string): { readonly client: NodeId; readonly seq: number } {
  const dot = tid.indexOf('.');
  return dot < 0
    ? { client: tid, seq: 0 }
    : { client: tid.slice(0, dot), seq: Number.parseInt(tid.slice(dot + 1), 10) };
}

/** The same where nobody knows the clients, as on a message: there can be so many, and they are called c1, c2, …. */
export function numberIn(tid: string): number {
  const { client, seq } = requestOf(tid);
  const place = Number(client.slice(1));
  return place >= 1 && place <= LIMITS.clients && seq > 0 ? (seq - 1) * LIMITS.clients + place : 0;
}

/** A number from the name alone, so that every view of a message can colour it, whatever clients are called. */
export function colourOf(tid: string): number {
  const { client, seq } = requestOf(tid);
  return (seq - 1) * LIMITS.clients + (Number.parseInt(client.replace(/\D/g, ''), 10) || 1);
}

/** The name of the transaction with that number: `c1.3`. */
export function nameOf(number: number): string {
  return `c${((number - 1) % LIMITS.clients) + 1}.${Math.floor((number - 1) / LIMITS.clients) + 1}`;
}
