/** `move`: lists the keys that move when the nodes change, and compares their share with the minimum. */
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { apartOf, asBadInput, guardKeys } from '#library/place.ts';
import { listAssumptions } from '#placement/assumptions.ts';
import {
  countLoss,
  keepsFailed,
  liveHolderNames,
  placeCopies,
  shareOfCopiesMoved,
  type Copies,
} from '#placement/copies.ts';
import { built } from '#placement/build.ts';
import { disruptionOf, movedKeys, type Assigned } from '#placement/measures.ts';
import { measureModuloMoves } from '#placement/modulo-moves.ts';
import type { Placement } from '#placement/placement.ts';
import { assumptionsText } from '#placement/strings/strings.ts';
import { wholeNumber } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT, table, writeJson } from '#cli/command.ts';
import { readNodeLists } from './node-lists.ts';
import { printableKey } from './place.ts';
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
import type { MoveDocument } from '#cli/documents.ts';

const strings = cli.place;
const SHOWN = 20;

export const move = defineCommand({
  name: 'move',
  positionals: '<scheme>',
  about:
    'Lists the keys that move when nodes join, leave, fail or change weight, and the minimum fraction that must move.',
  flags: {
    from: {
      value: 'LIST',
      usage: 'required',
      example: 'a,b,…',
      about: 'the nodes before the change (see: help nodes)',
    },
    to: {
      value: 'LIST',
      usage: 'optional',
      example: 'a,b,c,…',
      about: 'the nodes after the change (default: the same as --from)',
    },
    down: { ...PLACING_FLAGS.down, usage: 'optional', about: 'the nodes that are down after the change' },
    keys: PLACING_FLAGS.keys,
    replicas: {
      value: 'N',
      about: 'the number of copies per key, for counting those that move or are lost (default: 1)',
    },
    racks: PLACING_FLAGS.racks,
    zones: PLACING_FLAGS.zones,
    'ring-size': PLACING_FLAGS['ring-size'],
    hash: PLACING_FLAGS.hash,
    set: PLACING_FLAGS.set,
    json: PLACING_FLAGS.json,
  },
  async run({ flags, positionals }, context) {
    const scheme = schemeOf(positionals);
    if (flags.from === undefined) throw new BadInput(cli.wrong.missing('--from'));
    if (flags.to === undefined && flags.down === undefined) throw new BadInput(strings.wrong.noChange);
    const settings = settingsOf(scheme, flags);
    const given = [
      ['--from', flags.from],
      ['--to', flags.to ?? flags.from],
    ] as const;
    const exercise = readExercise(context, scheme, flags, given);
    const lists = exercise?.lists ?? readNodeLists(context, given, flags.keys);
    const known = lists.flat().map(({ id }) => id);
    const [before, after] = lists.map((members) => withFailureDomains(members, flags, known)) as [
      Assigned['members'],
      Assigned['members'],
    ];
    const changed = withFailures(after, flags);
    const replicas = wholeNumber('--replicas', flags.replicas, 1, 999_999) ?? null;
    if (!exercise) warnAbout(context, scheme, [...before, ...after], replicas);
    const keys = exercise ? [...exercise.keys.keys()] : keysOf(context, flags);
    if (!exercise) warnOfHashedPositions(context, scheme, before, keys);
    const document = asBadInput(() => {
      const roster = [...new Set(known)];
      const was = built(exercise?.scheme ?? scheme, before, settings, { keys, roster, before: null });
      const is = built(exercise?.scheme ?? scheme, changed, settings, { keys, roster, before: was });
      return documentOf(keys, was, is, replicas, exercise !== null);
    });
    warnOfIgnoredFlags(context, flags, ignoredInPlacing(scheme, flags, replicas));
    if (flags.json === true) writeJson(context, document);
    else context.write(report(document, keys.length, exercise));
    return EXIT.ok;
  },
});

function documentOf(
  keys: readonly string[],
  was: Placement,
  is: Placement,
  replicas: number | null,
  listsReplicas: boolean,
): MoveDocument {
  const copiesOf = (placement: Placement): Copies =>
    placeCopies(placement, keys, replicas ?? 1, apartOf(placement.members));
  const [before, after] = [copiesOf(was), copiesOf(is)];
  const { moved, share, least, fromSurvivors, pairs } = disruptionOf(before.homes, after.homes);
  guardKeys(moved, 2);
  const name = ({ members, owners }: Assigned, key: number): string | null => members[owners[key]!]?.id ?? null;
  return {
    scheme: is.scheme.id,
    assumes: assumptionsText(listAssumptions(is, replicas ?? 1, was), LANGUAGE),
    ...(keepsFailed(is) && { lost: countLoss(after) }),
    ...(replicas !== null && { copiesShare: shareOfCopiesMoved(before, after) }),
    ...(replicas !== null && listsReplicas && { replicas: changedReplicas(keys, before, after) }),
    moved,
    share,
    least,
    modulo: measureModuloMoves(keys, [was.members, is.members], { scheme: is.scheme.id, settings: is.settings }),
    fromSurvivors,
    pairs,
    keys: Object.fromEntries(
      [...movedKeys(before.homes, after.homes)].map((key) => [
        keys[key]!,
        [name(before.homes, key), name(after.homes, key)],
      ]),
    ),
  };
}

function changedReplicas(
  keys: readonly string[],
  before: Copies,
  after: Copies,
): NonNullable<MoveDocument['replicas']> {
  const all = keys.map((key, index) => [key, [liveHolderNames(before, index), liveHolderNames(after, index)]] as const);
  return Object.fromEntries(all.filter(([, [was, is]]) => JSON.stringify(was) !== JSON.stringify(is)));
}

/** The text report: the keys that move, the totals for each pair of nodes, and a summary. */
function report(
  {
    scheme,
    assumes,
    lost,
    copiesShare,
    moved,
    share,
    least,
    modulo,
    fromSurvivors,
    pairs,
    keys,
    replicas,
  }: MoveDocument,
  count: number,
  exercise: Exercise | null,
): string {
  const shown = replicas
    ? Object.entries(replicas).map(([key, [from, to]]) => [key, [from.join(' '), to.join(' ') || null]] as const)
    : Object.entries(keys);
  // mod is its own baseline, unless it skips a node that is down.
  const baseline = scheme === 'mod' && modulo === share ? null : modulo;
  const answer = exercise
    ? strings.move.owners(moved, count)
    : strings.move.answer(scheme, moved, count, share, least, baseline, fromSurvivors);
  return [
    exercise ? `${exercise.reading}\n` : '',
    table(shown.slice(0, SHOWN).map(([key, [from, to]]) => [printableKey(key), strings.move.step(from, to)])),
    shown.length > SHOWN ? `${strings.hidden(shown.length - SHOWN)}\n` : '',
    shown.length > 0 ? '\n' : '',
    table(pairs.slice(0, SHOWN).map(({ from, to, keys: of }) => [strings.move.step(from, to), String(of)])),
    pairs.length > SHOWN ? `${strings.hidden(pairs.length - SHOWN)}\n` : '',
    pairs.length > 0 ? '\n' : '',
    lost ? `${strings.lost(lost, count)}\n` : '',
    lost && moved === 0 ? '' : `${answer}\n`,
    copiesShare ? `${strings.move.copies(copiesShare)}\n` : '',
    assumes === null ? '' : `${assumes}\n`,
  ].join('');
}
