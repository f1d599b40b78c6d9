/**
 * The details below the bars: holders, queues, the protected lists, counts, and what the service does not guarantee.
 */
import { joinPhrases } from '#base/prose.ts';
import type { QueuePlace } from '#model/panels/lock-chart.ts';
import type { LockPanel, TablePanel } from '#model/panels/panels.ts';
import { statement } from '#protocols/shared/kit/view/panels.ts';
import { DISTURBANCES } from '#protocols/shared/locks/verify/disturbances.ts';
import { grantNamed } from '#protocols/shared/locks/verify/ledger.ts';
import { assumptionsOf, conditionalProperties } from '#protocols/shared/locks/verify/promises.ts';
import { NO_ITEM } from '#protocols/shared/locks/node/resource.ts';
import { protectionOf } from '#protocols/shared/locks/node/settings.ts';
import { listText } from '#protocols/shared/locks/strings/list.ts';
import { accessMark } from './lanes.ts';
import {
  colourOf,
  distinct,
  grantFor,
  grantsInForce,
  keeperOf,
  locksOf,
  marginOf,
  presentBeliefs,
  waitersFor,
  type Scene,
} from './scene.ts';

const LATEST_OPERATIONS = 5;

/**
 * A client that thinks it holds a lock without a grant is dangerous. The reverse is harmless, and normal while a
 * response is in flight.
 */
export function holdersOf(scene: Scene): TablePanel {
  const { strings } = scene;
  const joined = (texts: readonly string[], none = strings.none) => joinPhrases(texts) || none;
  const rows = scene.observed.cluster.clients.map((node) => {
    const beliefs = presentBeliefs(scene).filter(({ client }) => client === node);
    const grants = grantsInForce(scene).filter(({ client }) => client === node);
    const stale = beliefs.some((belief) => !belief.doubt && grantFor(scene, belief) === undefined);
    const believed = joined(
      beliefs.map(({ lock, mode, doubt }) => strings.held(lock, mode, doubt)),
      strings.nothing,
    );
    const held = joined(
      grants.map(({ lock, mode }) => strings.held(lock, mode, false)),
      strings.nothing,
    );
    const tokens = [...beliefs, ...grants.filter(({ id }) => !beliefs.some(({ grant }) => grant === id))];
    const margins = beliefs.flatMap((belief) => marginOf(scene, belief) ?? []);
    const usual = beliefs.length + grants.length === 0 ? 'muted' : 'plain';
    return {
      node,
      cells: [
        node,
        { text: believed, mood: stale ? 'bad' : beliefs.some(({ doubt }) => doubt) ? 'warn' : usual },
        { text: held, mood: stale ? 'bad' : usual },
        joined(tokens.flatMap(({ token }) => (token === null ? [] : [String(token)]))),
        {
          text: joined(margins.map((margin) => strings.time(margin))),
          mood: stale && margins.some((margin) => margin < 0) ? 'bad' : 'plain',
        },
      ] as const,
    };
  });
  return { type: 'table', id: 'holders', ...strings.holders, rows };
}

/** For a service without a queue, lists the holders followed by the waiters. */
export function queuesOf(scene: Scene): LockPanel['queues'] {
  const { observed, service, checker, moment, strings } = scene;
  const allWatches = service.watches?.(moment.world, observed) ?? [];
  return locksOf(scene).flatMap((lock) => {
    const queue = observed.ledger.queue.filter((place) => place.lock === lock);
    const ordered = queue.length > 0 || !checker.without.includes('InLine');
    const holders = grantsInForce(scene).filter(
      (grant) => grant.lock === lock && !queue.some(({ id }) => id === grant.id),
    );
    const entries = [
      ...holders.map(({ id, client, mode }) => ({ id, client, mode, granted: true })),
      ...(ordered
        ? queue
        : waitersFor(scene, lock)
            .toSorted()
            .map((client) => ({ id: null, client, mode: null, granted: false }))),
    ];
    const names = entries.map(({ id }) => (id === null ? undefined : service.place?.(id)));
    const places = entries.map(({ id, client, mode, granted }, index): QueuePlace => {
      // If a client has two places, the later one belongs to its current request.
      const isLatest = entries.findLastIndex((one) => one.client === client) === index;
      const watches = allWatches.filter((watch) => isLatest && watch.lock === lock && watch.client === client);
      const token = id === null ? null : (grantNamed(observed.ledger, id)?.token ?? null);
      const { name, detail = '' } = names[index] ?? { detail: token === null ? '' : strings.queue.token(token) };
      const label = mode === 'shared' ? strings.queue.shared(detail) : detail;
      const watched = distinct(
        watches.map(({ on }) => entries.findLastIndex((one, i) => one.client === on && i < index)),
      ).filter((i) => i >= 0);
      const targets = watched.map((i) => names[i]?.name ?? entries[i]!.client);
      return {
        title: name ?? client,
        client: colourOf(scene, client),
        holds: granted,
        label,
        state: strings.queue.state(name === undefined ? null : client, granted ? lock : null, targets),
        watches: watched,
        text: strings.queue.text(client, joinPhrases([name ?? '', label].filter(Boolean)), granted, watches),
      };
    });
    return places.length === 0 ? [] : [{ title: strings.queue.title(lock, ordered), places }];
  });
}

export function listsOf(scene: Scene): LockPanel['lists'] {
  const { ledger, cluster } = scene.observed;
  const strings = scene.strings.list;
  const keeper = keeperOf(scene);
  const record = keeper === null ? undefined : scene.moment.world.nodes[keeper];
  const kept = record?.state ?? record?.durable;
  const items = kept?.kind === 'resource' ? kept.items : {};
  const locks = distinct([...Object.keys(items), ...ledger.accesses.map(({ lock }) => lock)]).toSorted();
  return locks.map((lock) => {
    const accesses = ledger.accesses.filter((access) => access.lock === lock);
    const { value, highest, owner, version } = items[lock] ?? { ...NO_ITEM, value: accesses.at(-1)!.value };
    const owning = accesses.findLast(({ grant }) => grant === owner)?.client ?? owner ?? scene.strings.none;
    const checked = {
      token: [{ name: strings.highest, value: highest === 0 ? scene.strings.none : String(highest) }],
      owner: [{ name: strings.owner, value: owning }],
      version: [{ name: strings.version, value: String(version) }],
      transaction: [],
    }[protectionOf(cluster)];
    return {
      title: strings.title(lock, keeper),
      figures: [{ name: strings.value, value: listText(value, 4) || strings.empty }, ...checked],
      operations: accesses
        .slice(-LATEST_OPERATIONS)
        .map((one) => ({ ...accessMark(scene, one), label: strings.operation(one) })),
    };
  });
}

export function countsOf({
  observed: { counts },
  strings: { counts: strings, none, time },
}: Scene): LockPanel['counts'] {
  const ratio = (count: number, by: number) => (by === 0 ? none : String(Number((count / by).toFixed(1))));
  const counted = (name: 'overlaps' | 'staleAccepted') => ({
    name: strings[name],
    value: String(counts[name]),
    mood: counts[name] > 0 ? ('bad' as const) : ('plain' as const),
  });
  return {
    title: strings.title,
    figures: [
      { name: strings.grants, value: String(counts.grants) },
      counted('overlaps'),
      counted('staleAccepted'),
      { name: strings.staleRefused, value: String(counts.staleRefused) },
      { name: strings.wakeups, value: ratio(counts.wakeups, counts.releases) },
      { name: strings.messages, value: ratio(counts.messages, counts.cycles) },
      { name: strings.handOver, value: counts.handOver === null ? none : time(counts.handOver) },
    ],
  };
}

export function limitsOf({ checker, observed, properties, strings: { limits: strings } }: Scene): LockPanel['limits'] {
  const conditional = conditionalProperties(checker).flatMap((property) => {
    const kinds = assumptionsOf(checker, property, observed.cluster);
    if (kinds.length === 0) return [];
    return [
      kinds.length === DISTURBANCES.length
        ? strings.anyFault(properties[property]!.title)
        : strings.after(properties[property]!.title, kinds),
    ];
  });
  const never = checker.without.map((property) => strings.never(properties[property]!.title));
  return {
    title: strings.title,
    met: observed.unpromised.map(({ property, at, because }) =>
      statement('warn', strings.met(properties[property]!.title, at, because)),
    ),
    all: [...conditional, ...never].map((text) => statement('muted', text)),
  };
}
