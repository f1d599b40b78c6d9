import { translate } from '#model/translation.ts';
import type { restartStoryStrings } from '#protocols/redlock/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof restartStoryStrings>('redlockStory', {
  restartDelay: '延迟重启',
  staysSilent: (nodes, client) =>
    zh`${nodeList(nodes)} 暂不回复 ${client}，因为崩溃时可能丢失了键，要先等这些键原定的过期时间过去。`,
  servesAgain: (node) => zh`${node} 重启后已静默了整整一个 TTL，现在恢复处理客户端请求。`,
});
