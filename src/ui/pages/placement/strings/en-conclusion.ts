import { formatNumber, groupedQuantity, joinList, percent, plural } from '#base/english.ts';
import type { Loss } from '#placement/copies.ts';
import type { Change } from '#placement/lab/plan.ts';
import type { PlacedKey } from '#placement/lab/solution.ts';

type Unit = 'keys' | 'copies' | 'requests';
type Load = {
  readonly id: string;
  readonly load: number;
};

export const keyShare = (share: number): string => percent(share, share < 0.1 ? 2 : 1);

export const location = (rack: string, zone: string): string =>
  [rack, zone].filter((name) => name !== '').join(', ') || 'no rack';

/** The titles of these schemes are not proper names, so they lose their capital inside a sentence. */
const COMMON_NOUNS = ['mod', 'seed-ring', 'ring', 'multi-probe', 'bounded', 'jump', 'rendezvous', 'range', 'directory'];
const WITH_ARTICLE = ['seed-ring', 'seed-ring-clockwise', 'directory'];

const verb = (unit: Unit): string => (unit === 'requests' ? 'get' : 'store');
const amount = (unit: Unit, load: number): string =>
  groupedQuantity(load, { keys: 'key', copies: 'copy', requests: 'request' }[unit], unit);

/** In an exercise, a server may be named by its position alone. */
const server = (id: string): string => (Number.isNaN(Number(id)) ? id : `server ${id}`);

function cause(change: Change): string {
  switch (change.type) {
    case 'add':
      return `Adding ${server(change.member.id)}`;
    case 'remove':
      return `Removing ${server(change.id)}`;
    case 'weigh':
      return `Giving ${change.id} weight ${change.weight}`;
    case 'fail':
      return `Losing ${server(change.id)}`;
    case 'restore':
      return `Restoring ${server(change.id)}`;
    case 'move':
      return `Putting ${change.id} in ${location(change.rack, change.zone)}`;
  }
}

/** The texts without a full stop are clauses for `withScheme` and `withDown`. */
export const conclusionEnglish = {
  title: 'Conclusion',
  noResult: 'The keys cannot be placed with these settings.',
  allDown: 'Every server is down, so no key is available.',
  withScheme: ({ scheme, title }: { readonly scheme: string; readonly title: string }, clause: string) => {
    const name = COMMON_NOUNS.includes(scheme) ? title[0]!.toLowerCase() + title.slice(1) : title;
    return `With ${WITH_ARTICLE.includes(scheme) ? 'the ' : ''}${name}, ${clause}.`;
  },
  moves: (change: Change, share: number) => `${cause(change)} moves ${keyShare(share)} of the keys.`,
  owners: (keys: readonly PlacedKey[]) =>
    `Key ${joinList(keys.map(({ name, replicas }, i) => `${name} ${i === 0 ? 'belongs to' : 'to'} ${server(replicas[0]!)}`))}.`,
  movesKeys: (change: Change, keys: readonly string[], from: string, to: string) =>
    `${cause(change)} moves ${plural(keys.length, 'key', 'keys')} ${joinList(keys)} from ${server(from)} to ${server(to)}.`,
  changesOwners: (change: Change, moved: number, keys: number) =>
    `${cause(change)} changes the owner of ${moved === 0 ? 'no key' : `${moved} of ${groupedQuantity(keys, 'key')}`}.`,
  newReplicas: (copied: number, keys: number) =>
    `${copied} of ${groupedQuantity(keys, 'key')} ${plural(copied, 'gets', 'get')} a new replica.`,
  baselineMoves: (title: string, share: number) => `${title} moves ${keyShare(share)}.`,
  moduloSkips: (skipped: number, resized: number) =>
    `Hash mod N moves ${keyShare(skipped)}, or ${keyShare(resized)} if N changes.`,
  otherMoves: (share: number) => `it moves ${keyShare(share)}`,
  keysMove: (share: number) => `${keyShare(share)} of the keys move to another server`,
  /** The same figure, if an uneven scheme has moved less. */
  evenSplit: (share: number) => `Keeping the keys evenly spread would move ${keyShare(share)}.`,
  ideal: (share: number) => `The ideal is ${keyShare(share)}.`,
  copies: (copies: number, share: number) =>
    `Counting ${copies === 2 ? 'both' : `all ${copies}`} copies of each key, ${keyShare(share)} move.`,
  bothCopies: (copies: number, first: number, second: number) =>
    `Counting ${copies === 2 ? 'both' : `all ${copies}`} copies of each key, the two schemes move ${keyShare(first)} and ${keyShare(second)}.`,
  withDown: (ids: readonly string[], clause: string) =>
    ids.length === 0
      ? `With all servers up again, ${clause}.`
      : `With ${ids.length > 3 ? `${ids.length} servers` : joinList(ids)} down, ${clause}.`,
  loss: ({ someCopy, majority, everyCopy }: Loss, keys: number) => {
    const some = (count: number) =>
      `${formatNumber(count)} of ${groupedQuantity(keys, 'key')} ${plural(count, 'has', 'have')}`;
    if (everyCopy > 0) return `${some(everyCopy)} no live copy`;
    if (majority > 0) return `${some(majority)} lost ${plural(majority, 'its', 'their')} majority`;
    return someCopy > 0 ? `${some(someCopy)} lost a copy` : 'every key has all its copies';
  },
  nothingMoves: 'In this scheme, a failure moves no data.',
  lostMajority: (keys: number) => `${groupedQuantity(keys, 'key has', 'keys have')} no majority.`,
  lostCopy: (keys: number) => `In all, ${groupedQuantity(keys, 'key has', 'keys have')} lost a copy.`,
  keptMajority: (copies: number) => `Every key still has a majority of its ${copies} copies.`,
  extremes: (unit: Unit, most: Load, least: Load) =>
    `${server(most.id)} ${verb(unit)}s ${amount(unit, most.load)} and ${server(least.id)} ${verb(unit)}s ${formatNumber(least.load)}`,
  level: (unit: Unit, load: number) => `every server ${verb(unit)}s ${amount(unit, load)}`,
  between: (unit: Unit, low: number, high: number) =>
    `servers ${verb(unit)} between ${formatNumber(low)} and ${amount(unit, high)}`,
  fairShare: (load: number, copies: number) =>
    `${copies > 1 ? `Each key has ${copies} copies, so a` : 'A'} fair share is ${formatNumber(Number(load.toFixed(load < 10 ? 2 : 0)))}.`,
  disagree: (share: number) => `The two schemes choose different owners for ${keyShare(share)} of the keys.`,
  excess: (unit: Unit, id: string, times: number) =>
    `${id} ${verb(unit)}s ${times < 2 ? `${Math.round(100 * (times - 1))}% more than` : `${times.toFixed(1)} times`} its fair share${unit === 'requests' ? ' of the requests' : ''}`,
  newestOnOne: (count: number, id: string) =>
    `${count === 1 ? 'the newest key goes' : `the ${formatNumber(count)} newest keys all go`} to ${id}`,
  newestSpread: (count: number, servers: number, most: number) =>
    `the ${formatNumber(count)} newest keys go to ${servers} servers, and none gets more than ${formatNumber(most)}`,
  noExcess: 'no server is more than 1% above its fair share',
};
