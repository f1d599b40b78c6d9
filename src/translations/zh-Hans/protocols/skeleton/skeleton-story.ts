import { translate } from '#model/translation.ts';
import type { skeletonStoryStrings } from '#protocols/skeleton/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof skeletonStoryStrings>('skeletonStory', {
  deliver: '交付',
  delivers: (nodes, text) => zh`${nodeList(nodes)} 交付“${text}”。`,
});
