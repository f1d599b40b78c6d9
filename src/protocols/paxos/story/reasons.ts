/** What Why? adds to the notes of Paxos. */
import type { Language } from '#model/language.ts';
import { cellsAt, type Reasons } from '#model/story/story.ts';
import type { NoteParams } from '#protocols/paxos/node/notes.ts';
import { paxosReasonStrings } from '#protocols/paxos/strings/en-reasons.ts';

/** The columns of the table of acceptors. */
const [PROMISED, ACCEPTED, LEARNED] = [1, 2, 3];

export function paxosReasons(language: Language): Reasons<NoteParams> {
  const strings = paxosReasonStrings[language];
  return {
    prepares: (_, node) => ({ cells: cellsAt([node], PROMISED) }),
    promised: (_, node) => ({ cells: cellsAt([node], PROMISED, ACCEPTED) }),
    'value-free': ({ promises }) => ({ rule: strings.free, cells: cellsAt(promises, PROMISED) }),
    'value-forced': ({ from }) => ({ rule: strings.forced, cells: cellsAt([from], ACCEPTED) }),
    accepted: (_, node) => ({ cells: cellsAt([node], PROMISED, ACCEPTED) }),
    'accept-refused': (_, node) => ({ rule: strings.promise, cells: cellsAt([node], PROMISED) }),
    learned: ({ accepts }, node) => ({ cells: [...cellsAt(accepts, ACCEPTED), ...cellsAt([node], LEARNED)] }),
  };
}
