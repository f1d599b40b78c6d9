import type { SavedPlacement, SavedRun } from '#app/share/handout.ts';
import type { Language } from '#model/language.ts';
import { remarkStrings } from './strings/en.ts';

/** Such as "ZAB", "Raft and ZAB" or "Key placement". */
export function nameOfRun(run: SavedRun | SavedPlacement, language: Language): string {
  const strings = remarkStrings[language];
  if (run.placement !== undefined) return strings.placement;
  const { name } = run.plugin.strings[language];
  return run.second === undefined ? name : strings.comparison(name, run.second.plugin.strings[language].name);
}
