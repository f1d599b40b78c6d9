/** The default view for a protocol that defines none. It shows the raw fields of states and messages. */
import type { CommandLanguage } from '#model/spec.ts';
import type { Plain, Protocol } from '#model/protocol.ts';
import type { MessageView, View } from '#model/view.ts';
import type { World } from '#model/world.ts';
import { clientMessageView } from '#protocols/shared/client/view/view.ts';
import { isClientAnswer, isClientCall } from '#protocols/shared/client/node/wire.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';
import type { DefaultStrings } from '#protocols/shared/kit/strings/en.ts';
import { downNode, fieldsOfMessage, viewOf } from './view.ts';

type Kind = { readonly kind: 'server' | 'client' };

const textOf = (value: Plain): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** The state of a server, without its environment, which never changes. */
export function ownFields(state: object | null): { readonly [field: string]: Plain } {
  const { kind: _, env: __, ...own } = (state ?? {}) as { readonly [field: string]: Plain };
  return own;
}

export function plainView<S extends Kind, M extends { readonly type: string }, D extends Kind>(
  { leads }: Pick<Protocol<S, M, D>, 'leads'>,
  commands: CommandLanguage,
  strings: DefaultStrings,
): View<S, M, D, unknown> {
  return viewOf<S, M, D, unknown>({
    strings: { client: strings.client, view: strings },
    commands,
    server(record) {
      const state = memoryOf(record);
      const fields = Object.entries(ownFields(latestOf(record))).map(
        ([name, value]) => ({ name, value: textOf(value), on: state === null ? 'disk' : 'memory' }) as const,
      );
      if (state === null) return downNode(strings.down, fields);
      const epoch = leads(state);
      const [role, tone] =
        epoch === null ? ([strings.server, 'following'] as const) : ([strings.leader, 'leading'] as const);
      return { role, tone, epoch, timer: Object.keys(record.timers)[0] ?? null, fields };
    },
    message: (message) =>
      isClientCall(message) || isClientAnswer(message)
        ? clientMessageView(message, commands, strings.client)
        : plainMessage(message),
    panels: ({ world }) => [{ type: 'table', id: 'state', ...strings.panel, ...tableOf(world) }],
  });
}

function plainMessage(message: { readonly type: string }): MessageView {
  const { type } = message;
  const fields = fieldsOfMessage(message, (_name, value: Plain) => textOf(value));
  return { type, label: type, kind: 'request', answer: null, epoch: null, fields };
}

/** Builds a table with one row per running server and one column per field. */
function tableOf<S extends Kind, M, D extends Kind>({ nodes }: World<S, M, D>) {
  const up = Object.entries(nodes).flatMap(([node, record]) => {
    const state = memoryOf(record);
    return state === null ? [] : [{ node, own: ownFields(state) }];
  });
  const names = Object.keys(up[0]?.own ?? {});
  return {
    columns: ['', ...names],
    rows: up.map(({ node, own }) => ({ node, cells: [node, ...names.map((name) => textOf(own[name] ?? null))] })),
  };
}
