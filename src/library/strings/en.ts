import type { LibraryStrings } from './types.ts';

export const en: LibraryStrings = {
  didYouMean: (name) => `did you mean ${name}?`,
  nothingViolated: 'this run breaks no law',
  attachedShrink: 'a run of attached programs cannot be shortened without them; use attach --test',
  otherProperty: (property, broken) => `this run does not break '${property}'; it breaks ${broken}`,
  noTrace: 'this is no run: give the field `trace` of a result, a link, or the text of a saved run',
  unknownScenario: (name, known) => `there is no scenario '${name}'; one of: ${known.join(', ')}`,
  unknownTimer: (name, known) => `there is no timer '${name}'; one of: ${known.join(', ')}`,
  unknownScheme: (name, known) => `there is no scheme '${name}'; one of: ${known.join(', ')}`,
};
