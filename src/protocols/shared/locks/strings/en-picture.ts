/** English strings for the lock chart. */
import { joinList } from '#base/english.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';
import type { Disturbance, DisturbanceKind } from '#protocols/shared/locks/verify/disturbances.ts';
import type { AccessRecord, GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { Period } from '#protocols/shared/locks/verify/periods.ts';
import type { Ending, Refusal } from '#protocols/shared/locks/node/claims.ts';
import type { Mode } from '#protocols/shared/locks/node/commands.ts';
import { writerOf } from '#protocols/shared/locks/strings/list.ts';
import { englishDisturbances } from './en-properties.ts';

/** Every translation must have the same shape as the English strings. */
export type PictureStrings = typeof englishPicture;

/** A lock that a client holds or thinks it holds. `until` is its current expiry time. */
type Hold = {
  readonly client: NodeId;
  readonly lock: string;
  readonly mode: Mode;
  readonly token: number | null;
  readonly until: Millis | null;
};

const time = (millis: Millis) =>
  Math.abs(millis) < 1_000 ? `${Math.round(millis)} ms` : `${Math.round(millis) / 1_000} s`;
const untilText = (until: Millis | null) => (until === null ? '' : ` until ${time(until)}`);
const during = (from: Millis, to: Millis | null) =>
  to === null ? `since ${time(from)}` : `from ${time(from)} to ${time(to)}`;
const asReader = (mode: Mode) => (mode === 'shared' ? ' as a reader' : '');
const withToken = (token: number | null) => (token === null ? '' : ` with token ${token}`);
const serviceName = (server: NodeId | null) => server ?? 'the service';

const ENDINGS: { readonly [why in Ending]: string } = {
  released: 'was released',
  expired: 'expired',
  operator: 'was ended by an operator',
  removed: 'was removed by another request',
  lost: 'was lost by the service',
};

function whyRefused({ client, token }: AccessRecord, refusal: Refusal): string {
  if (refusal.check === 'token') return `its token ${token} is older than ${refusal.highest}`;
  if (refusal.check === 'version') return `it read version ${refusal.read}, and the list is at ${refusal.version}`;
  return refusal.check === 'owner' ? 'it is not the recorded owner' : `${client} does not hold the lock`;
}

export const englishPicture = {
  title: 'Locks',
  none: '–',
  time,
  /** `server` is the only lock server, or null if there are several. */
  summary: {
    noLock: 'No client has requested a lock yet.',
    free: (lock: string) => `No client holds ${lock}.`,
    released: (client: NodeId, lock: string, servers: readonly NodeId[]) =>
      `${client} has released ${lock}, but the release has not taken effect on ${list(servers)}.`,
    woken: (clients: readonly NodeId[]) => `The handover woke ${list(clients)}.`,
    sentence: (beliefs: readonly string[], service: readonly string[]) => `${list(beliefs)}; ${list(service)}.`,
    nobodyBelieves: (lock: string) => `No client thinks it holds ${lock}`,
    believes: ({ client, lock, mode, until }: Hold) =>
      `${client} thinks it holds ${lock}${asReader(mode)}${untilText(until)}`,
    paused: ({ client, lock, mode }: Hold) => `${client} is paused and still thinks it holds ${lock}${asReader(mode)}`,
    unsure: ({ client, lock }: Hold) => `${client} is unsure whether it holds ${lock}`,
    readers: (clients: readonly NodeId[], lock: string) => `${list(clients)} think they hold ${lock} as readers`,
    promised: (server: NodeId | null, clients: readonly NodeId[], until: Millis | null) =>
      `${serviceName(server)} has granted it to ${list(clients)}${untilText(until)}`,
    given: (server: NodeId | null, clients: readonly NodeId[], at: Millis | null) =>
      `${serviceName(server)} granted it to ${list(clients)}${at === null ? '' : ` at ${time(at)}`}`,
    ended: (client: NodeId, end: GrantRecord['end']) =>
      end === null ? `it is not granted to ${client}` : `${client}’s grant ${ENDINGS[end.why]} at ${time(end.at)}`,
    first: (client: NodeId, lock: string) => `${client} is first in the queue, so it holds ${lock}.`,
    /** `keeper` is the resource's server, or null if the lock service stores the list. */
    refused: (keeper: NodeId | null, access: AccessRecord, refusal: Refusal) =>
      `${keeper ?? 'The service'} refused ${access.client}’s ${access.kind}: ${whyRefused(access, refusal)}.`,
    overwrote: ({ client, token }: AccessRecord, victims: readonly NodeId[], erased: number | null) =>
      `${client}’s write${withToken(token)} overwrote ` +
      (victims.length === 1 ? `${victims[0]}’s update${withToken(erased)}.` : `the updates of ${list(victims)}.`),
    failed: (at: Millis, sentence: string) => `At ${time(at)}: ${sentence}`,
    wrongResult: 'A client got a result that violates the consistency guarantee.',
    down: (clients: readonly NodeId[]) => `Down: ${list(clients)}.`,
    waiting: (clients: readonly NodeId[]) => `Waiting: ${list(clients)}.`,
    other: (lock: string, clients: readonly NodeId[]) => `The lock ${lock} is granted to ${list(clients)}.`,
  },
  /** `lock` is null if the run has only one lock. */
  rows: {
    keepAlives: 'KeepAlives',
    server: 'server',
    clock: 'clock',
    granted: (lock: string | null) => (lock === null ? 'holds' : `holds ${lock}`),
    believed: (lock: string | null) => (lock === null ? 'thinks it holds' : `thinks it holds ${lock}`),
    read: (lock: string | null) => (lock === null ? 'reads' : `reads ${lock}`),
    write: (lock: string | null) => (lock === null ? 'writes' : `writes ${lock}`),
  },
  labels: {
    granted: ({ lock, mode, token }: Hold) =>
      `${lock}${mode === 'shared' ? ', shared' : ''}${token === null ? '' : `, token ${token}`}`,
    token: (token: number) => `#${token}`,
    doubt: 'unsure',
    stale: 'not granted',
    waiting: 'waiting',
    paused: 'paused',
    down: 'down',
    cut: 'cut off',
    rate: (rate: number) => `at ${rate}× speed`,
    offset: (offset: Millis) => `${time(Math.abs(offset))} ${offset > 0 ? 'ahead' : 'behind'}`,
    refused: 'refused',
    overwrote: (clients: readonly NodeId[]) => `overwrote ${clients.join(', ')}`,
    conflict: 'both think they hold it',
  },
  texts: {
    granted: ({ client, lock, mode, token, until }: Hold, from: Millis, end: GrantRecord['end']) =>
      `${lock} is granted to ${client}${asReader(mode)}${withToken(token)} ${during(from, end?.at ?? null)}` +
      (end !== null ? `; the grant ${ENDINGS[end.why]}` : until === null ? '' : `, valid${untilText(until)}`),
    believed: ({ client, lock, until }: Hold, from: Millis, to: Millis | null) =>
      `${client} thinks it holds ${lock} ${during(from, to)}${until === null ? '' : `; its timer is set for ${time(until)}`}`,
    doubt: ({ client, lock }: Hold, from: Millis, to: Millis | null) =>
      `${client} is unsure whether it holds ${lock} ${during(from, to)}`,
    stale: ({ client, lock }: Hold, from: Millis, to: Millis | null) =>
      `${client} thinks it holds ${lock} without a grant ${during(from, to)}`,
    margin: (client: NodeId, margin: Millis) => `${client}’s timer expires ${time(margin)} before its grant does`,
    period: ({ node, kind, lock, from, to }: Period) =>
      `${node} ${kind === 'waiting' ? `waits for ${lock}` : `is ${kind === 'cut' ? 'cut off from the lock service' : kind}`} ${during(from, to)}`,
    clock: (node: NodeId, state: string, from: Millis) => `${node}’s clock is ${state} ${during(from, null)}`,
    conflict: (clients: readonly NodeId[], lock: string, from: Millis, to: Millis | null) =>
      `${list(clients)} both think they hold ${lock} ${during(from, to)}`,
    renewed: (at: Millis) => `renewed at ${time(at)}`,
    access: ({ kind, client, lock, token, at, accepted, stale, overwritten }: AccessRecord) =>
      `${kind} of ${lock} by ${client}${withToken(token)} at ${time(at)}${stale ? ', without a grant' : ''}: ` +
      `${accepted ? 'accepted' : 'refused'}${overwritten.length === 0 ? '' : `, and it overwrote what ${list(overwritten.map(writerOf))} wrote`}`,
  },
  legend: {
    granted: 'granted',
    believed: 'thinks it holds',
    coming: 'time left',
    renewed: 'renewal',
    margin: 'margin',
    doubt: 'unsure',
    stale: 'not granted',
    closed: 'unavailable',
    request: 'request in flight',
    'keep-alive': 'KeepAlive awaiting a reply',
    reply: 'reply with a lease',
    unanswered: 'no reply with a lease yet',
    undelivered: 'reply not received',
    'latest-master': 'latest epoch',
    'earlier-master': 'earlier epoch',
    accepted: 'accepted',
    refused: 'refused',
    harmful: 'overwrote an update',
  } satisfies { readonly [kind in LockPanel['legend'][number]['kind']]?: string },
  holders: {
    title: 'Who holds what',
    columns: ['client', 'thinks it holds', 'holds', 'token', 'margin'],
    empty: 'There are no clients.',
  },
  held: (lock: string, mode: Mode, doubt: boolean) =>
    `${lock}${mode === 'shared' ? ' (shared)' : ''}${doubt ? ' (unsure)' : ''}`,
  nothing: 'nothing',
  queue: {
    title: (lock: string, ordered: boolean) => (ordered ? `Queue for ${lock}` : `Requests for ${lock} (no queue)`),
    token: (token: number) => `token ${token}`,
    shared: (label: string) => (label === '' ? 'reader' : `${label}, reader`),
    empty: 'The queue is empty',
    /** `client` is null if the title already names it. `held` is the lock, if this place holds it. */
    state: (client: NodeId | null, held: string | null, watched: readonly string[]) =>
      (client === null ? '' : `${client} `) +
      (held !== null ? `holds ${held}` : watched.length === 0 ? 'waits' : `watches ${watched.join(', ')}`),
    text: (client: NodeId, label: string, holds: boolean, watches: readonly { on: NodeId; at: NodeId }[]) =>
      `${client}${label === '' ? '' : `, ${label},`} ${holds ? 'holds the lock' : 'is waiting'}` +
      watches.map(({ on, at }) => ` and watches ${on} through ${at}`).join(''),
  },
  list: {
    title: (lock: string, server: NodeId | null) =>
      `Resource ${lock} ${server === null ? 'in the service' : `on ${server}`}`,
    value: 'value',
    empty: 'empty',
    highest: 'highest token',
    owner: 'owner',
    version: 'version',
    operation: ({ client, kind }: AccessRecord) => `${client} ${kind}`,
  },
  counts: {
    title: 'Counts',
    grants: 'grants',
    overlaps: 'overlaps between clients',
    staleAccepted: 'stale writes accepted',
    staleRefused: 'stale writes refused',
    wakeups: 'clients woken per release',
    messages: 'messages per cycle',
    handOver: 'latest handover',
  },
  /** `property` is the property's title. */
  limits: {
    title: 'What this service does not guarantee',
    never: (property: string) => `“${property}” is not guaranteed.`,
    anyFault: (property: string) => `“${property}” is guaranteed only without faults.`,
    after: (property: string, kinds: readonly DisturbanceKind[]) =>
      `“${property}” is not guaranteed after ${joinList(
        kinds.map((kind) => englishDisturbances[kind](null)),
        'or',
      )}.`,
    met: (property: string, at: Millis, { kind, node }: Disturbance) =>
      `“${property}” did not hold at ${time(at)}. It is not guaranteed after ${englishDisturbances[kind](node)}, so this is not a violation.`,
  },
};
