import type { Language } from '#model/language.ts';
import { agreementLessons } from './guides-agreement.ts';
import { raftLessons } from './guides-raft.ts';
import { storeLessons } from './guides-stores.ts';
import type { LessonGuides } from './en.ts';

export const courseGuides: { readonly [language in Language]: LessonGuides } = {
  en: { ...raftLessons, ...agreementLessons, ...storeLessons },
};
