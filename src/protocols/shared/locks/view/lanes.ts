/** The bars of the lock chart: two per client that uses a lock, the reads and writes at the resource, the service's own rows, and faults. */
import type { LockBar, LockLane, LockMark } from '#model/panels/lock-chart.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import type { BeliefSpan } from '#protocols/shared/locks/verify/beliefs.ts';
import { rivals } from '#protocols/shared/locks/verify/counts.ts';
import { MOST_DRIFT } from '#protocols/shared/locks/verify/disturbances.ts';
import type { AccessRecord, GrantRecord } from '#protocols/shared/locks/verify/ledger.ts';
import type { Period } from '#protocols/shared/locks/verify/periods.ts';
import {
  believedUntil,
  colourOf,
  distinct,
  keeperOf,
  locksOf,
  marginOf,
  promisedUntil,
  victimsOf,
  type Scene,
} from './scene.ts';

type Interval = Pick<LockBar, 'from' | 'to'>;
type Row = LockLane['rows'][number];

const endOf = ({ to }: Interval) => to ?? Infinity;
const interval = (from: Millis, to: number): Interval => ({ from, to: to === Infinity ? null : to });

/** Anything that ended before `since` is omitted. */
export function lanesOf(scene: Scene, since: Millis): readonly LockLane[] {
  const { cluster, ledger, beliefs, periods, cuts } = scene.observed;
  const named = locksOf(scene).length > 1;
  const recent = <T extends Interval>(all: readonly T[]) => all.filter((one) => endOf(one) >= since);
  const outages = (node: NodeId | null) =>
    recent([...periods, ...cuts])
      .filter((one) => one.node === node && one.lock === null)
      .map((one) => periodBar(scene, one))
      .toSorted((a, b) => a.from - b.from);
  const lane = (node: NodeId | null, rows: readonly Row[]): LockLane => ({ node, rows, outages: outages(node) });

  const users = new Set([
    ...[...ledger.grants, ...beliefs].map(({ client }) => client),
    ...periods.flatMap(({ node, lock }) => (lock === null ? [] : [node])),
  ]);
  const clients = cluster.clients.map((client) => {
    const grants = ledger.grants.filter((one) => one.client === client && (one.end?.at ?? Infinity) >= since);
    const believed = recent(beliefs).filter((one) => one.client === client);
    const waits = recent(periods).filter((one) => one.node === client && one.lock !== null);
    const rows = perLock([...grants, ...believed, ...waits], (lock, isOfLock) => [
      {
        label: scene.strings.rows.granted(named ? lock : null),
        bars: grants.filter(isOfLock).map((grant) => grantBar(scene, grant)),
        marks: grants.filter(isOfLock).flatMap((grant) => renewalsOf(scene, grant, since)),
      },
      {
        label: scene.strings.rows.believed(named ? lock : null),
        bars: [
          ...waits.filter(isOfLock).map((period) => periodBar(scene, period)),
          ...believed.filter(isOfLock).flatMap((belief) => beliefBars(scene, belief)),
        ].toSorted((a, b) => a.from - b.from),
        marks: [],
      },
    ]);
    // Until a client asks for a lock, only the first one's rows show what the chart is for.
    const isUser = users.size === 0 ? client === cluster.clients[0] : users.has(client);
    const lines = scene.service.keepAlives?.(scene.observed, client);
    // An outage is drawn below a row.
    const shown = isUser || (!lines?.length && outages(client).length > 0) ? rows : [];
    const failed = failedProperties(scene, client, 'lock');
    if (lines === undefined || shown.length + lines.length === 0) return { ...lane(client, shown), failed };
    // KeepAlives belong to the session, so they are drawn once, however many locks it holds.
    const between = { label: scene.strings.rows.keepAlives, bars: [], marks: [], lines: recent(lines) };
    return { ...lane(client, shown.toSpliced(1, 0, between)), failed };
  });

  const accesses = ledger.accesses.filter(({ at }) => at >= since);
  const resource = perLock(accesses, (lock, isOfLock) =>
    (['read', 'write'] as const).map((kind) => ({
      label: scene.strings.rows[kind](named ? lock : null),
      bars: [],
      marks: accesses.filter((one) => isOfLock(one) && one.kind === kind).map((one) => accessMark(scene, one)),
    })),
  );

  const own = serviceLanes(scene, since, outages);
  const keeper = lane(keeperOf(scene), ledger.accesses.length === 0 ? [] : resource);
  return [...clients, keeper, ...own, ...faultLanes(scene, own, outages)].filter(({ rows }) => rows.length > 0);
}

/** One lane for each row that the service adds. */
function serviceLanes(
  scene: Scene,
  since: Millis,
  outages: (node: NodeId | null) => readonly LockBar[],
): readonly LockLane[] {
  return (scene.service.rows?.(scene.moment, scene.observed) ?? []).map(({ node, label, bars, renewals = [] }) => {
    const drawn = bars
      .filter((bar) => endOf(bar) >= since)
      .map(({ kind, client, ...bar }): LockBar => {
        const shown = kind === 'lease' ? 'granted' : kind === 'unknown' ? 'doubt' : kind;
        return { ...bar, kind: shown, client: colourOf(scene, client) };
      });
    // The row's label may name the node, and a client's pauses are shown in the client's own lane.
    const isClient = node !== null && scene.observed.cluster.clients.includes(node);
    const marks = renewals
      .filter(({ at }) => at >= since)
      .map((one): LockMark => ({ ...one, kind: 'renewed', client: colourOf(scene, node), label: '' }));
    const rows = [{ label, bars: drawn, marks }];
    const name = node !== null && label.includes(node) ? null : node;
    const failed = failedProperties(scene, bars.at(-1)?.client ?? null, 'file');
    return { node: name, rows, outages: isClient ? [] : outages(node), failed };
  });
}

/** Returns the properties whose failures name this client, and either a lock or a file. */
function failedProperties({ failures }: Scene, client: NodeId | null, about: 'lock' | 'file'): readonly string[] {
  return failures
    .filter(({ params }) => params['client'] === client && about in params)
    .map(({ property }) => property);
}

/** One lane for each wrong clock, and for each lock server that has had an outage and is not among the `drawn` lanes. */
function faultLanes(
  scene: Scene,
  drawn: readonly LockLane[],
  outages: (node: NodeId) => readonly LockBar[],
): readonly LockLane[] {
  const { cluster } = scene.observed;
  const { rows } = scene.strings;
  const lane = (node: NodeId, label: string, bars: readonly LockBar[]): readonly LockLane[] =>
    bars.length === 0 ? [] : [{ node, rows: [{ label, bars, marks: [] }], outages: [] }];
  const servers = lockServers(cluster).filter((server) => !drawn.some(({ node }) => node === server));
  return [
    ...servers.flatMap((node) => lane(node, rows.server, outages(node))),
    ...[...cluster.clients, ...cluster.servers].flatMap((node) => lane(node, rows.clock, clockBars(scene, node))),
  ];
}

/** Shows a clock since its last change, if it has jumped or drifts by more than the services allow for. */
function clockBars({ moment, observed, strings }: Scene, node: NodeId): readonly LockBar[] {
  const { rate, at, reading } = moment.world.nodes[node]!.clock;
  const hasJumped = observed.disturbances.some((one) => one.kind === 'clock-jump' && one.node === node);
  const offset = hasJumped ? reading - at : 0;
  const drifts = Math.abs(rate - 1) > MOST_DRIFT + 1e-9;
  if (!drifts && offset === 0) return [];
  const label = drifts ? strings.labels.rate(rate) : strings.labels.offset(offset);
  return [{ kind: 'clock', from: at, to: null, client: null, label, text: strings.texts.clock(node, label, at) }];
}

type OfLock = { readonly lock: string | null };

/** Returns rows for each lock that occurs, or empty rows if there are no locks. */
function perLock(
  all: readonly OfLock[],
  rows: (lock: string | null, isOfLock: (one: OfLock) => boolean) => readonly Row[],
): readonly Row[] {
  const locks = distinct(all.flatMap(({ lock }) => lock ?? [])).toSorted();
  return (locks.length === 0 ? [null] : locks).flatMap((lock) => rows(lock, (one) => one.lock === lock));
}

function periodBar(scene: Scene, period: Period): LockBar {
  const { kind, from, to, node } = period;
  const { labels, texts } = scene.strings;
  return { kind, from, to, client: colourOf(scene, node), label: labels[kind], text: texts.period(period) };
}

function grantBar(scene: Scene, grant: GrantRecord): LockBar {
  const { from, end } = grant;
  const hold = { ...grant, until: promisedUntil(scene, grant) };
  return {
    kind: 'granted',
    from,
    to: end?.at ?? null,
    until: hold.until,
    client: colourOf(scene, grant.client),
    label: scene.strings.labels.granted(hold),
    short: grant.token === null ? grant.lock : scene.strings.labels.token(grant.token),
    text: scene.strings.texts.granted(hold, from, end),
  };
}

function renewalsOf(scene: Scene, grant: GrantRecord, since: Millis): readonly LockMark[] {
  const client = colourOf(scene, grant.client);
  const after = Math.max(since, grant.from);
  return scene.observed.ledger.renewals
    .filter((one) => one.client === grant.client && (one.id ?? grant.id) === grant.id)
    .filter(({ at }) => at > after && at <= grant.renewed)
    .map(({ at }) => ({ kind: 'renewed', at, client, label: '', text: scene.strings.texts.renewed(at) }));
}

function beliefBars(scene: Scene, belief: BeliefSpan): readonly LockBar[] {
  const { labels, texts, time } = scene.strings;
  const { from, to } = belief;
  const until = believedUntil(scene, belief);
  const hold = { ...belief, until };
  const client = colourOf(scene, belief.client);
  if (belief.doubt)
    return [{ kind: 'doubt', from, to, client, label: labels.doubt, text: texts.doubt(hold, from, to) }];
  const bars: LockBar[] = [
    { kind: 'believed', from, to, until, client, label: belief.lock, text: texts.believed(hold, from, to) },
  ];
  for (const gap of ungranted(scene, belief))
    bars.push({ kind: 'stale', ...gap, client, label: labels.stale, text: texts.stale(hold, gap.from, gap.to) });
  const margin = marginOf(scene, belief) ?? 0;
  if (until !== null && margin > 0) {
    const text = texts.margin(belief.client, margin);
    bars.push({ kind: 'margin', from: until, to: until + margin, client, label: time(margin), text });
  }
  return bars;
}

/** Returns the intervals in which a client thought it held a lock but its grant was not valid. */
function ungranted({ observed: { ledger } }: Scene, belief: BeliefSpan): readonly Interval[] {
  const grants = ledger.grants.filter(({ id }) => id === belief.grant);
  // The ledger forgets old grants, so nothing is known about the time before the ones that it still has.
  const forgets = grants.length === 0 && (ledger.grants.at(-1)?.serial ?? 0) > ledger.grants.length;
  let from = forgets ? Math.max(belief.from, ledger.grants.find(({ end }) => end !== null)?.end?.at ?? 0) : belief.from;
  const gaps: Interval[] = [];
  for (const grant of grants) {
    const to = Math.min(grant.from, endOf(belief));
    if (from < to) gaps.push({ from, to });
    from = Math.max(from, grant.end?.at ?? Infinity);
  }
  return from < endOf(belief) ? [...gaps, interval(from, endOf(belief))] : gaps;
}

export function accessMark(scene: Scene, access: AccessRecord): LockMark {
  const { at, client, token, accepted, overwritten } = access;
  const { labels, texts } = scene.strings;
  const kind = !accepted ? 'refused' : overwritten.length > 0 ? 'harmful' : 'accepted';
  return {
    kind,
    at,
    client: colourOf(scene, client),
    label: token === null ? client : labels.token(token),
    short: client,
    ...(kind !== 'accepted' && { verdict: accepted ? labels.overwrote(victimsOf(access)) : labels.refused }),
    text: texts.access(access),
  };
}

/** Returns the intervals in which two clients both thought they held the same lock. */
export function conflictsOf({ observed, strings }: Scene, since: Millis): readonly LockBar[] {
  const sure = observed.beliefs.filter((belief) => !belief.doubt && endOf(belief) >= since);
  return sure.flatMap((a, index) =>
    sure.slice(index + 1).flatMap((b): readonly LockBar[] => {
      const both = interval(Math.max(a.from, b.from), Math.min(endOf(a), endOf(b)));
      if (!rivals(a, b) || both.from >= endOf(both)) return [];
      const clients = [a.client, b.client];
      const text = strings.texts.conflict(clients, a.lock, both.from, both.to);
      return [{ kind: 'conflict', ...both, client: null, label: strings.labels.conflict, text }];
    }),
  );
}
