/** The explanations of notes stand apart from the other words: the first picture does without them. */
import type { Language } from '#model/language.ts';
import { englishNotes } from './en-notes.ts';
import type { RaftWords } from './types.ts';

export const raftNoteWords: { readonly [language in Language]: RaftWords['notes'] } = { en: englishNotes };
