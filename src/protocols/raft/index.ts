/** Raft, as the lab shows it: the protocol with its view, texts, properties, rules and scenarios. */
import { LANGUAGES } from '#model/language.ts';
import { earlyRaft } from './early.ts';
import { raftNoteStrings } from './strings/notes.ts';

// The same object, for the run that the page has begun with it goes on.
for (const language of LANGUAGES) Object.assign(earlyRaft.strings[language].notes, raftNoteStrings[language]);

export default earlyRaft;
