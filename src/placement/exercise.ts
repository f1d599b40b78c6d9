/** Turns the typed lists of a ring exercise into servers and keys. Bad input throws a PlacementError. */
import { member, PlacementError, type Member } from './placement.ts';
import { readEntries } from './read-positions.ts';
import { checkPosition, seatMembers } from './schemes/given-ring.ts';

/** A repeated name gives a server several virtual nodes. A server in `known` may be listed by its name alone. */
export function readServers(text: string, size: number, known: readonly Member[] = []): readonly Member[] {
  const servers = new Map<string, readonly number[]>();
  for (const { name, positions, isImplied } of readEntries(text, size)) {
    const earlier = isImplied || positions.length === 0 ? known.find(({ id }) => id === name)?.positions : undefined;
    servers.set(name, [...(servers.get(name) ?? []), ...(earlier ?? positions)]);
  }
  const members = [...servers].map(([id, positions]) => member(id, { positions }));
  seatMembers(members, size);
  return members;
}

/** Says whether separate servers were probably meant as virtual nodes, or the reverse. */
export function findDoubt(members: readonly Member[]): 'oneServer' | 'numberedNames' | null {
  if (members.some(({ positions = [] }) => positions.length > 1)) return members.length === 1 ? 'oneServer' : null;
  const stems = members.flatMap(({ id }) => /^(.*?\p{L}.*?)\p{N}+\)?$/u.exec(id)?.[1] ?? []);
  const families = new Set(stems);
  const hasFamilies = families.size > 1 || stems.some((stem) => stem.endsWith('#'));
  return hasFamilies && families.size < stems.length ? 'numberedNames' : null;
}

/** Returns the position of each key. Keys may share one. */
export function readKeys(text: string, size: number): ReadonlyMap<string, number> {
  const keys = new Map<string, number>();
  for (const { name, positions } of readEntries(text, size)) {
    const position = checkPosition(name, positions[0], size);
    if (positions.length > 1 || (keys.get(name) ?? position) !== position)
      throw new PlacementError('several-positions', { name });
    keys.set(name, position);
  }
  return keys;
}

/** Refuses a text that would take long to parse. */
export function checkListLength(text: string, limits: Readonly<Record<'positions' | 'listLength', number>>): void {
  if (text.length > limits.listLength)
    throw new PlacementError('list-too-long', { most: limits.positions, length: limits.listLength });
}

/** `names` has one item per position. */
export function checkListSize(names: readonly string[], limits: Readonly<Record<'positions' | 'name', number>>): void {
  if (names.length > limits.positions || names.some(({ length }) => length > limits.name))
    throw new PlacementError('too-many-entries', { most: limits.positions, length: limits.name });
}
