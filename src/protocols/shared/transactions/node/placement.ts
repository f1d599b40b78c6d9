/**
 * Assigns keys to participants in a predictable way, so that the user can tell which servers a transaction involves.
 */
import { filtered } from '#base/copies.ts';
import { rememberLatest } from '#base/latest.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import { LIMITS } from '#model/world.ts';
import type { Operation } from './operations.ts';

/** The key that the first participant owns. */
const FIRST = 'x';

/**
 * The owner of a key, based on its first letter: x belongs to the first participant, y to the second, z to the third,
 * and so on, wrapping around. Letters before x count backwards, so w belongs to the last.
 */
export function ownerOf(key: string, participants: readonly NodeId[]): NodeId {
  const count = participants.length;
  const distance = (key.codePointAt(0) ?? 0) - FIRST.codePointAt(0)!;
  return participants[((distance % count) + count) % count]!;
}

/** One key for each participant. Consecutive letters have different owners. */
export function keysAcross(participants: readonly NodeId[]): readonly string[] {
  return ['x', 'y', 'z', 'w', 'v', 'u', 't', 's', 'r'].slice(0, participants.length);
}

/** The participants of a transaction, in cluster order. */
export function participantsOf(ops: readonly Operation[], participants: readonly NodeId[]): readonly NodeId[] {
  return filtered(participants, (node) => ops.some(({ key }) => ownerOf(key, participants) === node));
}

/** The operations of a transaction that belong to one participant, in order. */
export function shareOf(
  ops: readonly Operation[],
  node: NodeId,
  participants: readonly NodeId[],
): readonly Operation[] {
  return filtered(ops, ({ key }) => ownerOf(key, participants) === node);
}

/** Cached, because consecutive steps look up the same transaction several times. */
const partsOf = rememberLatest((tid: string) => {
  const dot = tid.lastIndexOf('.');
  return { name: tid.slice(0, dot), seq: Number.parseInt(tid.slice(dot + 1), 10) };
});

/**
 * A small number for a transaction, derived from the list of clients and used for colouring. Returns 0 if it does not
 * belong to a client.
 */
export function numberOf(tid: string, clients: readonly NodeId[]): number {
  const { name, seq } = partsOf(tid);
  const client = clients.indexOf(name);
  return client < 0 || !(seq > 0) ? 0 : (seq - 1) * clients.length + client + 1;
}

/** The client and operation number of a transaction. `c1.3/2` is a retry of c1's third operation. */
export function requestOf(tid: string): { readonly client: NodeId; readonly seq: number } {
  const slash = tid.indexOf('/');
  const dot = tid.lastIndexOf('.', slash < 0 ? Infinity : slash);
  return dot < 0
    ? { client: tid, seq: 0 }
    : { client: tid.slice(0, dot), seq: Number.parseInt(tid.slice(dot + 1), 10) };
}

export function operationOf({ tid }: { readonly tid: string }): OpId {
  const { client, seq } = requestOf(tid);
  return `${client}.${seq}`;
}

/**
 * Like `numberOf`, for when the list of clients is unknown, as on a message. It assumes the maximum number of clients,
 * named c1, c2 and so on.
 */
export function numberIn(tid: string): number {
  const { client, seq } = requestOf(tid);
  const place = Number(client.slice(1));
  return place >= 1 && place <= LIMITS.clients && seq > 0 ? (seq - 1) * LIMITS.clients + place : 0;
}

/** A colour number derived from the id alone, so that any view can colour a message however the clients are named. */
export function colourOf(tid: string): number {
  const { client, seq } = requestOf(tid);
  return (seq - 1) * LIMITS.clients + (Number.parseInt(client.replace(/\D/g, ''), 10) || 1);
}

/** The name of the transaction with that number: `c1.3`. It is not known if the client has another kind of name. */
export function nameOf(number: number): string {
  if (number === 0) return '–';
  return `c${((number - 1) % LIMITS.clients) + 1}.${Math.floor((number - 1) / LIMITS.clients) + 1}`;
}
