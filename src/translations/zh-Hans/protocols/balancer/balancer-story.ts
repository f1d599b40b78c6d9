import { translate } from '#model/translation.ts';
import type { balancerStoryStrings } from '#protocols/balancer/strings/en-story.ts';
import { ms, requestName } from '#translations/zh-Hans/protocols/shared/load/zh-story.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof balancerStoryStrings>('balancerStory', {
  names: { work: '处理', fault: '节点故障' },
  works: (node, request, takes) => zh`${node} 开始处理${requestName(request)}，需要 ${ms(Math.round(takes))}。`,
  setsFault: (node, percent) =>
    percent === 0 ? zh`${node} 恢复正常处理所有请求。` : zh`从现在起，发给 ${node} 的请求有 ${percent}% 会失败。`,
});
