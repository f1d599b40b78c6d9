/** The actions on the cards of clients and chunk servers. */
import type { ActionOffer, Actions } from '#model/actions.ts';
import { checksumOf } from '#protocols/file-store/node/content.ts';
import { metadataLog } from '#protocols/file-store/node/metadata.ts';
import type { Durable, Message, State } from '#protocols/file-store/node/state.ts';
import type { FileWorld } from '#protocols/file-store/verify/health.ts';
import { memoryOf } from '#protocols/shared/kit/verify/records.ts';
import { SAMPLES } from './actions.ts';

export const fileStoreActions: Actions<State, Message, Durable> = {
  offers(server, { world }) {
    const state = memoryOf(world.nodes[server]);
    if (state?.role !== 'chunks') return [];
    const hasIntactCopy = state.copies.some(({ data, checksum }) => checksumOf(data) === checksum);
    const destroy: ActionOffer = { kind: 'destroy', operation: 'destroy' };
    return hasIntactCopy ? [{ kind: 'corrupt', operation: 'corrupt' }, destroy] : [destroy];
  },
  clientOffers(_client, { world }) {
    const files = filesIn(world);
    const next = (['v1', 'v2'] as const).find((file) => !files.includes(file));
    const reads = files
      .slice(-1)
      .map((file): ActionOffer => ({ kind: 'fetch', about: file, operation: `read ${file}` }));
    if (next === undefined) return reads;
    return [{ kind: 'upload', about: next, operation: `upload ${next} ${SAMPLES[next]}` }, ...reads];
  },
};

/** The files that the running metadata servers know of. */
function filesIn({ nodes }: FileWorld): readonly string[] {
  const files = Object.values(nodes)
    .map(memoryOf)
    .flatMap((state) => (state?.role === 'metadata' ? metadataLog.machine(state.log).files : []));
  return [...new Set(files.map(({ name }) => name))];
}
