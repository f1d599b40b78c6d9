/** Warns of flags and arguments that are accepted but have no effect. `docs/contributing/add-a-command.md` explains how commands use this. */
import { describeIgnored, type IgnoreRule, type Spelling } from '#library/ignored-options.ts';

export type { IgnoreRule };

interface Output {
  warn(line: string): void;
}

export const AS_FLAGS: Spelling = { option: (name) => `--${name}`, setting: (key) => `--set ${key}` };

/** Each flag gets the advice of the first rule that applies to it. */
export function warnOfIgnoredFlags<Flags extends object>(
  output: Output,
  flags: Flags,
  rules: readonly IgnoreRule<NoInfer<Flags>>[],
): void {
  for (const warning of describeIgnored(flags, rules, AS_FLAGS)) output.warn(warning);
}

/** Returns a view of the flags or of a list of arguments, and the keys that have not been read through it yet. */
export function watchReads<Given extends object>(
  given: Given,
): { readonly view: Given; readonly unread: ReadonlySet<string> } {
  const unread = new Set(Object.keys(given));
  const view = new Proxy(given, {
    get(target, name) {
      unread.delete(String(name));
      return Reflect.get(target, name);
    },
  });
  return { view, unread };
}
