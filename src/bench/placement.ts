/** The speed, memory use and balance of every placement scheme. */
import { percent } from '#base/english.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { built } from '#placement/build.ts';
import { balanceOf, disruptionOf, type Assigned } from '#placement/measures.ts';
import { member, type Member, type Placement, type Scheme, type Settings } from '#placement/placement.ts';
import { schemeNamed, SCHEMES } from '#placement/schemes/schemes.ts';
import { timing, type Figure, type Result } from './figures.ts';
import { ketamaFigures } from './ketama.ts';

const SIZES = [10, 100, 1000] as const;
const KEYS = keysOf(20_000);

/** Settings for the schemes whose defaults are too small for 1,000 nodes. */
const LARGE: { readonly [scheme: string]: Settings } = {
  kafka: { partitions: 10_000 },
  range: { most: 10, least: 3 },
  directory: { shards: 16_384 },
  'dynamo-2': { partitions: 16_384 },
  'dynamo-3': { partitions: 16_384 },
};

const HEADLINE_SCHEMES = ['ring', 'rendezvous', 'jump', 'maglev-envoy'];

export function full(): readonly Result[] {
  return [...placementFigures(SCHEMES), ...ketamaFigures(), ...placementTable()];
}

export function summary(): readonly Figure[] {
  return placementFigures(HEADLINE_SCHEMES.map((name) => schemeNamed(name)!));
}

/** Every scheme must place 100,000 keys on 1,000 nodes within a second, because the placement tool shows that many. */
function placementFigures(schemes: readonly Scheme[]): readonly Figure[] {
  const keys = keysOf(100_000);
  return schemes.map((scheme) => {
    const placement = built(scheme, nodes(1000), LARGE[scheme.id], { keys, before: null });
    return timing(`placing 100,000 keys on 1,000 nodes, ${scheme.id}`, timed(() => placement.assign(keys))[1], 's');
  });
}

/** One row per scheme and size: speed, memory, balance, and the keys that a join or a leave moves, with the minimum. */
function placementTable(): readonly string[] {
  const head = [
    'scheme',
    'nodes',
    'lookups/s',
    'build ms',
    'bytes',
    'probes',
    'max/mean',
    'cv',
    'join moves',
    'least',
    'leave moves',
    'least',
  ];
  const rows = SCHEMES.flatMap((scheme) => SIZES.map((count) => rowOf(scheme, count)));
  const widths = head.map((title, column) => Math.max(title.length, ...rows.map((row) => row[column]!.length)));
  return [head, ...rows].map((row) =>
    row
      .map((cell, column) => (column === 0 ? cell.padEnd(widths[column]!) : cell.padStart(widths[column]!)))
      .join('  '),
  );
}

function rowOf(scheme: Scheme, count: number): readonly string[] {
  const members = nodes(count);
  const place = (of: readonly Member[], before: Placement | null = null): Placement =>
    built(scheme, of, LARGE[scheme.id], { keys: KEYS, before });
  const [placement, building] = timed(() => place(members));
  placement.assign(KEYS.slice(0, 1000));
  const [owners, looking] = timed(() => placement.assign(KEYS));
  const before = { members, owners };
  const after = (of: readonly Member[]): Assigned => ({ members: of, owners: place(of, placement).assign(KEYS) });
  const joined = disruptionOf(before, after(nodes(count + 1)));
  const left = disruptionOf(
    before,
    after(scheme.leaves === 'last' ? nodes(count - 1) : members.filter((_, i) => i !== count >> 1)),
  );
  const { maxOverMean, cv } = balanceOf(before);
  return [
    scheme.id,
    String(count),
    Math.round(KEYS.length / looking).toLocaleString(FIXED_LANGUAGE),
    (1000 * building).toFixed(1),
    placement.bytes.toLocaleString(FIXED_LANGUAGE),
    placement.probes(KEYS.slice(0, 1000)).toFixed(1),
    maxOverMean.toFixed(3),
    cv.toFixed(4),
    percent(joined.share, 2),
    percent(joined.least, 2),
    percent(left.share, 2),
    percent(left.least, 2),
  ];
}

function keysOf(count: number, prefix = 'key-'): readonly string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${i}`);
}

function nodes(count: number, prefix = 'node-'): readonly Member[] {
  return Array.from({ length: count }, (_, i) => member(`${prefix}${i}`));
}

function timed<T>(work: () => T): readonly [result: T, seconds: number] {
  const start = performance.now();
  const result = work();
  return [result, (performance.now() - start) / 1000];
}
