/** Starting disks as scenarios describe them: plain data with named fields. */
import type { Plain } from '#model/protocol.ts';
import type { TextError } from '#model/sentence.ts';

export type Fields = { readonly [field: string]: Plain };

export function isRecord(value: Plain): value is Fields {
  return value !== null && typeof value === 'object' && !Array.isArray(value);
}

/** What a protocol's words must say of a wrong disk. */
type ErrorMaker<W> = (say: (strings: W) => string) => TextError;
interface Strings {
  notADisk(value: string): string;
  noDiskField(field: string): string;
}

/** The fields of a disk. Throws if it is none, or has others than these. */
export function fieldsOf(disk: Plain, known: readonly string[], inputError: ErrorMaker<Strings>): Fields {
  if (!isRecord(disk)) throw inputError((strings) => strings.notADisk(JSON.stringify(disk)));
  const odd = Object.keys(disk).find((field) => !known.includes(field));
  if (odd !== undefined) throw inputError((strings) => strings.noDiskField(odd));
  return disk;
}

/** What lies under each key of `{ store: { x: '5', y: 7 } }`. */
export function storeOn(disk: Plain, inputError: ErrorMaker<Strings & { notAStore(value: string): string }>) {
  const { store = {} } = fieldsOf(disk, ['store'], inputError);
  const isText = (value: Plain) => typeof value === 'string' || typeof value === 'number';
  if (!isRecord(store) || !Object.values(store).every(isText))
    throw inputError((strings) => strings.notAStore(JSON.stringify(store)));
  return Object.entries(store).map(([key, value]) => [key, String(value)] as const);
}
