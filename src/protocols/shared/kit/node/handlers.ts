/** Dispatches a server's input to a handler, by message type or by timer name. */
import type { Input, NodeId } from '#model/protocol.ts';
import {
  isClientAnswer,
  isClientCall,
  type ClientAnswer,
  type ClientCall,
  type ClientMessage,
} from '#protocols/shared/client/node/wire.ts';

type Typed = { readonly type: string };

/** `T` is the turn, `M` the union of all messages, and `N` the timer names. */
export interface Handlers<T, M extends Typed, N extends string> {
  readonly client: (turn: T, from: NodeId, call: ClientCall) => void;
  /** Handles the reply to a call that this server has forwarded. */
  readonly relay?: (turn: T, from: NodeId, answer: ClientAnswer) => void;
  readonly messages: {
    readonly [K in Exclude<M, ClientMessage>['type']]: (
      turn: T,
      from: NodeId,
      message: Extract<M, { readonly type: K }>,
    ) => void;
  };
  /** For a timer named `votes:c1.3`, the `votes` handler is called with `about` set to `c1.3`. */
  readonly timers: { readonly [K in N]: (turn: T, about: string) => void };
}

/** Ignores any input other than messages and timers, because user requests go to clients. */
export function handle<T, M extends Typed, N extends string>(
  turn: T,
  input: Input<M>,
  { client, relay, messages, timers }: Handlers<T, M, N>,
): void {
  if (input.type === 'timer') {
    const { timer } = input;
    const colon = timer.indexOf(':'); // Most names have no colon, and `split` would allocate on a hot path.
    return colon < 0 ? timers[timer as N](turn, '') : timers[timer.slice(0, colon) as N](turn, timer.slice(colon + 1));
  }
  if (input.type !== 'message') return;
  const { from, message } = input;
  if (isClientCall(message)) return client(turn, from, message);
  if (isClientAnswer(message)) return relay?.(turn, from, message);
  messages[message.type as keyof typeof messages](turn, from, message as never);
}
