/** Warns of flags that are accepted but have no effect. `docs/contributing/add-a-command.md` explains how commands use this. */
import { cli } from './strings/strings.ts';

interface Output {
  warn(line: string): void;
}

/** Flags, whether this call ignores them, and what the user should type instead. */
export type IgnoreRule<Flags> = readonly [names: readonly (keyof Flags & string)[], isIgnored: boolean, advice: string];

/** Each flag gets the advice of the first rule that applies to it. */
export function warnOfIgnoredFlags<Flags extends object>(
  output: Output,
  flags: Flags,
  rules: readonly IgnoreRule<NoInfer<Flags>>[],
): void {
  const reported = new Set<string>();
  for (const [names, isIgnored, advice] of rules) {
    const given = isIgnored ? names.filter((name) => flags[name] !== undefined && !reported.has(name)) : [];
    for (const name of given) reported.add(name);
    if (given.length > 0) output.warn(cli.ignored.noEffect(given, advice));
  }
}

/** Returns a view of the flags, and the set of those that have not been read through it yet. */
export function watchFlags<Flags extends object>(
  given: Flags,
): { readonly flags: Flags; readonly unread: ReadonlySet<string> } {
  const unread = new Set(Object.keys(given));
  const flags = new Proxy(given, {
    get(target, name) {
      unread.delete(String(name));
      return Reflect.get(target, name);
    },
  });
  return { flags, unread };
}
