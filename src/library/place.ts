/** Assigns keys to nodes. */
import { chosenSettings } from '#app/share/scenario.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { guardBytes } from '#base/memory-guard.ts';
import { listAssumptions } from '#placement/assumptions.ts';
import { countLoss, keepsFailed, liveHolderNames, placeCopies } from '#placement/copies.ts';
import { built, completeSettings } from '#placement/build.ts';
import { readKeyList } from '#placement/key-list.ts';
import { balanceOf, measuresOf } from '#placement/measures.ts';
import { readNodes } from '#placement/nodes.ts';
import {
  member,
  PlacementError,
  type Member,
  type Placement,
  type Scheme,
  type Settings,
} from '#placement/placement.ts';
import { readRingSize } from '#placement/read-positions.ts';
import type { ReplicaSeparation } from '#placement/replicas.ts';
import { givenRing } from '#placement/schemes/given-ring.ts';
import { kafka } from '#placement/schemes/kafka.ts';
import { redis, redisSlot } from '#placement/schemes/redis.ts';
import { SCHEMES, schemeNamed } from '#placement/schemes/schemes.ts';
import { assumptionsText, errorText } from '#placement/strings/strings.ts';
import { BadInput } from './bad-input.ts';
import { IN_LIBRARY } from './ignored-options.ts';
import { throwFirstLoadError, LANGUAGE, withSuggestion, strings } from './input.ts';
import { withWarnings } from './result.ts';
import type { PlaceNode, PlaceOptions, PlaceResult } from './types.ts';

export function placeKeys(name: string, options: PlaceOptions): PlaceResult {
  const { nodes, replicas, settings = {}, ringSize, keyPositions } = options;
  const named = schemeOf(name);
  const members = typeof nodes === 'string' ? asBadInput(() => readNodes(nodes), 'nodes: ') : nodes.map(toMember);
  const keys = typeof options.keys === 'string' ? readKeyList(options.keys) : options.keys;
  return asBadInput(() => {
    if (ringSize === undefined && (keyPositions || members.some(({ positions }) => positions)))
      throw new BadInput(strings.positionsWithoutSize);
    const scheme =
      ringSize === undefined
        ? named
        : withPositions(named, readRingSize(String(ringSize)), new Map(Object.entries(keyPositions ?? {})));
    const placement = built(scheme, members, settingsOf(scheme, settings), { keys, before: null });
    const result = resultOf(placement, keys, replicas ?? null, apartOf(members));
    const unused = Object.keys(keyPositions ?? {}).filter((key) => !Object.hasOwn(result.owners, key));
    const hasIdleDomains = apartOf(members) !== 'nothing' && ignoresDomains(scheme, replicas ?? null);
    return withWarnings(result, [
      ...describeUnsupported(scheme, members, replicas ?? null),
      ...(hasIdleDomains ? [strings.ignored.domainsWithoutReplicas] : []),
      ...(unused.length > 0 ? [strings.ignored.unusedPositions(unused)] : []),
    ]);
  });
}

function toMember(node: string | PlaceNode): Member {
  const { id, ...rest } = typeof node === 'string' ? { id: node } : node;
  return member(id, Object.fromEntries(Object.entries(rest).filter(([, value]) => value !== undefined)));
}

/** Warnings about weights or replicas that the scheme does not have. */
export function describeUnsupported(
  scheme: Scheme,
  members: readonly Member[],
  replicas: number | null,
  spelling = IN_LIBRARY,
): readonly string[] {
  const hasWeights = members.some(({ weight }) => weight !== 1);
  return [
    ...(hasWeights && !scheme.weights ? [strings.ignored.noWeights(scheme.id)] : []),
    ...(scheme.singleCopy && (replicas ?? 1) > 1
      ? [strings.ignored.noReplicas(scheme.id, spelling.option('replicas'))]
      : []),
  ];
}

/** Racks and zones keep replicas apart. In Kafka, racks also decide which broker leads a partition. */
export function ignoresDomains(scheme: Scheme, replicas: number | null): boolean {
  return (replicas ?? 1) === 1 && scheme !== kafka;
}

export function withPositions({ id }: Scheme, size: number, keys: ReadonlyMap<string, number>): Scheme {
  if (id !== 'ring') throw new BadInput(strings.positionsNeedRing(id));
  return givenRing(size, keys);
}

export function schemeOf(name: string): Scheme {
  const scheme = schemeNamed(name);
  if (scheme !== undefined) return scheme;
  const known = SCHEMES.map(({ id }) => id);
  throw new BadInput(withSuggestion(strings.unknownScheme(name, known), name, known));
}

/** Returns the given settings, with the scheme's defaults for the rest. */
export function settingsOf(scheme: Scheme, given: Settings): Settings {
  const loadErrors: LoadError[] = [];
  const chosen = chosenSettings(loadErrors, scheme.settings, given);
  throwFirstLoadError(loadErrors);
  return completeSettings(scheme, chosen);
}

/** Returns the largest kind of failure domain that the members specify. */
export function apartOf(members: readonly Member[]): ReplicaSeparation {
  if (members.some(({ zone }) => zone !== '')) return 'zone';
  return members.some(({ rack }) => rack !== '') ? 'rack' : 'nothing';
}

/** Calls `work` and converts a PlacementError to BadInput, whose message starts with `prefix`. */
export function asBadInput<T>(work: () => T, prefix = ''): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof PlacementError ? new BadInput(prefix + errorText(error, LANGUAGE)) : error;
  }
}

/** Throws BadInput unless there is room for a result that lists so many keys, and for its text. */
export function guardKeys(count: number, nodesPerKey: number): void {
  guardBytes(count * (250 + 100 * nodesPerKey));
}

export function resultOf(
  placement: Placement,
  keys: readonly string[],
  replicas: number | null,
  apart: ReplicaSeparation,
): PlaceResult {
  const { members, scheme, settings } = placement;
  guardKeys(keys.length, Math.min(replicas ?? 0, members.length));
  const copies = placeCopies(placement, keys, replicas ?? 1, apart);
  const { owners } = copies;
  const name = (index: number): string => members[index]!.id;
  // A load-aware scheme may send a repeated key to two nodes. The first one counts as its owner.
  const seen = new Set<string>();
  const firsts = [...keys.keys()].filter((i) => !seen.has(keys[i]!) && seen.add(keys[i]!));
  const byKey = <T>(value: (index: number) => T) => Object.fromEntries(firsts.map((i) => [keys[i]!, value(i)]));
  const byNode = (loads: Float64Array) => Object.fromEntries(members.map(({ id, up }, i) => [id, up ? loads[i]! : 0]));
  const stored = balanceOf({ members, owners: copies.holders });
  return {
    scheme: scheme.id,
    settings,
    assumes: assumptionsText(listAssumptions(placement, replicas ?? 1, null), LANGUAGE),
    owners: byKey((i) => (owners[i]! < 0 ? null : name(owners[i]!))),
    ...(scheme === kafka && { partitions: byKey((i) => placement.position(keys[i]!)) }),
    ...(scheme === redis && { slots: byKey((i) => redisSlot(keys[i]!)) }),
    ...(replicas !== null && {
      replicas: byKey((i) => liveHolderNames(copies, i)),
      copies: { loads: byNode(stored.loads), maxOverMean: stored.maxOverMean },
    }),
    ...(keepsFailed(placement) && { lost: countLoss(copies) }),
    measures: measuresOf(placement, keys, owners),
    loads: byNode(balanceOf(copies).loads),
  };
}
