/** Parses node lists like `a,b:2,10.0.1.1:11211:600`, and failure domains like `a=r1,b=r2`. */
import { isIPv6 } from 'node:net';
import { splitList } from '#cli/arguments.ts';
import { member, type Member } from '#placement/placement.ts';
import { BadInput } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';
import type { NodeList } from './node-lists.ts';

const { wrong } = cli.place;

/** Matches `NAME:NUMBER`, where the number is a weight or a port. */
const NUMBERED = /^(.+):(\d+(?:\.\d+)?)$/s;
/** Matches addresses such as 10.0.1.1, host.example, [::1], localhost. */
const ADDRESS = /^(?:[^:[\]]*\.[^:[\]]*|.*\[[^[\]]*\]|localhost)$/s;
const WEB_PORTS = new Set([80, 443]);
const PORTS = { least: 1024, most: 65535 };

/** An entry `NAME:N` whose number could be a port or a weight. */
interface Numbered {
  readonly flag: string;
  readonly entry: string;
  readonly name: string;
  readonly number: number;
  readonly looksLikePort: boolean;
}

type Reading = Pick<Member, 'id' | 'weight'>;

/** Parses all lists of a command, so that `NAME:N` means the same in each. `help nodes` gives the rules. */
export function memberLists(lists: readonly NodeList[]): readonly (readonly Member[])[] {
  const hosts = new Set(lists.flatMap(([, entries]) => shared(entries)));
  const readings = lists.map(([flag, entries]) => entries.map((entry) => read(flag, entry, hosts)));
  const hasPorts = arePorts(readings.flat().filter((one) => 'number' in one));
  const decide = ({ entry, name, number }: Numbered): Reading =>
    hasPorts ? { id: entry, weight: 1 } : { id: name, weight: number };
  return lists.map(([flag, entries], list) =>
    readings[list]!.map((reading, index) => {
      const { id, weight } = 'number' in reading ? decide(reading) : reading;
      if (id === '' || !(weight > 0 && weight < Infinity)) throw new BadInput(wrong.noWeight(flag, entries[index]!));
      return member(id, { weight });
    }),
  );
}

/** Throws BadInput if some numbers look like ports and others like weights. */
function arePorts(numbered: readonly Numbered[]): boolean {
  const port = numbered.find(({ looksLikePort }) => looksLikePort);
  const weight = numbered.find(({ looksLikePort }) => !looksLikePort);
  if (port === undefined || weight === undefined) return port !== undefined;
  if (numbered.every(({ name, number }) => !isAddress(name) && number < PORTS.least)) return false;
  throw new BadInput(wrong.portsAndWeights(port, weight));
}

/** Returns the names that appear with more than one number. */
function shared(entries: readonly string[]): readonly string[] {
  const names = [...new Set(entries)].flatMap((entry) =>
    entry.includes('=') ? [] : [NUMBERED.exec(entry)?.[1] ?? []].flat(),
  );
  return names.filter((name, i) => names.indexOf(name) !== i);
}

function read(flag: string, entry: string, hosts: ReadonlySet<string>): Reading | Numbered {
  if (entry === '') throw new BadInput(wrong.emptyName(flag));
  const equals = entry.lastIndexOf('=');
  if (equals >= 0)
    return {
      id: entry.slice(0, equals),
      weight: /^\d+(?:\.\d+)?$/.test(entry.slice(equals + 1)) ? Number(entry.slice(equals + 1)) : Number.NaN,
    };
  const [, name, digits = ''] = NUMBERED.exec(entry) ?? [];
  if (name === undefined || name.endsWith(':') || hosts.has(name)) return { id: entry, weight: 1 };
  const number = Number(digits);
  const looksLikePort = !digits.includes('.') && isPort(number);
  if (isIPv6(entry)) {
    if (isIPv6(name) && !looksLikePort) throw new BadInput(wrong.addressOrWeight({ flag, entry, name, number }));
    return { id: entry, weight: 1 };
  }
  if (NUMBERED.test(name) && !isIPv6(name)) return { id: name, weight: number };
  return { flag, entry, name, number, looksLikePort };
}

function isAddress(name: string): boolean {
  return ADDRESS.test(name) || isIPv6(name);
}

function isPort(number: number): boolean {
  return WEB_PORTS.has(number) || (number >= PORTS.least && number <= PORTS.most);
}

/** Parses `a=r1,b=r2` for the known nodes. The text after the last = is the rack or zone. */
export function domains(flag: string, text: string | undefined, known: readonly string[]): ReadonlyMap<string, string> {
  return new Map(
    (text === undefined ? [] : splitList(text)).map((entry) => {
      const equals = entry.lastIndexOf('=');
      if (equals < 1 || equals === entry.length - 1) throw new BadInput(wrong.noDomain(flag, entry));
      return [knownName(flag, entry.slice(0, equals), known), entry.slice(equals + 1)] as const;
    }),
  );
}

/** Parses a list of known node names, for example `a,b`. */
export function namesOf(flag: string, text: string | undefined, known: readonly string[]): ReadonlySet<string> {
  return new Set((text === undefined ? [] : splitList(text)).map((name) => knownName(flag, name, known)));
}

function knownName(flag: string, name: string, known: readonly string[]): string {
  if (!known.includes(name)) throw new BadInput(wrong.unknownNode(flag, name, known));
  return name;
}
