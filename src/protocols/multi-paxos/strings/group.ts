/** Multi-Paxos as the log of another protocol: all that its words import of it. */
import { groupWordsOf, type GroupWords } from '#protocols/kit/strings/group.ts';
import { multiPaxosGroupJudge } from '#protocols/multi-paxos/verify/group.ts';
import { MULTI_PAXOS_GROUP } from '#protocols/multi-paxos/node/group.ts';
import type { ViewWords } from './types.ts';
import { multiPaxosWords } from './strings.ts';

export type MultiPaxosGroupWords = GroupWords<ViewWords>;

export const multiPaxosGroupWords = groupWordsOf(multiPaxosWords, multiPaxosGroupJudge, MULTI_PAXOS_GROUP.settings);

export const multiPaxosGroupGlossary = async () => (await import('./glossary.ts')).multiPaxosGlossary;
