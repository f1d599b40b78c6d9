/**
 * The protected resource, which stores one list per lock for clients to read and write. It is not part of the lock
 * service, and knows only what a request carries: a fencing token, a grant ID and a version.
 *
 * Reads carry the token too, or an old holder could write between the new holder's read and its write. The protection
 * is a setting, because each of the three prevents lost updates alone: with all at once, switching one rule off would
 * never violate anything.
 */
import { withField } from '#base/copies.ts';
import type { Env, Input, Millis, NodeId, Step, Params } from '#model/protocol.ts';
import { NamedTurn } from '#protocols/shared/kit/node/turn.ts';
import { changed, type Access, type LockChange, type LockClaims, type Refusal } from './claims.ts';
import { ruleOn, type ResourceNotes } from './notes.ts';
import { protectionOf } from './settings.ts';

export interface Item {
  /** The IDs of the operations that have appended to the list, separated by spaces. */
  readonly value: string;
  readonly version: number;
  /** The highest token that it has seen. */
  readonly highest: number;
  /** The grant that read it last. */
  readonly owner: string | null;
}

export const NO_ITEM: Item = { value: '', version: 0, highest: 0, owner: null };

export interface ResourceDisk {
  readonly kind: 'resource';
  readonly items: { readonly [lock: string]: Item };
  /** The latest operation of each client, so that a repeated request is not executed again. */
  readonly latest: {
    readonly [client: NodeId]: { readonly seq: number; readonly did: 'read' | 'written' | 'refused' };
  };
}

export const NO_LISTS: ResourceDisk = { kind: 'resource', items: {}, latest: {} };

export interface ResourceState extends ResourceDisk {
  readonly env: Env;
}

/** `seq` is the number of the client's operation. */
type Request = { readonly seq: number; readonly lock: string; readonly grant: string; readonly token: number | null };
type Read = { readonly type: 'ResourceRead' } & Request;
type Write = { readonly type: 'ResourceWrite'; readonly version: number; readonly value: string } & Request;

export type ResourceRequest = Read | Write;

export type ResourceMessage =
  | ResourceRequest
  | { readonly type: 'ResourceValue'; readonly seq: number; readonly value: string; readonly version: number }
  | { readonly type: 'ResourceWritten'; readonly seq: number }
  | { readonly type: 'ResourceRefused'; readonly seq: number };

export function isResourceMessage(message: { readonly type: string }): message is ResourceMessage {
  return message.type.startsWith('Resource');
}

type ResourceTurn = NamedTurn<ResourceState, ResourceMessage, ResourceDisk, ResourceNotes, never, LockClaims>;
type Result = Step<ResourceState, ResourceMessage, ResourceDisk>;

export function bootResource(env: Env, disk: ResourceDisk | null, clock: Millis): Result {
  const turn: ResourceTurn = new NamedTurn({ ...(disk ?? NO_LISTS), env }, clock);
  // Writing an initial disk identifies this node as the resource even while it is down.
  if (disk === null) turn.persist(NO_LISTS);
  if (disk !== null && protectionOf(env) === 'token')
    turn.note('resource-restarted', { kept: ruleOn(env, 'persist-highest') });
  return turn.end();
}

/** `holds` is false if the lock service has reported that the request's grant has ended. */
export function stepResource(state: ResourceState, input: Input<{ readonly type: string }>, holds = true): Result {
  const { kind, items, latest, env } = state;
  const turn: ResourceTurn = new NamedTurn(state, input.clock, { kind, items, latest, env });
  if (input.type === 'request') turn.note('not-a-lock-server', { text: input.command });
  if (input.type === 'message' && isResourceMessage(input.message) && 'lock' in input.message)
    onRequest(turn, input.from, input.message, holds);
  return turn.end();
}

/** The result of a request for lists that the lock service stores itself. */
export interface Served {
  readonly lists: ResourceDisk;
  readonly notes: readonly { readonly note: string; readonly with: Params }[];
  /** The changes to claim once `lists` is durable. */
  readonly changes: readonly LockChange[];
  readonly answer: ResourceMessage | null;
}

/**
 * With the protection `transaction`, the service checks the lock and serves the request in one step. `holds` is the
 * result of that check.
 */
export function serveInService(
  env: Env,
  lists: ResourceDisk,
  client: NodeId,
  request: ResourceRequest,
  holds: boolean,
): Served {
  const turn: ResourceTurn = new NamedTurn({ ...lists, env }, 0);
  onRequest(turn, client, request, holds);
  const [{ items, latest }, effects] = turn.end();
  return {
    lists: { kind: 'resource', items, latest },
    notes: effects.filter((effect) => effect.type === 'note'),
    changes: effects.flatMap((effect) =>
      effect.type === 'fact' && effect.fact.type === 'claims' ? (effect.fact.with as LockClaims['locks']).changes : [],
    ),
    answer: effects.find((effect) => effect.type === 'send')?.message ?? null,
  };
}

function onRequest(turn: ResourceTurn, client: NodeId, request: ResourceRequest, holds: boolean): void {
  if (isOver(turn, client, request)) return;
  if (!holds) {
    if (protectionOf(turn.state.env) === 'transaction')
      turn.note('not-the-holder', { client, lock: request.lock, write: request.type === 'ResourceWrite' });
    refuse(turn, client, request, { check: 'holder' });
  } else if (request.type === 'ResourceRead') onRead(turn, client, request);
  else onWrite(turn, client, request);
}

/** A finished operation gets the same response again, or none if the client has started a later one. */
function isOver(turn: ResourceTurn, client: NodeId, { seq, lock }: Request): boolean {
  const latest = turn.state.latest[client];
  if (latest === undefined || seq > latest.seq || (seq === latest.seq && latest.did === 'read')) return false;
  if (seq < latest.seq) turn.note('resource-ignores', { client, lock });
  else {
    const accepted = latest.did === 'written';
    turn.note('resource-repeats', { client, lock, accepted });
    turn.send(client, { type: accepted ? 'ResourceWritten' : 'ResourceRefused', seq });
  }
  return true;
}

/** Reads are fenced too. Otherwise a former holder could write between the new holder's read and its write. */
function onRead(turn: ResourceTurn, client: NodeId, read: Read): void {
  const { env, items, latest } = turn.state;
  const { seq, lock, token, grant } = read;
  const item = items[lock] ?? NO_ITEM;
  const protection = protectionOf(env);
  const fences = protection === 'token' && token !== null && ruleOn(env, 'fence-reads');
  const owns = protection === 'owner' && ruleOn(env, 'owner-check');
  if (fences && token < item.highest) {
    turn.note('stale-token', { client, lock, token, highest: item.highest, write: false });
    return refuse(turn, client, read, { check: 'token', highest: item.highest });
  }
  // A repeated read must not make its client the owner again, because the client may use the first response.
  if (owns && latest[client]?.seq === seq && item.owner !== grant) {
    turn.note('other-owner', { client, lock, write: false });
    return refuse(turn, client, read, { check: 'owner' });
  }
  turn.note('resource-read', {
    client,
    lock,
    token,
    value: item.value,
    marks: fences ? 'token' : owns ? 'owner' : null,
  });
  store(turn, client, read, 'read', { ...item, ...(fences && { highest: token }), ...(owns && { owner: grant }) });
  turn.send(client, { type: 'ResourceValue', seq, value: item.value, version: item.version });
}

function onWrite(turn: ResourceTurn, client: NodeId, write: Write): void {
  const { seq, lock, token, value } = write;
  const item = turn.state.items[lock] ?? NO_ITEM;
  const refusal = checkWrite(turn, client, write, item);
  if (refusal !== null) return refuse(turn, client, write, refusal);
  const highest = protectionOf(turn.state.env) === 'token' ? Math.max(item.highest, token ?? 0) : 0;
  const overwritten = missingIn(value, item.value);
  turn.note('resource-written', { client, lock, value, overwritten });
  store(turn, client, write, 'written', { ...item, value, version: item.version + 1, highest }, { overwritten });
  turn.send(client, { type: 'ResourceWritten', seq });
}

/** An equal token is fine: a holder may write more than once. */
function checkWrite(
  turn: ResourceTurn,
  client: NodeId,
  write: Write,
  { highest, owner, version }: Item,
): Refusal | null {
  const { env } = turn.state;
  const { lock, token } = write;
  switch (protectionOf(env)) {
    case 'token':
      if (!ruleOn(env, 'fence-writes') || token === null || token >= highest) return null;
      turn.note('stale-token', { client, lock, token, highest, write: true });
      return { check: 'token', highest };
    case 'owner':
      if (!ruleOn(env, 'owner-check') || owner === write.grant) return null;
      turn.note('other-owner', { client, lock, write: true });
      return { check: 'owner' };
    case 'version':
      if (!ruleOn(env, 'version-check') || version === write.version) return null;
      turn.note('other-version', { client, lock, read: write.version, version });
      return { check: 'version', read: write.version, version };
    case 'transaction':
      return null;
  }
}

function missingIn(value: string, before: string): readonly string[] {
  // Not `startsWith`: it compares character by character, and the list grows with the run.
  if (before === '' || (value[before.length] === ' ' && value.slice(0, before.length) === before)) return [];
  const kept = new Set(value.split(' '));
  return before.split(' ').filter((op) => !kept.has(op));
}

function refuse(turn: ResourceTurn, client: NodeId, request: Read | Write, refusal: Refusal): void {
  store(turn, client, request, 'refused', turn.state.items[request.lock] ?? NO_ITEM, { refusal });
  turn.send(client, { type: 'ResourceRefused', seq: request.seq });
}

function store(
  turn: ResourceTurn,
  client: NodeId,
  { type, seq, lock, grant, token }: Read | Write,
  did: ResourceDisk['latest'][NodeId]['did'],
  item: Item,
  outcome: Partial<Pick<Access, 'overwritten' | 'refusal'>> = {},
): void {
  const { state } = turn;
  state.items = { ...state.items, [lock]: item };
  state.latest = withField(state.latest, client, { seq, did });
  const items = ruleOn(state.env, 'persist-highest')
    ? state.items
    : Object.fromEntries(Object.entries(state.items).map(([name, one]) => [name, { ...one, highest: 0 }]));
  turn.persist({ kind: 'resource', items, latest: state.latest });
  const kind = type === 'ResourceRead' ? 'read' : 'write';
  const accepted = did !== 'refused';
  const [op, { value }] = [`${client}.${seq}`, item];
  turn.fact(
    changed({ type: 'accessed', kind, lock, client, op, grant, token, accepted, value, overwritten: [], ...outcome }),
  );
}
