/** Names the moments of a run's remarks for the list. */
import { readingOf } from '#app/narration/rounds/stops.ts';
import type { HandoutEntry, Place } from '#app/play/handout.ts';
import { roundAt } from '#app/play/stepping/round-at.ts';
import type { Language } from '#model/language.ts';
import { copyOf } from './runs.ts';
import { remarkStrings } from './strings/en.ts';

/** Resolves with a function that returns a name such as "Round 12: Leader elected". */
export async function loadLabels(run: HandoutEntry, language: Language): Promise<(place: Place) => string> {
  const strings = remarkStrings[language].moments;
  if (run.placement !== undefined) return ({ to }) => (to === 0 ? strings.start : strings.change(to));
  if (run.second !== undefined) return ({ kind, at }) => (kind === 'round' ? strings.time(at) : strings[kind]);
  const branch = await copyOf(run);
  const reading = await readingOf(branch, language);
  return ({ kind, to }) => {
    const found = kind === 'round' && to < branch.moments.length ? roundAt(reading, branch, to, branch) : null;
    if (found !== null) return strings.round(found.number, found.round.name);
    return kind === 'conclusion' ? strings.conclusion : strings.start;
  };
}
