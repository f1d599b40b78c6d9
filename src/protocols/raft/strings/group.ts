/** Raft as the log of another protocol: all that its words import of it. */
import { inEachLanguage } from '#model/language.ts';
import { groupWordsOf, type GroupWords } from '#protocols/kit/strings/group.ts';
import { raftGroupJudge } from '#protocols/raft/verify/group.ts';
import { RAFT_GROUP } from '#protocols/raft/node/group.ts';
import { raftNoteWords } from './notes.ts';
import type { RaftWords, ViewWords } from './types.ts';
import { raftWords } from './strings.ts';

export type RaftGroupWords = GroupWords<ViewWords>;

const words = inEachLanguage((language): RaftWords => ({ ...raftWords[language], notes: raftNoteWords[language] }));

export const raftGroupWords = groupWordsOf(words, raftGroupJudge, RAFT_GROUP.settings);

export const raftGroupGlossary = async () => (await import('./glossary.ts')).raftGlossary;
