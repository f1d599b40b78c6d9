/** The views of clients and client messages, shared by all protocols. */
import type { CommandLanguage } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import type { Field } from '#model/panels/panels.ts';
import type { MessageView, NodeView } from '#model/view.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import type { ClientMessage } from '#protocols/shared/client/node/wire.ts';
import type { ClientStrings } from '#protocols/shared/client/strings/en.ts';
import { writeValue } from '#model/value-text.ts';

/** `state` is null if the client is down. */
export function clientView(state: ClientState | null, language: CommandLanguage, strings: ClientStrings): NodeView {
  const command = state?.current == null ? null : language.print(state.current.command);
  return {
    role: strings.role,
    tone: command === null ? 'idle' : 'blocked',
    epoch: null,
    timer: command === null ? null : 'deadline',
    badges: command === null ? [] : [strings.waiting(command)],
    fields: state === null ? [] : fieldsOf(state, language, strings),
    queue: queueOf(state, language),
  };
}

function fieldsOf(state: ClientState, language: CommandLanguage, strings: ClientStrings): readonly Field[] {
  const { fields: names, every, nothing } = strings;
  const memory = (name: string, value: string): Field => ({ name, value, on: 'memory' });
  return [
    { name: names.operations, value: String(state.operations), on: 'disk' },
    memory(names.current, state.current === null ? nothing : language.print(state.current.command)),
    memory(names.queue, queueOf(state, language).join(', ') || nothing),
    memory(names.server, state.server ?? nothing),
    memory(names.session, state.session === null ? nothing : String(state.session)),
    memory(names.workload, state.workload === null ? nothing : every(state.workload)),
  ];
}

function queueOf(state: ClientState | null, language: CommandLanguage): readonly string[] {
  return (state?.queue ?? []).map(({ command }) => language.print(command));
}

type Label<M> = (message: M, strings: ClientStrings, language: CommandLanguage) => string;

const LABELS: { readonly [T in ClientMessage['type']]: Label<Extract<ClientMessage, { readonly type: T }>> } = {
  RegisterClient: (_message, { labels }) => labels.register,
  ClientRegistered: ({ session }, { labels }) => labels.session(session),
  ClientRequest: ({ command }, _strings, language) => language.print(command),
  ClientReply: (reply, { statuses }) =>
    reply.status === 'ok' ? `✓ ${resultText(reply.result)}`.trimEnd() : statuses[reply.status],
};

export function clientMessageView(
  message: ClientMessage,
  language: CommandLanguage,
  strings: ClientStrings,
  write: (name: string, value: Plain) => string = writeValue,
): MessageView {
  const { type } = message;
  const label = LABELS[type] as Label<ClientMessage>;
  const answer = type !== 'ClientReply' ? null : message.status === 'ok' ? 'yes' : 'no';
  const valueOf = (name: string, value: Plain): string => {
    if (name === 'command' && value !== null) return language.print(value);
    return typeof value === 'string' ? value : write(name, value);
  };
  const fields = Object.entries(message)
    .filter(([name]) => name !== 'type')
    .map(([name, value]): Field => ({ name, value: valueOf(name, value as Plain), on: 'memory' }));
  return { type, label: label(message, strings, language), kind: 'client', answer, epoch: null, fields };
}
