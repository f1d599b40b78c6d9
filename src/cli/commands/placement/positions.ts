/** The input of `place` and `move` with --ring-size, where nodes and keys have given positions. */
import { BadInput, type Context } from '#cli/command.ts';
import { textIfPresent, textOf } from '#cli/file-text.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { asBadInput, withPositions } from '#library/place.ts';
import { findDoubt, readKeys, readServers } from '#placement/exercise.ts';
import type { Member, Scheme } from '#placement/placement.ts';
import { readRingSize, writeEntries } from '#placement/read-positions.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { FILE_NAME, type GivenList } from './node-lists.ts';
import type { PlacingFlags } from './placing.ts';

export interface Exercise {
  readonly scheme: Scheme;
  readonly lists: readonly (readonly Member[])[];
  readonly keys: ReadonlyMap<string, number>;
  /** The lines that say how the nodes were read. */
  readonly reading: string;
}

/** Returns null without --ring-size. A later list may leave out the positions that the first one gave. */
export function readExercise(
  context: Context,
  scheme: Scheme,
  flags: PlacingFlags,
  given: readonly GivenList[],
): Exercise | null {
  const { 'ring-size': sizeText, hash, set = [] } = flags;
  if (sizeText === undefined) return null;
  if (flags.keys === undefined) throw new BadInput(cli.wrong.missing('--keys'));
  if (hash !== undefined || set.length > 0) throw new BadInput(cli.place.wrong.nothingHashed);
  const size = asBadInput(() => readRingSize(sizeText), '--ring-size: ');
  const read = <T>(flag: string, value: string, parse: (text: string) => T): T => {
    const text = FILE_NAME.test(value) ? textOf(context, value) : (textIfPresent(context, value) ?? value);
    return asBadInput(() => parse(text), `${flag}: `);
  };
  const lists: (readonly Member[])[] = [];
  for (const [flag, value] of given) lists.push(read(flag, value, (text) => readServers(text, size, lists[0])));
  const keys = read('--keys', flags.keys, (text) => readKeys(text, size));
  for (const doubt of new Set(lists.map(findDoubt)))
    if (doubt !== null) context.warn(placementStrings[LANGUAGE].doubts[doubt]);
  const nodes = lists.map((list) =>
    writeEntries(list.map(({ id, positions }) => ({ name: id, positions: positions! }))),
  );
  return {
    scheme: withPositions(scheme, size, keys),
    lists,
    keys,
    reading: cli.place.givenRing(size, nodes[0]!, nodes[1]),
  };
}
