/** Collects enough parts of some chunks to decode them. Clients do this to read, and chunk servers to repair. */
import { fromHex } from '#chunking/bytes.ts';
import type { Parts } from '#chunking/reed-solomon.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Layout } from './settings.ts';
import type { Fetch, FetchedCopy, LocatedChunk, Message } from './state.ts';

type Sender = { send(to: NodeId, message: Message): void };

/** Keeps the parts that an earlier attempt has already fetched. */
export function startFetch(chunk: LocatedChunk, { parts }: Layout, earlier?: Fetch): Fetch {
  return { ...chunk, parts: earlier?.parts ?? Array<null>(parts).fill(null), pending: [] };
}

export function isComplete({ parts }: Fetch, { code }: Layout): boolean {
  return parts.filter((part) => part !== null).length >= code.data;
}

export function partsOf({ parts }: Fetch): Parts {
  return parts.map((part) => (part === null ? null : fromHex(part)));
}

/**
 * Requests as few parts as possible, with one message per server. For the fetches that are being retried it requests all
 * that are missing, because it cannot tell which servers will respond.
 */
export function requestParts<F extends Fetch>(
  turn: Sender,
  fetches: readonly F[],
  layout: Layout,
  isRetry: (fetch: F) => boolean = () => false,
): readonly F[] {
  const requests = new Map<NodeId, Set<number>>();
  const next = fetches.map((fetch) => {
    if (isComplete(fetch, layout)) return fetch;
    const pending = [...fetch.pending];
    const expected = new Set([...fetch.parts.keys()].filter((part) => fetch.parts[part] !== null));
    for (const { id, part } of fetch.copies) if (pending.includes(id)) expected.add(part);
    for (const { id, part, server } of fetch.copies) {
      const isNeeded = isRetry(fetch) || (!expected.has(part) && expected.size < layout.code.data);
      if (!isNeeded || fetch.parts[part] !== null) continue;
      expected.add(part);
      pending.push(id);
      requests.set(server, (requests.get(server) ?? new Set<number>()).add(id));
    }
    return { ...fetch, pending };
  });
  for (const [server, ids] of requests) turn.send(server, { type: 'ReadCopies', ids: [...ids] });
  return next;
}

/** A copy that its server cannot supply is no longer a source, so the next `requestParts` asks for another one. */
export function receiveParts<F extends Fetch>(fetch: F, received: readonly FetchedCopy[]): F {
  for (const { id, data } of received) {
    const source = fetch.copies.find((copy) => copy.id === id);
    if (source === undefined) continue;
    const pending = fetch.pending.filter((other) => other !== id);
    fetch =
      data === null
        ? { ...fetch, pending, copies: fetch.copies.filter((copy) => copy !== source) }
        : { ...fetch, pending, parts: fetch.parts.with(source.part, data) };
  }
  return fetch;
}
