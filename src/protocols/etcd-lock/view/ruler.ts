/**
 * The revision ruler, which shows each key at its create revision and marks the oldest key of each lock with a crown.
 */
import type { RulerPanel } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { nameOf, type Store } from '#protocols/etcd-lock/node/state.ts';
import { queueOf } from '#protocols/etcd-lock/node/store.ts';
import type { EtcdStrings } from '#protocols/etcd-lock/strings/en.ts';
import type { Copy } from '#protocols/shared/locks/verify/sessions.ts';

type Strings = EtcdStrings['view']['ruler'];

/** Longer runs of revisions without a key are omitted. */
const LONGEST_GAP = 2;

export function rulerPanel(copy: Copy<Store> | undefined, clients: readonly NodeId[], strings: Strings): RulerPanel {
  const panel = { type: 'ruler', id: 'keys', title: strings.title, unit: strings.unit } as const;
  if (copy === undefined) return { ...panel, ticks: [], rows: [], caption: strings.empty };
  const { store } = copy;
  const revisions = revisionsShown(store);
  const ticks = revisions.map((revision): RulerPanel['ticks'][number] =>
    revision === null
      ? { label: strings.skipped, kind: 'skipped' }
      : { label: String(revision), kind: revision === store.revision ? 'latest' : 'plain' },
  );
  const rows = [...new Set(store.keys.map(({ lock }) => lock))].toSorted().map((lock) => ({
    label: strings.prefix(lock),
    items: queueOf(store, lock).map((key, older) => {
      const node = store.leases[key.lease]!.client;
      const [label, tick] = [nameOf(key), revisions.indexOf(key.createRevision)];
      const text = strings.key(label, node, key.createRevision, older);
      return { tick, node, client: clients.indexOf(node), label, crowned: older === 0, text };
    }),
  }));
  return { ...panel, ticks, rows, caption: strings.store(copy.node, store.revision, store.keys.length) };
}

/** Returns the revisions from the first to the current one, with null where some are omitted. */
function revisionsShown({ keys, revision }: Store): readonly (number | null)[] {
  const marked = [...new Set([...keys.map(({ createRevision }) => createRevision), revision])];
  return marked.flatMap((at, i) => {
    const from = (marked[i - 1] ?? 0) + 1;
    return at - from > LONGEST_GAP ? [null, at] : Array.from({ length: at - from + 1 }, (_, j) => from + j);
  });
}
