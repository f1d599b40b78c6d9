/** Tells names, ports and weights apart in node lists like `a,b:2,10.0.1.1:11211:600`. `help nodes` gives the rules. */
import { hasPort, isAddress, isIPv6, isPort, MIN_PORT } from './addresses.ts';
import { refuseEntry, splitNodeList, type NodeEntry } from './node-list.ts';
import { member, type Member } from './placement.ts';

/** Matches `NAME:NUMBER`, where the number is a weight or a port. */
const NUMBERED = /^(.+):(\d+(?:\.\d+)?)$/s;

/** An entry `NAME:N` whose number could be a port or a weight. */
interface Numbered {
  readonly entry: NodeEntry;
  readonly name: string;
  readonly number: number;
  readonly looksLikePort: boolean;
}

type Reading = Pick<Member, 'id' | 'weight'>;

/** `known` names the nodes that the new ones join. Throws a PlacementError. */
export function readNodes(text: string, known: readonly string[] = []): readonly Member[] {
  return readMembers([splitNodeList(text)], known)[0]!;
}

/** Reads several lists together, so that `NAME:N` means the same in each. Throws a PlacementError. */
export function readMembers(
  lists: readonly (readonly NodeEntry[])[],
  known: readonly string[] = [],
): readonly (readonly Member[])[] {
  const hosts = new Set([...lists.flatMap(findSharedHosts), ...known.flatMap((id) => NUMBERED.exec(id)?.[1] ?? [])]);
  const readings = lists.map((entries) => entries.map((entry) => readEntry(entry, hosts)));
  const hasPorts = arePorts(readings.flat().filter((one) => 'number' in one));
  const decide = ({ entry, name, number }: Numbered): Reading =>
    hasPorts ? { id: entry.text, weight: 1 } : { id: name, weight: number };
  return lists.map((entries, list) =>
    readings[list]!.map((reading, index) => {
      const { id, weight } = 'number' in reading ? decide(reading) : reading;
      if (id === '' || !(weight > 0 && weight < Infinity)) throw refuseEntry('invalid-node', entries[index]!);
      return member(id, { weight });
    }),
  );
}

/** Throws if some numbers look like ports and others like weights. */
function arePorts(numbered: readonly Numbered[]): boolean {
  const port = numbered.find(({ looksLikePort }) => looksLikePort);
  const weight = numbered.find(({ looksLikePort }) => !looksLikePort);
  if (port === undefined || weight === undefined) return port !== undefined;
  if (numbered.every(({ name, number }) => !isAddress(name) && number < MIN_PORT)) return false;
  const { entry, name, number } = weight;
  throw refuseEntry('ports-and-weights', entry, { port: port.entry.text, name, number });
}

/** Returns the names that appear with more than one number. */
function findSharedHosts(entries: readonly NodeEntry[]): readonly string[] {
  const seen = new Set<string>();
  return [...new Set(entries.map(({ text }) => text))]
    .flatMap((text) => (text.includes('=') ? [] : (NUMBERED.exec(text)?.[1] ?? [])))
    .filter((name) => seen.has(name) || !seen.add(name));
}

function readEntry(entry: NodeEntry, hosts: ReadonlySet<string>): Reading | Numbered {
  const { text } = entry;
  const equals = text.lastIndexOf('=');
  if (equals >= 0) {
    const weight = text.slice(equals + 1);
    return { id: text.slice(0, equals), weight: /^\d+(?:\.\d+)?$/.test(weight) ? Number(weight) : Number.NaN };
  }
  const [, name, digits = ''] = NUMBERED.exec(text) ?? [];
  if (name === undefined || name.endsWith(':') || hosts.has(name)) return { id: text, weight: 1 };
  const number = Number(digits);
  const looksLikePort = !digits.includes('.') && isPort(number);
  if (isIPv6(text)) {
    if (isIPv6(name) && !looksLikePort) throw refuseEntry('address-or-weight', entry, { name, number });
    return { id: text, weight: 1 };
  }
  return hasPort(name) ? { id: name, weight: number } : { entry, name, number, looksLikePort };
}
