/** What Why? adds to the notes of two-phase commit. */
import type { Language } from '#model/language.ts';
import type { Reasons } from '#model/story.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { twoPhaseReasonStrings } from '#protocols/two-phase/strings/en-reasons.ts';

export function twoPhaseReasons(language: Language): Reasons<NoteParams> {
  const strings = twoPhaseReasonStrings[language];
  return {
    works: () => ({ rule: strings.locks }),
    commits: () => ({ rule: strings.commits }),
    aborts: () => ({ rule: strings.aborts }),
    forgets: () => ({ rule: strings.forgets }),
    'ack-counted': () => ({ rule: strings.acknowledgements }),
    'resends-decision': () => ({ rule: strings.acknowledgements }),
    'inquiry-answered': () => ({ rule: strings.final }),
    'request-lost-in-crash': () => ({ rule: strings.noRecord }),
  };
}
