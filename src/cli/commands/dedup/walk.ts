/** Finds and reads the files under some paths. Paths are kept as bytes, because a file name need not be valid UTF-8. */
import { closeSync, constants, lstatSync, openSync, readdirSync, readSync, statSync, type BigIntStats } from 'node:fs';
import { isAbsolute, sep } from 'node:path';

export type SkippedKind = 'link' | 'pipe' | 'socket' | 'device';

type Found = { readonly name: string } & (
  | { readonly type: 'file'; readonly path: Buffer; readonly size: number; readonly isArgument: boolean }
  /** A pipe or device that was named as an argument, or stdin, which has no path. Its size is unknown. */
  | { readonly type: 'stream'; readonly path: Buffer | null }
  /** Another name of a file that was listed earlier. */
  | { readonly type: 'hard-link'; readonly sameAs: string; readonly size: number }
  | { readonly type: 'skipped'; readonly kind: SkippedKind }
  | { readonly type: 'unreadable'; readonly error: unknown }
);

/** `argument` is the position of the argument that it was found under. */
export type Entry = Found & { readonly argument: number };

/** The first name of each file, by its device and inode. */
type Inodes = Map<string, string>;

/** Lists the arguments in order, and the contents of each folder by name, including hidden files. A symbolic link is followed only if it is an argument. */
export function* walk(folder: string, names: readonly string[]): Generator<Entry> {
  const inodes: Inodes = new Map();
  for (const [argument, name] of names.entries()) {
    // `resolve` would read `link/..` as the folder that holds the link.
    const path = isAbsolute(name) || name === '' ? name : `${folder}${sep}${name}`;
    if (name === '-') yield { type: 'stream', name, path: null, argument };
    else for (const found of visit(name, Buffer.from(path), true, inodes)) yield { ...found, argument };
  }
}

function fileOf(
  name: string,
  path: Buffer,
  isArgument: boolean,
  { dev, ino, size: bytes }: BigIntStats,
  inodes: Inodes,
): Found {
  const [inode, size] = [`${dev} ${ino}`, Number(bytes)];
  const sameAs = inodes.get(inode) ?? name;
  // Some file systems have no inode numbers, and report 0 for every file.
  if (ino !== 0n) inodes.set(inode, sameAs);
  return sameAs === name ? { type: 'file', name, path, size, isArgument } : { type: 'hard-link', name, sameAs, size };
}

function* visit(name: string, path: Buffer, isArgument: boolean, inodes: Inodes): Generator<Found> {
  let stats: BigIntStats;
  let children: Buffer[];
  try {
    stats = (isArgument ? statSync : lstatSync)(path, { bigint: true });
    children = stats.isDirectory() ? readdirSync(path, 'buffer').sort((a, b) => a.compare(b)) : [];
  } catch (error) {
    return yield { type: 'unreadable', name, error };
  }
  if (stats.isFile()) yield fileOf(name, path, isArgument, stats, inodes);
  else if (stats.isSymbolicLink()) yield { type: 'skipped', name, kind: 'link' };
  else if (stats.isSocket()) yield { type: 'skipped', name, kind: 'socket' };
  else if (stats.isDirectory()) {
    const prefix = name.endsWith('/') || name.endsWith(sep) ? name : `${name}${sep}`;
    for (const child of children)
      yield* visit(`${prefix}${child.toString()}`, Buffer.concat([path, Buffer.from(sep), child]), false, inodes);
  } else if (isArgument) yield { type: 'stream', name, path };
  else yield { type: 'skipped', name, kind: stats.isFIFO() ? 'pipe' : 'device' };
}

/** Reads a file through `buffer`, so each piece is only valid until the next one is requested. */
export function* readPieces(path: Buffer, buffer: Uint8Array, followsLink: boolean): Generator<Uint8Array> {
  // The file may have been replaced by a link since it was listed. Windows does not have this flag.
  const file = openSync(path, constants.O_RDONLY | (followsLink ? 0 : (constants.O_NOFOLLOW ?? 0)));
  try {
    for (let length; (length = readSync(file, buffer)) > 0;) yield buffer.subarray(0, length);
  } finally {
    closeSync(file);
  }
}
