/**
 * Reports a node's state in the literature's terms, for the command line and exports, and formats versions and rings as
 * text.
 */
import { EMPTY_TABLE, toObject } from '#base/key-table.ts';
import { joinPhrases } from '#base/prose.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import type { RingObserved } from '#protocols/ring/verify/observer.ts';
import { contents, memoryOf } from '#protocols/ring/verify/records.ts';
import { dvvText } from '#protocols/shared/conflicts/node/dvv.ts';
import { answerOf, type Item } from '#protocols/shared/conflicts/node/items.ts';
import { statusOf, versionOf, type Membership } from '#protocols/ring/node/membership.ts';
import type { Durable, Message, RingClientState, Slot, Slots, State } from '#protocols/ring/node/state.ts';
import { ringCommands } from '#protocols/ring/text/commands.ts';
import type { ViewStrings } from '#protocols/ring/strings/en-view.ts';

const NOTHING = { store: EMPTY_TABLE, hints: {}, ring: {} };

/** For a server that is down, this reports what is on its disk. */
export const ringReport: ProtocolPlugin<State, Message, Durable, RingObserved>['report'] = (record, id) => {
  const client = clientReport(record, ringCommands);
  if (client !== null) {
    const { contexts } = (record.state ?? {}) as Partial<RingClientState>;
    return { ...client, contexts: Object.keys(toObject(contexts)) };
  }
  const state = memoryOf(record);
  const { store, hints, ring } = contents(record) ?? NOTHING;
  return {
    status: record.status,
    role: state === null ? 'down' : statusOf(ring, id),
    store: mapped(toObject(store), valueIn),
    clocks: mapped(toObject(store), ({ item }) => clockText(item)),
    hints: mapped(hints, (slots: Slots) => mapped(toObject(slots), valueIn)),
    ring: mapped(ring, ({ status }) => status),
    ringVersion: versionOf(ring),
    suspects: state?.suspects ?? [],
    coordinates: Object.keys(state?.requests ?? {}),
  };
};

const valueIn = ({ item }: Slot) => answerOf(item);

function mapped<T>(table: { readonly [key: string]: T }, make: (value: T) => Plain): { readonly [key: string]: Plain } {
  return Object.fromEntries(Object.entries(table).map(([key, value]) => [key, make(value)]));
}

/** `n1 on the ring, n5 joining`. */
export function ringText(ring: Membership, { statuses }: ViewStrings): string {
  return joinPhrases(Object.entries(ring).map(([node, { status }]) => `${node} ${statuses[status]}`));
}

/** Formats a clock in dvvset notation, showing values for versions. † marks a tombstone. */
export function clockText(item: Item): string {
  return dvvText(item, ({ value, at }) => `${value ?? '†'}${item.entries.length === 0 ? `@${at}` : ''}`);
}
