/** Raft, as the lab shows it: the protocol with its view, texts, properties, rules and scenarios. */
import { addNoteStrings, earlyRaft } from './early.ts';
import { raftNoteStrings } from './strings/notes.ts';

addNoteStrings(raftNoteStrings);

export default earlyRaft;
