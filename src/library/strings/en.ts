import type { LibraryWords } from './types.ts';

export const en: LibraryWords = {
  didYouMean: (name) => `did you mean ${name}?`,
  nothingBroken: 'this run breaks no law',
  attachedShrink: 'a run of attached programs cannot be shortened without them; use attach --test',
  otherLaw: (law, broken) => `this run does not break '${law}'; it breaks ${broken}`,
  noTrace: 'this is no run: give the field `trace` of a result, a link, or the text of a saved run',
  unknownScenario: (name, known) => `there is no scenario '${name}'; one of: ${known.join(', ')}`,
  unknownTimer: (name, known) => `there is no timer '${name}'; one of: ${known.join(', ')}`,
  unknownScheme: (name, known) => `there is no scheme '${name}'; one of: ${known.join(', ')}`,
};
