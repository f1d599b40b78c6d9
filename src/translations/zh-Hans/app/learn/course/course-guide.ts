import type { courseGuideStrings } from '#app/learn/course/strings/en-guides.ts';
import { translate } from '#model/translation.ts';
import { agreementTexts } from './zh-guides-agreement.ts';
import { raftTexts } from './zh-guides-raft.ts';
import { storeTexts } from './zh-guides-stores.ts';

export const table = translate<typeof courseGuideStrings>('courseGuide', {
  ...raftTexts,
  ...agreementTexts,
  ...storeTexts,
});
