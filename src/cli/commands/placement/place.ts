/** `place`: shows the owner and replicas of each key under a scheme, and how even the load is. */
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { apartOf, asBadInput, resultOf } from '#library/place.ts';
import { built } from '#placement/build.ts';
import type { Placement } from '#placement/placement.ts';
import type { ReplicaSeparation } from '#placement/replicas.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT, table, writeJson } from '#cli/command.ts';
import type { PlaceDocument, Points } from '#cli/documents.ts';
import { readNodeLists } from './node-lists.ts';
import {
  withFailures,
  ignoredInPlacing,
  keysOf,
  withFailureDomains,
  PLACING_FLAGS,
  schemeOf,
  settingsOf,
  warnAbout,
  warnOfHashedPositions,
} from './placing.ts';
import { readExercise, type Exercise } from './positions.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const strings = cli.place;
const APARTS: readonly ReplicaSeparation[] = ['nothing', 'rack', 'zone', 'hdfs'];
/** The maximum number of rows per list in the text report. */
const SHOWN = 20;

export const place = defineCommand({
  name: 'place',
  positionals: '<scheme>',
  about: 'Places keys on nodes, and shows each key’s owner and replicas and how even the load is.',
  flags: {
    nodes: {
      value: 'LIST',
      usage: 'required',
      example: 'a:weight,b,…',
      about:
        'the node names, with optional weights, as in a,b:2,10.0.1.1:11211:600; or a file or a count (see: help nodes)',
    },
    keys: PLACING_FLAGS.keys,
    replicas: {
      value: 'N',
      usage: 'optional',
      about: 'also lists the nodes of N replicas per key, starting with the owner, and counts the copies on each node',
    },
    racks: { ...PLACING_FLAGS.racks, usage: 'optional' },
    zones: PLACING_FLAGS.zones,
    apart: {
      value: 'NAME',
      about: `the failure domain that a key’s replicas must not share: ${APARTS.join(', ')} (default: zone or rack, if given)`,
    },
    down: PLACING_FLAGS.down,
    'ring-size': PLACING_FLAGS['ring-size'],
    hash: PLACING_FLAGS.hash,
    set: PLACING_FLAGS.set,
    points: {
      usage: 'optional',
      about: 'also lists the ring positions, table slots or lower bounds of ranges, with their nodes',
    },
    json: PLACING_FLAGS.json,
  },
  async run({ flags, positionals }, context) {
    const scheme = schemeOf(positionals);
    if (flags.nodes === undefined) throw new BadInput(cli.wrong.missing('--nodes'));
    const settings = settingsOf(scheme, flags);
    const given = [['--nodes', flags.nodes]] as const;
    const exercise = readExercise(context, scheme, flags, given);
    const listed = (exercise?.lists ?? readNodeLists(context, given, flags.keys))[0]!;
    const members = withFailures(
      withFailureDomains(
        listed,
        flags,
        listed.map(({ id }) => id),
      ),
      flags,
    );
    const count = wholeNumber('--replicas', flags.replicas, 1, 999_999) ?? null;
    const apart = flags.apart === undefined ? apartOf(members) : apartNamed(flags.apart);
    if (!exercise) warnAbout(context, scheme, members, count);
    const keys = exercise ? [...exercise.keys.keys()] : keysOf(context, flags);
    if (!exercise) warnOfHashedPositions(context, scheme, members, keys);
    const document = asBadInput((): PlaceDocument => {
      const placement = built(exercise?.scheme ?? scheme, members, settings, { keys, before: null });
      const { measures, loads, ...placed } = resultOf(placement, keys, count, apart);
      return { ...placed, ...(flags.points === true ? { points: pointsOf(placement) } : {}), measures, loads };
    });
    const { add, noPoints } = cli.ignored;
    warnOfIgnoredFlags(context, flags, [
      ...ignoredInPlacing(scheme, flags, count),
      [['apart'], (count ?? 1) === 1, add('--replicas 3')],
      [['apart'], apart !== 'nothing' && apartOf(members) === 'nothing', add('--racks', '--zones')],
      [['points'], document.points === null && flags.json !== true, noPoints],
    ]);
    if (flags.json === true) writeJson(context, document);
    else context.write(report(document, keys.length, exercise));
    return EXIT.ok;
  },
});

function apartNamed(name: string): ReplicaSeparation {
  const found = APARTS.find((apart) => apart === name.toLowerCase());
  if (found === undefined) throw new BadInput(strings.wrong.noApart(name, APARTS));
  return found;
}

function pointsOf(placement: Placement): Points {
  const { figure, members } = placement;
  const points = placement.points();
  if (points !== null || figure.shape === 'scores' || figure.shape === 'ring') return points;
  return Array.from(
    figure.owners,
    (owner, i) => [figure.shape === 'ranges' ? figure.bounds[i]! : String(i), members[owner]!.id] as const,
  );
}

/** The text report: the first keys, the load of every node, and the measures. */
function report(document: PlaceDocument, count: number, exercise: Exercise | null): string {
  const { scheme, settings, assumes, owners, partitions, slots, replicas, copies, lost, points, measures, loads } =
    document;
  const keys = Object.keys(owners);
  const { name, text } = placementStrings[LANGUAGE].schemes[scheme]!;
  const chosen = Object.entries(settings).map(([key, value]) => `${key}=${String(value)}`);
  const hasNamedKeys = exercise !== null && keys.some((key) => key !== String(exercise.keys.get(key)));
  const keyRow = (key: string): readonly string[] => [
    printableKey(key),
    ...(hasNamedKeys ? [strings.at(exercise.keys.get(key)!)] : []),
    ...(partitions ? [strings.partition(partitions[key]!)] : []),
    ...(slots ? [strings.slot(slots[key]!)] : []),
    owners[key] === null ? strings.nobody : (replicas?.[key] ?? [owners[key]]).join(' '),
  ];
  const load = (held: number): string => strings.load(held, held / Math.max(1, count));
  const nodeRow = ([node, owned]: readonly [string, number]): readonly string[] =>
    copies ? [node, strings.owns(load(owned)), strings.stores(load(copies.loads[node]!))] : [node, load(owned)];
  return [
    exercise?.reading ?? `${name}: ${text}${chosen.length === 0 ? '' : ` (${chosen.join(', ')})`}\n`,
    assumes === null ? '' : `${assumes}\n`,
    lost ? `${strings.lost(lost, count)}\n` : '',
    '\n',
    shortened(keys, keyRow),
    points == null ? '' : `\n${shortened(points, ([position, node]) => [position, node])}`,
    '\n',
    table(Object.entries(loads).map(nodeRow)),
    `\n${copies ? strings.bothMeasures(copies.maxOverMean, strings.measures(measures)) : strings.measures(measures)}\n`,
  ].join('');
}

/** Quotes a key that is empty or contains invisible characters or quotes. */
export function printableKey(key: string): string {
  return key === '' || /[\s\p{C}"]/u.test(key) ? JSON.stringify(key) : key;
}

function shortened<T>(items: readonly T[], row: (item: T) => readonly string[]): string {
  const hidden = items.length - SHOWN;
  return `${table(items.slice(0, SHOWN).map(row))}${hidden > 0 ? `${strings.hidden(hidden)}\n` : ''}`;
}
