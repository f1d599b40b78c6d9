/** A follower hands a client's request to the leader, and the leader's answer back to the client. */
import type { Env, NodeId, Setting } from '#model/protocol.ts';

type Typed = { readonly type: string };

export const FORWARDING = {
  key: 'forwarding',
  kind: 'switch',
  value: true,
  later: { since: 3, before: false },
} as const satisfies Setting;

export const forwards = ({ config }: Pick<Env, 'config'>) => config[FORWARDING.key] === true;

/** Who asks. `via`: the server that the client has asked, if that has forwarded the request. */
export type Origin = { readonly client: NodeId; readonly via?: NodeId };

export type Forwarding =
  | { readonly type: 'Forwarded'; readonly client: NodeId; readonly via: NodeId; readonly request: Typed }
  | { readonly type: 'Relayed'; readonly client: NodeId; readonly answer: Typed };

/** A message as a server acts on it, whichever way it came. */
export type Asked<M> = Exclude<M, Forwarding> & Origin;

interface Sender<M> {
  readonly env: Env;
  send(to: NodeId, message: M): void;
  note(note: 'relays-answer', params: { client: NodeId; leader: NodeId }): void;
}

/** null: it was an answer, and is on its way to its client. */
export function unwrap<M extends Typed>(turn: Sender<NoInfer<M>>, from: NodeId, message: M): Asked<M> | null {
  const outer = message as unknown as Forwarding;
  if (outer.type === 'Forwarded') return { ...outer.request, client: outer.client, via: outer.via } as Asked<M>;
  if (outer.type !== 'Relayed') return { ...message, client: from } as Asked<M>;
  turn.note('relays-answer', { client: outer.client, leader: from });
  turn.send(outer.client, outer.answer as M);
  return null;
}

/** An answer goes back through the server that the client has asked. */
export function answerTo<M extends Typed>(turn: Sender<M>, { client, via }: Origin, answer: NoInfer<M>): void {
  if (via === undefined || via === turn.env.self) turn.send(client, answer);
  else turn.send(via, { type: 'Relayed', client, answer } as unknown as M);
}
