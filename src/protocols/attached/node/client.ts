/** A client as Maelstrom has them: it sends a request once, and waits for the reply until a timeout. */
import { withKey, withoutKey } from '#base/table.ts';
import type { Input, NodeId } from '#model/protocol.ts';
import { isRead, resultOf, type Request } from './requests.ts';
import { messageOf, type AttachedTurn, type ClientState, type Message } from './state.ts';

type ClientTurn = AttachedTurn<ClientState>;

export function stepClient(turn: ClientTurn, input: Input<Message>, parse: (command: string) => Request): void {
  if (input.type === 'request') send(turn, parse(input.command), input.to ?? turn.state.env.servers[0]!);
  else if (input.type === 'message') receive(turn, input.from, input.message);
  else if (input.type === 'timer') giveUp(turn, input.timer.slice('timeout:'.length));
}

function send(turn: ClientTurn, request: Request, to: NodeId): void {
  const { state } = turn;
  state.requests += 1;
  const op = `${state.env.self}.${state.requests}`;
  state.waiting = withKey(state.waiting, op, { to, body: request.body });
  turn.persist({ kind: 'client', requests: state.requests });
  turn.invoke(op, { ...request, server: to });
  turn.send(to, messageOf({ ...request.body, msg_id: state.requests }));
  turn.setTimer(`timeout:${op}`, state.env.config['clientTimeout'] as number);
}

function receive(turn: ClientTurn, from: NodeId, { body }: Message): void {
  const { state } = turn;
  const id = body['in_reply_to'];
  if (typeof id !== 'number' || id < 1 || id > state.requests) return turn.note('not-a-reply', { from });
  const op = `${state.env.self}.${id}`;
  const request = state.waiting[op];
  if (request === undefined) return turn.note('late-reply', { from, op });
  state.waiting = withoutKey(state.waiting, op);
  turn.cancelTimer(`timeout:${op}`);
  turn.reply(op, ...resultOf(request.body, body));
}

/** A read that nobody answered has failed; anything else may have taken effect. */
function giveUp(turn: ClientTurn, op: string): void {
  const { to, body } = turn.state.waiting[op]!;
  const outcome = isRead(body) ? 'fail' : 'unknown';
  turn.state.waiting = withoutKey(turn.state.waiting, op);
  turn.note('timed-out', { op, to, outcome });
  turn.reply(op, outcome, null);
}
