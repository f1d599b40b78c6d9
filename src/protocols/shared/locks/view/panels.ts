/** The lock chart, which is the first panel of every lock service. */
import type { LockPanel } from '#model/panels/panels.ts';
import type { Millis } from '#model/protocol.ts';
import { countsOf, holdersOf, limitsOf, listsOf, queuesOf } from './details.ts';
import { conflictsOf, lanesOf } from './lanes.ts';
import type { Scene } from './scene.ts';
import { summaryOf } from './summary.ts';

/** The lease length to assume if the service has no lease or a shorter one. */
const SHORTEST_LEASE_MS: Millis = 1_000;
/** The window covers a whole handover plus this much time for the work before and after it. */
const AROUND_HAND_OVER_MS: Millis = 2_400;

/** These marks are always in the legend. Others are added once they appear in the chart. */
const ALWAYS_EXPLAINED = ['granted', 'believed', 'accepted', 'refused'];

export function lockPanel(scene: Scene, spanMs: Millis = 0): LockPanel {
  const { strings } = scene;
  const window = windowOf(scene);
  const since = (window.quietSince ?? scene.moment.world.now) - Math.max(window.length, spanMs);
  const lanes = lanesOf(scene, since);
  const drawn = lanes.flatMap(({ rows }) =>
    rows.flatMap(({ bars, marks, lines = [] }) => [...bars, ...marks, ...lines]),
  );
  const kinds = new Set([
    ...ALWAYS_EXPLAINED,
    ...drawn.flatMap((one) => ('master' in one ? [one.kind, one.master] : one.kind)),
  ]);
  if (drawn.some((one) => 'until' in one && one.until != null)) kinds.add('coming');
  const queues = queuesOf(scene);
  const queuesFirst = !scene.checker.without.includes('InLine');
  return {
    type: 'locks',
    id: 'locks',
    title: strings.title,
    summary: summaryOf(scene),
    window,
    lanes,
    conflicts: conflictsOf(scene, since),
    legend: (Object.keys(strings.legend) as (keyof typeof strings.legend)[])
      .filter((kind) => kinds.has(kind))
      .map((kind) => ({ kind, text: strings.legend[kind] })),
    holders: holdersOf(scene),
    queues: queuesFirst && queues.length === 0 ? [{ title: strings.queue.empty, places: [] }] : queues,
    queuesFirst,
    lists: listsOf(scene),
    counts: countsOf(scene),
    limits: limitsOf(scene),
  };
}

function windowOf({ checker, observed }: Scene): LockPanel['window'] {
  const { cluster, ledger, beliefs, periods } = observed;
  const handOver = checker.handOver(cluster, observed);
  const lease = Number.isFinite(handOver) ? Math.max(handOver, SHORTEST_LEASE_MS) : SHORTEST_LEASE_MS;
  const ahead = Math.round(0.9 * lease);
  const ends = [
    ...ledger.grants.map(({ end }) => end?.at ?? Infinity),
    ...ledger.accesses.map(({ at }) => at),
    ...[...beliefs, ...periods.filter(({ lock }) => lock !== null)].map(({ to }) => to ?? Infinity),
  ];
  const last = ends.length === 0 ? Infinity : Math.max(...ends);
  return { length: lease + ahead + AROUND_HAND_OVER_MS, ahead, quietSince: last === Infinity ? null : last };
}
