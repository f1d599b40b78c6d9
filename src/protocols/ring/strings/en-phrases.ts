/** Parts of sentences that the English string tables share. */

import { plural } from '#base/english.ts';
import { list } from '#protocols/shared/kit/strings/en-phrases.ts';

export const itOrThem = (items: readonly unknown[]) => plural(items.length, 'it', 'them');

/** Describes the value that a write stores. */
export const writtenValue = (value: string | null) => (value === null ? 'a deletion' : `“${value}”`);

/** `c1.3@n2` is the version that operation c1.3 wrote, coordinated by n2. */
export const operation = (id: string) => id.split('@')[0]!;

/** `version c1.3 and version c2.1`. Values on a scenario’s disk have ids such as `before.x=1`. */
export const versions = (ids: readonly string[]) =>
  list(
    ids.map((id) => (id.startsWith('before.') ? 'the initial version' : `version ${operation(id)}`)),
    'no version',
  );

/** Why a change of the ring is refused. Each follows the name of the server concerned. */
export const REFUSALS: { readonly [why: string]: string } = {
  'unknown-server': 'is not a server of this cluster',
  'on-the-ring': 'is already on the ring',
  'not-on-the-ring': 'is not on the ring, or was asked to remove itself instead of leaving',
  'last-on-the-ring': 'is the last server on the ring',
  'too-few-members': 'has to stay, because too few servers would remain for a read or write quorum',
  'somebody-moves': 'has to wait, because another server is joining or leaving',
};
