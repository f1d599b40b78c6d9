/**
 * Checks what an `audit` line expects of a client's request. It is all that a replay needs of the audit, because the
 * repairs and requests are in the run's script.
 */
import { countWhile } from '#base/binary-search.ts';
import { canonical } from '#base/fingerprint.ts';
import { append, at, replace, sequence, type Sequence } from '#base/sequence.ts';
import type { Expectation } from '#model/choice.ts';
import type { LoadClaims } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Effect, NodeId, OpId, Params, Plain } from '#model/protocol.ts';
import type { Moment, World } from '#model/world.ts';

/** The name under which a failed audit is reported, like a property. */
export const AUDIT = 'audit';

export interface AuditRequest {
  /** The event in which the client was given the command. */
  readonly seq: number;
  readonly client: NodeId;
  readonly server: NodeId;
  readonly command: string;
  /** Null until the client begins it. */
  readonly op: OpId | null;
  readonly reply?: { readonly isOk: boolean; readonly result: Plain; readonly from: NodeId | null };
}

export interface AuditRequests {
  /** In the order of their events. */
  readonly all: Sequence<AuditRequest>;
  /** The positions of those that have no reply yet. */
  readonly open: readonly number[];
}

export const NO_REQUESTS: AuditRequests = { all: sequence(), open: [] };

/** `other` is the server through which the request that `matches` names was sent. With `agrees`, only the servers are set. */
export type AuditFailure = Pick<AuditRequest, 'client' | 'server' | 'command'> & {
  readonly check: Expectation['check'];
  readonly result?: Plain;
  readonly expected?: Plain;
  readonly other?: NodeId;
};

interface Checked {
  readonly audit?: AuditRequests;
  readonly violated: readonly { readonly property: string; readonly seq: number; readonly params: Params }[];
}

/** Adds the audit's requests, and its failure if this moment shows one, to the results of the properties. */
export function checkAudit<T extends Checked>(
  plugin: ProtocolPlugin,
  state: T,
  known: AuditRequests | undefined,
  moment: Moment,
): T {
  const { choice, world } = moment;
  if (known === undefined && choice?.type !== 'audit') return state;
  const audit = recordRequests(known ?? NO_REQUESTS, moment);
  const expects = choice?.type === 'audit' ? (choice.expects ?? null) : null;
  const params =
    expects?.check === 'agrees' ? compareCopies(plugin, world) : expects && checkExpectation(audit, expects);
  const violated = params === null ? state.violated : [...state.violated, { property: AUDIT, seq: world.seq, params }];
  return audit === state.audit && params === null ? state : { ...state, audit, violated };
}

/** Returns two servers whose copies differ, or null. */
export function compareCopies({ copies }: ProtocolPlugin, world: World): Params | null {
  for (const group of copies?.(world) ?? []) {
    const odd = group.find(([, data]) => canonical(data) !== canonical(group[0]![1]));
    if (odd !== undefined) return { check: 'agrees', server: odd[0], other: group[0]![0] };
  }
  return null;
}

export function recordRequests(known: AuditRequests, moment: Moment): AuditRequests {
  const { choice, effects, node, packet, world } = moment;
  let { all, open } = known;
  if (choice?.type === 'request' && choice.to !== undefined) {
    const { node: client, to: server, command } = choice;
    open = [...open, all.length];
    all = append(all, { seq: world.seq, client, server, command, op: null });
  }
  for (const given of effects) {
    const effect = asOperation(given);
    if (effect.type === 'invoke') {
      const index = open.find((one) => at(all, one)!.client === node && at(all, one)!.op === null);
      if (index !== undefined) all = replace(all, index, { ...at(all, index)!, op: effect.op });
    }
    if (effect.type !== 'reply') continue;
    const reply = { isOk: effect.outcome === 'ok', result: effect.result, from: packet?.from ?? null };
    for (const index of open)
      if (at(all, index)!.op === effect.op) all = replace(all, index, { ...at(all, index)!, reply });
  }
  // A request stays open to the end of the step, because a load generator's claim comes before its actual reply.
  return all === known.all ? known : { all, open: open.filter((index) => at(all, index)!.reply === undefined) };
}

/** The request that a client was given in this event. */
export function requestAt({ all }: AuditRequests, event: number): AuditRequest | undefined {
  const index = countWhile(all.length, (one) => at(all, one)!.seq < event);
  const request = at(all, index);
  return request?.seq === event ? request : undefined;
}

/** A load generator whose requests carry no data records them only as claims. */
function asOperation(effect: Effect<unknown, unknown>): Effect<unknown, unknown> {
  if (effect.type !== 'fact' || effect.fact.type !== 'claims') return effect;
  const { id, outcome } = effect.fact.with as LoadClaims['request-ended'];
  if (effect.fact.claim === 'request-begun') return { type: 'invoke', op: id, command: null };
  return effect.fact.claim === 'request-ended'
    ? { type: 'reply', op: id, outcome: outcome === 'ok' ? 'ok' : 'fail', result: null }
    : effect;
}

/** Returns the details of the failure, or null if the expectation is met or names no request. */
export function checkExpectation(requests: AuditRequests, { event, check, value }: Expectation): AuditFailure | null {
  const request = requestAt(requests, event);
  if (request === undefined) return null;
  const { client, server, command, reply } = request;
  const failure = { check, client, server, command };
  if (reply?.isOk !== true) return { ...failure, check: 'succeeds' };
  if (check === 'succeeds') return null;
  if (check === 'stays') return reply.from === server ? null : failure;
  const other = check === 'matches' && typeof value === 'number' ? requestAt(requests, value) : undefined;
  const expected = (check === 'matches' ? other?.reply?.result : value) ?? null;
  const { result } = reply;
  return canonical(result) === canonical(expected)
    ? null
    : { ...failure, result, expected, other: other?.server ?? server };
}
