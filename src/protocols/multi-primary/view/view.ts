/** The appearance of servers and messages, and a node's state for the command line. */
import { toObject, type KeyTable } from '#base/key-table.ts';
import type { Table } from '#base/table.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Plain } from '#model/protocol.ts';
import type { View } from '#model/view.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { downNode, viewOf } from '#protocols/shared/kit/view/view.ts';
import { valueOf, winnerOf, type Copy } from '#protocols/multi-primary/node/copy.ts';
import { EMPTY_DISK, type Durable, type Message, type State } from '#protocols/multi-primary/node/state.ts';
import { vectorText, type Vector } from '#protocols/multi-primary/node/vector.ts';
import type { ViewStrings } from '#protocols/multi-primary/strings/en-view.ts';
import type { Strings } from '#protocols/multi-primary/strings/en.ts';
import { commands } from '#protocols/multi-primary/text/commands.ts';
import type { Observed } from '#protocols/multi-primary/verify/observer.ts';
import { copiesPanel, copyText } from './copies-panel.ts';

function tableText<T>(table: Table<T>, format: (value: T) => string, none: string): string {
  const entries = Object.entries(table).map(([key, value]) => `${key}: ${format(value)}`);
  return entries.join(', ') || none;
}

const storeText = (store: Table<Copy>, { copies, none }: ViewStrings) =>
  tableText(store, (copy) => copyText(copy, copies), none);

const messageView = messageViews<Message, ViewStrings>({
  commands,
  looks: {
    Replicate: {},
    SyncRequest: { kind: 'heartbeat' },
    SyncResponse: { kind: 'reply' },
  },
  fields: {
    copy: (copy: Copy, { copies }) => copyText(copy, copies),
    copies: storeText,
    vectors: (vectors: KeyTable<Vector>, { none }) => tableText(toObject(vectors), vectorText, none),
  },
});

export function multiPrimaryView(strings: Strings): View<State, Message, Durable, Observed> {
  const { view } = strings;
  return viewOf<State, Message, Durable, Observed>({
    strings,
    commands,
    server(record) {
      const { store } = latestOf(record) ?? EMPTY_DISK;
      const fields = [{ name: view.store, value: storeText(toObject(store), view), on: 'disk' }] as const;
      if (record.state === null) return downNode(view.down, fields);
      return { role: view.primary, tone: 'following', epoch: null, timer: 'sync', fields };
    },
    message: (message) => messageView(message, strings),
    panels: ({ world }, observed) => [copiesPanel(world, observed, view.copies)],
  });
}

/** For a server that is down, this reports what is on its disk. */
export const report: ProtocolPlugin<State, Message, Durable, Observed>['report'] = (record) => {
  const copies = Object.entries(toObject((latestOf(record) ?? EMPTY_DISK).store));
  const byKey = (read: (copy: Copy) => Plain | undefined) =>
    Object.fromEntries(copies.flatMap(([key, copy]) => (read(copy) === undefined ? [] : [[key, read(copy)!]])));
  return (
    clientReport(record, commands) ?? {
      status: record.status,
      role: record.state === null ? 'down' : 'primary',
      store: byKey(valueOf),
      vectors: byKey(({ vector }) => vector),
      timestamps: byKey((copy) => winnerOf(copy)?.at),
    }
  );
};
