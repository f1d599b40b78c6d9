import { defineStrings } from '#model/language.ts';
import { agreementTexts } from './en-guides-agreement.ts';
import { raftTexts } from './en-guides-raft.ts';
import { storeTexts } from './en-guides-stores.ts';

const en = { ...raftTexts, ...agreementTexts, ...storeTexts };

export const courseGuideStrings = defineStrings('courseGuide', en);
