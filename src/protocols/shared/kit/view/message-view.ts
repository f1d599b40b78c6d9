/** Builds message views from a table of a protocol's messages. Client messages look the same in every protocol. */
import type { CommandLanguage } from '#model/spec.ts';
import type { MessageView } from '#model/view.ts';
import { isClientAnswer, isClientCall, type ClientMessage } from '#protocols/shared/client/node/wire.ts';
import { clientMessageView } from '#protocols/shared/client/view/view.ts';
import type { ClientStrings } from '#protocols/shared/client/strings/en.ts';
import { writeValue, type Notation } from '#model/value-text.ts';
import { fieldsOfMessage } from './view.ts';

type Typed = { readonly type: string };
type Said<M, T> = T | ((message: M) => T);

/**
 * The appearance of one message type. A field is a function if it depends on the message. `W` is the view's strings.
 */
interface Look<M, W> {
  /** Defaults to a request. */
  readonly kind?: Said<M, MessageView['kind']>;
  /** Omitted if the message is neither a yes nor a no. */
  readonly answer?: Said<M, MessageView['answer']>;
  /** `name` is the message's display name, which is also the default label. */
  readonly label?: (message: M, name: string, strings: W) => string;
}

interface Parts<M extends Typed, W> {
  readonly commands: CommandLanguage;
  readonly looks: {
    readonly [T in Exclude<M, ClientMessage>['type']]: Look<Extract<M, { readonly type: T }>, W>;
  };
  /** It also applies to what the protocol adds to client messages. */
  readonly fields: Notation<W>;
  /** What the paper calls a field. Null leaves out one that means nothing in this message. */
  readonly titleOf?: (field: string, message: M) => string | null;
  /** Returns the message's epoch, or null if it has none. Defaults to its ballot. */
  readonly epoch?: (message: Exclude<M, ClientMessage>) => number | null;
}

/** The strings that a view must provide for messages. A label can be a function of the message. */
interface Strings {
  readonly labels: { readonly [type: string]: string | ((message: never) => string) };
}

export function messageViews<M extends Typed, W extends Strings>({
  commands,
  looks,
  fields,
  titleOf = (field) => field,
  epoch = ballotIn,
}: Parts<M, W>) {
  const valueTextIn = (view: W) => (name: string, value: unknown) => writeValue(name, value, fields, view);
  const messageView = (
    message: M,
    { client, view }: { readonly client: ClientStrings; readonly view: W },
  ): MessageView => {
    if (isClientCall(message) || isClientAnswer(message))
      return clientMessageView(message, commands, client, valueTextIn(view));
    const type = message.type as keyof typeof looks;
    const { kind = 'request', answer = null, label } = looks[type] as unknown as Look<M, W>;
    const name = view.labels[type]!;
    const text = typeof name === 'string' ? name : name(message as never);
    return {
      type,
      label: label === undefined ? text : label(message, text, view),
      kind: typeof kind === 'function' ? kind(message) : kind,
      answer: typeof answer === 'function' ? answer(message) : answer,
      epoch: epoch(message as Exclude<M, ClientMessage>),
      // A message may carry a whole store, and most callers need only its kind or its label.
      get fields() {
        return fieldsOfMessage(message, valueTextIn(view)).flatMap((field) => {
          const title = titleOf(field.name, message);
          return title === null ? [] : { ...field, name: title };
        });
      },
    };
  };
  return Object.assign(messageView, { valueTextIn });
}

function ballotIn(message: Typed): number | null {
  const { ballot = 0 } = message as Typed & { readonly ballot?: number };
  return ballot > 0 ? ballot : null;
}
