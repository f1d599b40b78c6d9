import { agreementTexts } from './en-guides-agreement.ts';
import { raftTexts } from './en-guides-raft.ts';
import { storeTexts } from './en-guides-stores.ts';

export const en = { ...raftTexts, ...agreementTexts, ...storeTexts };
