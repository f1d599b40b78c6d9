/**
 * Reads a run of a student's Raft and translates its names (see `names.ts`) into those of the starter. Students may
 * restructure anything, so whatever cannot be read with certainty is undefined, and no rule is checked against it.
 */
import { canonical } from '#base/fingerprint.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Moment, NodeRecord } from '#model/world.ts';

export type Fields = { readonly [name: string]: unknown };
export interface Entry {
  readonly term: number;
  readonly request?: { readonly client?: unknown; readonly seq?: unknown } | null;
}
export type Log = readonly Entry[];

/** The file's name for each of the starter's. */
export type Renaming = { readonly [usual: string]: string | undefined };

export interface Names {
  readonly state: Renaming;
  readonly entry: Renaming;
  readonly roles: ReadonlyMap<unknown, string>;
  /** By the file's type of message. */
  readonly messages: ReadonlyMap<unknown, { readonly type: string; readonly fields: Renaming }>;
  /** The election timer keeps running, and checks when it fires whether the leader has been heard. */
  readonly pollsTimer: boolean;
  readonly missing: readonly string[];
}

/** A server's memory, or its disk while it is down. */
export interface Server {
  /** As the file names them. */
  readonly fields: Fields;
  readonly term: number | undefined;
  readonly votedFor: NodeId | null | undefined;
  readonly role: unknown;
  readonly log: Log | undefined;
}

export interface Step {
  readonly seq: number;
  readonly now: number;
  readonly node: NodeId;
  /** A torn step ends in a crash, so `after` is the disk. */
  readonly kind: 'start' | 'timer' | 'message' | 'torn';
  readonly before: Server;
  readonly after: Server;
  /** The message that the server handled, and its sender. Both are empty if there was none. */
  readonly message: Fields;
  readonly from: NodeId;
  /** The step of another server that sent the message. */
  readonly cause: Step | undefined;
  readonly sent: readonly { readonly to: NodeId; readonly message: Fields }[];
  /** The first message that went back to the sender, or an empty one. */
  readonly response: Fields;
  /** The bounds of the timeout, if the step restarted the election timer. */
  readonly timeout: readonly [number, number] | undefined;
  readonly hasElectionTimer: boolean;
  /** The term that the server won in this step. */
  readonly won: number | undefined;
  /** The highest index that it applied in this step, or 0. */
  readonly applied: number;
}

export interface RaftRun {
  readonly servers: readonly NodeId[];
  readonly majority: number;
  readonly clientsRetry: boolean;
  readonly steps: readonly Step[];
}

export const termAt = (log: Log, index: number): number => log[index - 1]?.term ?? 0;
export const termsOf = (log: Log): string => `[${log.map(({ term }) => term).join(' ')}]`;
export const numberIn = (fields: Fields, name: string): number | undefined =>
  typeof fields[name] === 'number' ? fields[name] : undefined;

export function isLog(value: unknown): value is Log {
  return Array.isArray(value) && value.every((entry: Entry | null) => typeof entry?.term === 'number');
}

function rename(fields: Fields, names: Renaming = {}): Fields {
  const found = Object.entries(names).filter(([usual, own]) => own !== undefined && own !== usual && own in fields);
  return found.length === 0
    ? fields
    : { ...fields, ...Object.fromEntries(found.map(([usual, own]) => [usual, fields[own!]])) };
}

function readLog(value: unknown, names?: Names): unknown {
  return Array.isArray(value) ? value.map((entry) => rename(Object(entry), names?.entry)) : value;
}

function readMessage(message: Fields, names?: Names): Fields {
  const known = names?.messages.get(message['type']);
  if (known === undefined) return message;
  const fields = rename(message, known.fields);
  return { ...fields, type: known.type, entries: readLog(fields['entries'], names) };
}

function readServer(fields: Fields, readsLogs: boolean, names?: Names): Server {
  const usual = rename(fields, names?.state);
  const { votedFor, role } = usual;
  const log = readsLogs ? readLog(usual['log'], names) : undefined;
  return {
    fields,
    term: numberIn(usual, 'currentTerm'),
    votedFor: votedFor === null || (typeof votedFor === 'string' && /^n\d+$/.test(votedFor)) ? votedFor : undefined,
    role: names?.roles.get(role) ?? role,
    log: isLog(log) ? log : undefined,
  };
}

function kindOf({ packet, node, world }: Moment, was: NodeRecord): Step['kind'] {
  if (world.nodes[node!]!.state === null) return 'torn';
  if (was.state === null) return 'start';
  return packet === null ? 'timer' : 'message';
}

/** Logs are read only before the event `logsUntil`. */
export function collectSteps(
  plugin: OwnPlugin,
  servers: readonly NodeId[],
  moments: readonly Moment[],
  names?: Names,
  logsUntil = 0,
): Step[] {
  const steps = new Map<number, Step>();
  const read = (record: NodeRecord, seq: number): Server => readServer(plugin.fieldsOf(record), seq < logsUntil, names);
  for (const [seq, moment] of moments.entries()) {
    const { node, packet, effects, world } = moment;
    if (node === null || !servers.includes(node)) continue;
    const [was, is] = [moments[seq - 1]!.world.nodes[node]!, world.nodes[node]!];
    const kind = kindOf(moment, was);
    if (effects.length === 0 && kind !== 'start') continue;
    const facts = effects.flatMap((effect) => (effect.type === 'fact' ? [effect.fact] : []));
    const sent = effects
      .filter((effect) => effect.type === 'send')
      .map(({ to, message }) => ({ to, message: readMessage(message as Fields, names) }));
    steps.set(seq, {
      seq,
      now: world.now,
      node,
      kind,
      before: read(was, seq),
      after: read(is, seq),
      message: readMessage((packet?.message ?? {}) as Fields, names),
      from: packet?.from ?? '',
      cause: packet === null ? undefined : steps.get(packet.seq),
      sent,
      response: sent.find(({ to }) => to === packet?.from)?.message ?? {},
      timeout: effects.filter((effect) => effect.type === 'setTimer').find(({ timer }) => timer === 'election')?.after,
      hasElectionTimer: 'election' in is.timers,
      won: facts.find((fact) => fact.type === 'leads')?.epoch,
      applied: Math.max(0, ...facts.map((fact) => (fact.type === 'decides' ? fact.slot : 0))),
    });
  }
  return [...steps.values()];
}

/** Whether the step is consistent with a log whose first entry has index 1. */
function countsFromOne({ kind, after: { log }, sent }: Step): boolean {
  if (log === undefined || kind === 'torn') return true;
  if (log[0]?.term === 0) return false;
  return sent.every(({ message }) => {
    const previous = numberIn(message, 'prevLogIndex');
    if (previous === undefined || message['type'] !== 'AppendEntries') return true;
    return previous >= 0 && termAt(log, previous) === message['prevLogTerm'];
  });
}

/** Without compaction, a running server loses its first entry only to an AppendEntries that starts there. */
function compacts({ kind, before, after, message, applied }: Step): boolean {
  if (kind === 'start' || before.log === undefined || after.log === undefined) return false;
  if (kind === 'torn' && applied === 0) return false;
  if (applied > after.log.length) return true;
  return before.log.length > 0 && message['prevLogIndex'] !== 0 && canonical(before.log[0]) !== canonical(after.log[0]);
}

/** Once a log has been compacted, its positions are no longer indices. */
export function readSteps(
  plugin: OwnPlugin,
  servers: readonly NodeId[],
  moments: readonly Moment[],
  names: Names,
): Step[] {
  const steps = collectSteps(plugin, servers, moments, names, Infinity);
  const compaction = steps.find(compacts)?.seq ?? Infinity;
  const logsUntil = steps.every((step) => step.seq >= compaction || countsFromOne(step)) ? compaction : 0;
  return logsUntil === Infinity ? steps : collectSteps(plugin, servers, moments, names, logsUntil);
}

/** The term of the handled message, if it has this type and carries its sender's real term, which a pre-vote does not. */
export function termOfMessage({ message, cause }: Step, type: string): number | undefined {
  return message['type'] === type && message['term'] === cause?.after.term ? numberIn(message, 'term') : undefined;
}
