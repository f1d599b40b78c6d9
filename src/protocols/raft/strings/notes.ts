/** The explanations of notes have their own table, which keeps them out of the first load. */
import { defineStrings } from '#model/language.ts';
import { englishNotes } from './en-notes.ts';

export const raftNoteStrings = defineStrings('raftNote', englishNotes);
