/** Matches names that users type against the known names. */

/** Returns the known name that matches `typed` regardless of case, or `typed` itself if there is none. */
export function matchName(typed: string, known: readonly string[]): string {
  if (known.includes(typed)) return typed;
  const same = known.filter((name) => name.toLowerCase() === typed.toLowerCase());
  return same.length === 1 ? same[0]! : typed;
}

/** Like `matchName`, but also treats hyphens and underscores as equal, and ignores the prefix `loose-`, as MySQL's option files do. */
export function matchSettingName(typed: string, known: readonly string[]): string {
  const bare = typed.replace(/^loose[-_]/i, '');
  const spellings = [typed, bare.replaceAll('-', '_'), bare.replaceAll('_', '-')];
  return spellings.map((name) => matchName(name, known)).find((name) => known.includes(name)) ?? typed;
}
