/** Parses the flags that name nodes of a list: failure domains like `a=r1,b=r2`, and the nodes that are down. */
import { splitList } from '#cli/arguments.ts';
import { BadInput } from '#cli/command.ts';
import { cli } from '#cli/strings/strings.ts';

const { wrong } = cli.place;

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
