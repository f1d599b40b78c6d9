/** Parses node lists like `a,b:2,10.0.1.1:11211:600`, and failure domains like `a=r1,b=r2`. */
import { splitList } from '#cli/arguments.ts';
import { member, type Member } from '#placement/placement.ts';
import { BadInput } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';

const { wrong } = cli.place;

/** Matches `NAME:NUMBER`, where the number is a weight or a port. */
const NUMBERED = /^(.+):(\d+(?:\.\d+)?)$/s;
/** Matches names that can be followed by a port: 10.0.1.1, host.example, [::1], localhost. */
const ADDRESS = /^(?:[^:[\]]*\.[^:[\]]*|.*\[[^[\]]*\]|localhost)$/s;
/** Matches an IPv6 address without brackets, whose last group looks like a weight. */
const BARE_IPV6 = /^[\da-f]*(?::[\da-f]*){2,}$/i;
const WEB_PORTS = ['80', '443'];
const PORTS = { least: 1024, most: 65535 };

/**
 * Parses several lists consistently. An entry is NAME, NAME:WEIGHT or NAME=WEIGHT. In NAME:PORT:WEIGHT, the port is
 * part of the name. A single number after an address is a port if it is 1024 to 65535, and otherwise a weight. After
 * any name, it is a port if two nodes in a list would otherwise have the same name, as in 127.0.0.1:90,127.0.0.1:91.
 */
export function memberLists(lists: readonly (readonly [flag: string, text: string])[]): readonly (readonly Member[])[] {
  const hosts = new Set(lists.flatMap(([, text]) => shared(splitList(text))));
  return lists.map(([flag, text]) =>
    splitList(text).map((entry) => {
      if (entry === '') throw new BadInput(wrong.emptyName(flag));
      const { id, weight } = read(entry, hosts);
      if (id === '' || !(weight > 0 && weight < Infinity)) throw new BadInput(wrong.noWeight(flag, entry));
      return member(id, { weight });
    }),
  );
}

/** Entries such as `beta:11211` or `10.0.1.1:80`, whose number was read as a weight but may be part of the address. */
export function portLikeWeights(lists: readonly string[], members: readonly Member[]): readonly string[] {
  const weighted = new Set(members.map(({ id, weight }) => `${id}:${weight}`));
  return [...new Set(lists.flatMap(splitList))].filter((entry) => {
    const [, name = '', number = ''] = NUMBERED.exec(entry) ?? [];
    if (!weighted.has(`${name}:${Number(number)}`) || number.includes('.')) return false;
    if (ADDRESS.test(name) || BARE_IPV6.test(name)) return true;
    return (isPort(number) || WEB_PORTS.includes(number)) && !NUMBERED.test(name);
  });
}

/** Returns the names that appear with more than one number. */
function shared(entries: readonly string[]): readonly string[] {
  const names = [...new Set(entries)].flatMap((entry) =>
    entry.includes('=') ? [] : [NUMBERED.exec(entry)?.[1] ?? []].flat(),
  );
  return names.filter((name, i) => names.indexOf(name) !== i);
}

function read(entry: string, hosts: ReadonlySet<string>): Pick<Member, 'id' | 'weight'> {
  const equals = entry.lastIndexOf('=');
  if (equals >= 0)
    return {
      id: entry.slice(0, equals),
      weight: /^\d+(?:\.\d+)?$/.test(entry.slice(equals + 1)) ? Number(entry.slice(equals + 1)) : Number.NaN,
    };
  const [, name, number] = NUMBERED.exec(entry) ?? [];
  // A name that ends in a colon is part of an IPv6 address such as fe80::1.
  if (name === undefined || name.endsWith(':') || hosts.has(name) || (ADDRESS.test(name) && isPort(number!)))
    return { id: entry, weight: 1 };
  return { id: name, weight: Number(number) };
}

function isPort(text: string): boolean {
  return /^\d+$/.test(text) && Number(text) >= PORTS.least && Number(text) <= PORTS.most;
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
