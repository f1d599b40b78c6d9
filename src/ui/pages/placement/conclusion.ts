/** Writes the page's result: what the latest change moved, what a failure cost, or else how even the load is. */
import { joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import { changesHealth, type Change } from '#placement/lab/plan.ts';
import type { PlacedKey } from '#placement/lab/solution.ts';
import { findBaseline, isSkewed, showsNewest, type Result } from './results.ts';
import { placementViewStrings, type PlacementViewStrings } from './strings/en.ts';

type Strings = PlacementViewStrings['conclusion'];

const MOST_NAMED_KEYS = 6;

/** Returns the headline, followed by the lines below it. */
export function conclude(results: readonly Result[], language: Language): readonly string[] {
  const strings = placementViewStrings[language].conclusion;
  const [first, second] = results;
  if (first === undefined) return [strings.noResult];
  const { moves, loss, members, exercise } = first.stats;
  if (!members.some(({ up }) => up)) return [strings.allDown];
  if (exercise && moves) return tellMovedKeys(first.change!, exercise.keys, strings);
  if (exercise && exercise.keys.length <= MOST_NAMED_KEYS) return [strings.owners(exercise.keys)];
  const lines = moves
    ? tellMoves(results, language)
    : loss
      ? tellLoss(first, second, strings)
      : showsNewest(first.stats)
        ? results.map((result) => tellNewest(result, strings))
        : tellBalance(first, second, strings);
  // A loss is always told, even if something else leads.
  const losses = (moves ? results : results.slice(1)).flatMap((result) =>
    result.stats.loss ? strings.withScheme(result, strings.loss(result.stats.loss, result.stats.owners.length)) : [],
  );
  return [...lines, ...losses];
}

function tellMovedKeys(change: Change, keys: readonly PlacedKey[], strings: Strings): readonly string[] {
  const moved = keys.filter(({ replicas, before }) => replicas[0] !== before![0]);
  const copied = keys.filter(({ replicas, before }) => replicas.some((id) => !before!.includes(id)));
  const [from, to] = [moved[0]?.before![0], moved[0]?.replicas[0]];
  const isOneWay = moved.every(({ replicas, before }) => before![0] === from && replicas[0] === to);
  const hasCopies = keys.some(({ replicas, before }) => Math.max(replicas.length, before!.length) > 1);
  return [
    from && to && isOneWay && moved.length <= MOST_NAMED_KEYS
      ? strings.movesKeys(
          change,
          moved.map(({ name }) => name),
          from,
          to,
        )
      : strings.changesOwners(change, moved.length, keys.length),
    ...(hasCopies ? [strings.newReplicas(copied.length, keys.length)] : []),
  ];
}

function tellMoves(results: readonly Result[], language: Language): readonly string[] {
  const strings = placementViewStrings[language].conclusion;
  const [first, second] = [results[0]!, results[1]];
  const { share, even, copies } = first.stats.moves!;
  const { width, loss } = first.stats;
  const other = second?.stats.moves;
  const baseline = other && second.scheme === 'mod' ? { ...second, ...other } : findBaseline(results, language);
  const headline = [strings.moves(first.change!, share)];
  if (baseline && other && changesHealth(first.change)) headline.push(strings.moduloSkips(other.share, other.modulo));
  else if (baseline) headline.push(strings.baselineMoves(baseline.title, baseline.share));
  else if (other) headline.push(strings.withScheme(second, strings.otherMoves(other.share)));
  const detail = [share < 0.95 * even ? strings.evenSplit(even) : strings.ideal(even)];
  if (width > 1)
    detail.push(
      other && second.stats.width === width
        ? strings.bothCopies(width, copies, other.copies)
        : strings.copies(width, copies),
    );
  const loaded =
    loss || second?.stats.loss ? [] : isSkewed(first.stats) || second?.scheme === first.scheme ? results : [first];
  const excesses = loaded.map((result) => (result.stats.newest ? tellNewest : tellExcess)(result, strings));
  // With one copy, the first line has room for another sentence.
  if (width === 1) detail.push(...excesses.splice(0, 1));
  return [joinSentences(headline), joinSentences(detail), ...excesses];
}

function tellLoss({ stats }: Result, second: Result | undefined, strings: Strings): readonly string[] {
  const down = stats.members.filter(({ up }) => !up).map(({ id }) => id);
  const loss = stats.loss!;
  const detail = [strings.nothingMoves];
  if (loss.majority > loss.everyCopy && loss.everyCopy > 0) detail.push(strings.lostMajority(loss.majority));
  if (loss.someCopy > loss.majority)
    detail.push(loss.majority > 0 ? strings.lostCopy(loss.someCopy) : strings.keptMajority(stats.width));
  return [
    strings.withDown(down, strings.loss(loss, stats.owners.length)),
    joinSentences(detail),
    ...(second?.stats.moves ? [strings.withScheme(second, strings.keysMove(second.stats.moves.share))] : []),
  ];
}

function tellBalance(first: Result, second: Result | undefined, strings: Strings): readonly string[] {
  const { unit, servers, most, least } = measure(first);
  const lines = [
    strings.withScheme(
      first,
      most.load === least.load ? strings.level(unit, most.load) : strings.extremes(unit, most, least),
    ),
  ];
  if (second !== undefined) {
    const other = measure(second);
    const [low, high] = [other.least.load, other.most.load];
    const clause = low === high ? strings.level(other.unit, low) : strings.between(other.unit, low, high);
    lines.push(strings.withScheme(second, clause));
  }
  const isWeighted = servers.some(({ target }) => target !== most.target);
  const detail = [
    isWeighted || (second && second.stats.width !== first.stats.width)
      ? tellExcess(first, strings)
      : strings.fairShare(most.target, unit === 'copies' ? first.stats.width : 1),
  ];
  if (second !== undefined && second.scheme !== first.scheme && !isWeighted) {
    const { owners } = first.stats;
    detail.push(
      strings.disagree(owners.filter((owner, key) => owner !== second.stats.owners[key]).length / owners.length),
    );
  }
  return [...lines, joinSentences(detail)];
}

function tellNewest(result: Result, strings: Strings): string {
  const { count, loads } = result.stats.newest!;
  const most = Math.max(...loads);
  const { id } = result.stats.members[loads.indexOf(most)]!;
  const servers = loads.filter((load) => load > 0).length;
  return strings.withScheme(
    result,
    most === count ? strings.newestOnOne(count, id) : strings.newestSpread(count, servers, most),
  );
}

function tellExcess(result: Result, strings: Strings): string {
  const { unit, servers } = measure(result);
  const { id, load, target } = servers.reduce((a, b) => (b.load / b.target > a.load / a.target ? b : a));
  return strings.withScheme(result, load > 1.01 * target ? strings.excess(unit, id, load / target) : strings.noExcess);
}

/** The loads of the running servers: their requests if the keys are skewed, and otherwise the copies that they store. */
function measure({ stats }: Result) {
  const unit = isSkewed(stats) ? 'requests' : stats.width > 1 ? 'copies' : 'keys';
  const { loads, targets } = unit === 'requests' ? stats.balance : stats.stored;
  const servers = stats.members
    .flatMap(({ id, up }, i) => (up ? { id, load: loads[i]!, target: targets[i]! } : []))
    .sort((a, b) => b.load - a.load);
  return { unit, servers, most: servers[0]!, least: servers.at(-1)! } as const;
}
