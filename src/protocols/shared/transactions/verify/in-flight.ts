/** The messages of a transaction that are still to come. */
import { linkId, type Packet, type World } from '#model/world.ts';
import type { TransactionId } from '#protocols/shared/transactions/node/operations.ts';

/** A packet that is held does not count, because it arrives only after a repair. */
export function packetsAbout<M>({ packets, links }: World, tid: TransactionId): readonly Packet<M>[] {
  return packets.filter(
    ({ from, to, message, held }) =>
      (message as { readonly tid?: TransactionId }).tid === tid && !held && links[linkId(from, to)]?.held !== true,
  ) as Packet<M>[];
}
