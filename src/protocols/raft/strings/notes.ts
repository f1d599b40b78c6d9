/** The explanations of notes stand apart from the other words: the first picture does without them. */
import type { Language } from '#model/language.ts';
import { englishNotes } from './en-notes.ts';
import type { RaftStrings } from './en.ts';

export const raftNoteStrings: { readonly [language in Language]: RaftStrings['notes'] } = { en: englishNotes };
