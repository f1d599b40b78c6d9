/** How many requests the store served, and which acknowledged writes it still lacks. */
import { defineConcluder, type Concluder, type Statement } from '#model/conclusion.ts';
import type { Language } from '#model/language.ts';
import { tellRequests } from '#protocols/shared/load/story/conclusion.ts';
import { watchStore } from '#protocols/store/measured/outages.ts';
import { storeStoryStrings } from '#protocols/store/strings/en-story.ts';
import { gaugesOf } from '#protocols/store/verify/gauges.ts';
import { wrongAnswersIn, type Observed } from '#protocols/store/verify/observer.ts';

const DURABILITY = 'AcknowledgedWritesSurvive';
const PROBES = { gauges: gaugesOf, watchOutages: watchStore };

export function storeConcluder(language: Language): Concluder {
  return defineConcluder<unknown, unknown, unknown, Observed>({
    summarise: (end) => ({
      statements: [...tellLosses(end.observed, language), ...tellRequests(PROBES, end, language)],
    }),
  });
}

/** The checker names the first loss, which a restore may have undone since. */
function tellLosses(observed: Observed, language: Language): readonly Statement[] {
  const { byProperty, missingWrites } = wrongAnswersIn(observed);
  const lost = byProperty[DURABILITY] ?? 0;
  if (lost === 0) return [];
  const text = storeStoryStrings[language].lostWrites(missingWrites, lost - missingWrites);
  return [{ rank: missingWrites > 0 ? 'loss' : 'result', kind: 'lost', text, about: [DURABILITY] }];
}
