/** Says why a step was not repeated, or how it differs from the original. */
import type { Miss, StepNote } from '#app/share/steps.ts';
import type { Language } from '#model/language.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { outcomeStrings } from './strings/en.ts';

/** Returns a clause, such as "n3 is up". */
export function explainMiss(miss: Miss, language: Language): string {
  const { misses } = outcomeStrings[language];
  switch (miss.kind) {
    case 'no-part':
      return misses.noPart(miss.node);
    case 'no-split':
      return misses.noSplit;
    case 'no-message':
      return misses.noMessage;
    case 'not-understood':
      return misses.notUnderstood;
    default:
      return explainRefusal(miss, language);
  }
}

/** Returns a whole sentence. */
export function explainNote(note: StepNote, language: Language): string {
  const { notes } = outcomeStrings[language];
  switch (note.kind) {
    case 'waited':
      return notes.waited(note.by, note.source === 'plan');
    case 'role':
      return notes.role(note.node, note.leads);
    case 'status':
      return notes.status(note.node, note.status);
    case 'side':
      return notes.side(note.node, note.size, note.total);
    case 'split':
      return notes.split(note.sizes);
    case 'leader-side':
      return notes.leaderSide(note.node, note.size, note.total);
    case 'leaderless':
      return notes.leaderless;
    case 'one-link':
      return notes.oneLink;
    case 'several-servers':
      return notes.severalServers;
    case 'keys':
      return notes.keys(note.servers);
  }
}
