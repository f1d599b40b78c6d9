/** ZAB as the log of another protocol: all that its words import of it. */
import { groupWordsOf, type GroupWords } from '#protocols/kit/strings/group.ts';
import { zabGroupJudge } from '#protocols/zab/verify/group.ts';
import { ZAB_GROUP } from '#protocols/zab/node/group.ts';
import type { ViewWords } from './types.ts';
import { zabWords } from './strings.ts';

export type ZabGroupWords = GroupWords<ViewWords>;

export const zabGroupWords = groupWordsOf(zabWords, zabGroupJudge, ZAB_GROUP.settings);

export const zabGroupGlossary = async () => (await import('./glossary.ts')).zabGlossary;
