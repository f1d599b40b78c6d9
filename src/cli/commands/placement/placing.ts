/** The input handling that `place` and `move` share: the scheme, its settings, the members and the keys. */
import { matchName } from '#base/names.ts';
import { AS_FLAGS, type IgnoreRule } from '#cli/ignored-flags.ts';
import { strings as library } from '#library/input.ts';
import {
  describeUnsupported,
  ignoresDomains,
  schemeOf as schemeNamed,
  settingsOf as allSettings,
} from '#library/place.ts';
import { readKeyList } from '#placement/key-list.ts';
import type { Member, Scheme, Settings } from '#placement/placement.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { settingsIn } from '#cli/arguments.ts';
import { BadInput, type Context } from '#cli/command.ts';
import { SET_FLAG, type FlagTable, type FlagValues } from '#cli/flags.ts';
import { textOf } from '#cli/input.ts';
import { domains, namesOf } from './known-nodes.ts';
import { cli } from '#cli/strings/strings.ts';

const { wrong } = cli.place;

/** The flags that both commands take. Each command places them in its own order. */
export const PLACING_FLAGS = {
  keys: {
    value: 'FILE|-',
    usage: 'required',
    about:
      'a file with one key per line, or - for stdin; empty lines and the spaces around a key are ignored (see: help nodes)',
  },
  'ring-size': {
    value: 'N',
    about:
      'for ring: nodes and keys have given positions below N instead of hashes; each is a file or a list such as 0,16 or A=0,B=16',
  },
  racks: { value: 'a=r1,…', about: 'the rack of each node; replicas go to different racks' },
  zones: {
    value: 'a=z1,…',
    about: 'the zone of each node; replicas go to different zones, and rack names are local to a zone',
  },
  down: {
    value: 'a,…',
    about: 'the nodes that are down; the scheme skips them, rebuilds without them, or keeps them as replicas',
  },
  hash: { value: 'NAME', usage: 'optional', about: 'the hash function, if the scheme supports several (see: schemes)' },
  set: { ...SET_FLAG, about: 'changes a setting of the scheme (see: schemes); repeatable' },
  json: { usage: 'optional', about: 'prints one JSON document (see: help document)' },
} as const satisfies FlagTable;

export type PlacingFlags = FlagValues<typeof PLACING_FLAGS>;

export function schemeOf(positionals: readonly string[]): Scheme {
  const known = SCHEMES.map(({ id }) => id);
  const [name, extra] = positionals;
  if (name === undefined) throw new BadInput(wrong.noScheme(known));
  if (extra !== undefined) throw new BadInput(cli.wrong.tooMuch(extra, wrong.aScheme));
  return schemeNamed(matchName(name, known));
}

/** Returns the settings from --hash and --set, with the scheme's defaults for the rest. */
export function settingsOf(scheme: Scheme, { hash, set = [] }: PlacingFlags): Settings {
  const given = settingsIn(scheme.settings, [...(hash === undefined ? [] : [`hash=${hash}`]), ...set]);
  if (Object.keys(given).length > 0 && scheme.settings.length === 0) throw new BadInput(wrong.noSettings(scheme.id));
  return allSettings(scheme, given);
}

/** Applies --racks and --zones to the members. `known` has all valid names, including those from other lists. */
export function withFailureDomains(
  members: readonly Member[],
  { racks, zones }: PlacingFlags,
  known: readonly string[],
): readonly Member[] {
  const [rackOf, zoneOf] = [domains('--racks', racks, known), domains('--zones', zones, known)];
  return members.map((one) => ({ ...one, rack: rackOf.get(one.id) ?? '', zone: zoneOf.get(one.id) ?? '' }));
}

/** Marks the members listed in --down as down. */
export function withFailures(members: readonly Member[], { down }: PlacingFlags): readonly Member[] {
  const failed = namesOf(
    '--down',
    down,
    members.map(({ id }) => id),
  );
  return members.map((one) => ({ ...one, up: !failed.has(one.id) }));
}

export function ignoredInPlacing(
  scheme: Scheme,
  { set }: PlacingFlags,
  replicas: number | null,
): readonly IgnoreRule<PlacingFlags>[] {
  return [
    [['racks', 'zones'], ignoresDomains(scheme, replicas), cli.ignored.add('--replicas 3')],
    [['hash'], 'hash' in settingsIn(scheme.settings, set), library.ignored.overriddenBy('--set hash')],
  ];
}

/** Warns about weights or replicas that the scheme ignores. */
export function warnAbout(context: Context, scheme: Scheme, members: readonly Member[], replicas: number | null): void {
  for (const warning of describeUnsupported(scheme, members, replicas, AS_FLAGS)) context.warn(warning);
}

/** Numbers for both nodes and keys are probably the positions of an exercise. */
export function warnOfHashedPositions(
  context: Context,
  scheme: Scheme,
  members: readonly Member[],
  keys: readonly string[],
): void {
  const areNumbers = (names: readonly string[]): boolean =>
    names.length > 0 && names.every((name) => /^\d+$/.test(name));
  // One of the positions may be 1, which is also the default weight.
  const weighted = members.filter(({ weight }) => weight !== 1).length;
  const mayBePositions = areNumbers(members.map(({ id }) => id)) || weighted >= Math.max(1, members.length - 1);
  if (scheme.id === 'ring' && mayBePositions && areNumbers(keys)) context.warn(cli.place.hashedPositions);
}

export function keysOf(context: Context, { keys }: PlacingFlags): readonly string[] {
  if (keys === undefined) throw new BadInput(cli.wrong.missing('--keys'));
  return readKeyList(textOf(context, keys));
}
