import { translate } from '#model/translation.ts';
import type { proxyStoryStrings } from '#protocols/shared/proxy/strings/en-story.ts';
import { ms, requestName } from '#translations/zh-Hans/protocols/shared/load/zh-story.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { failureText, PICKS, REJECTIONS } from './zh-reasons.ts';

export const table = translate<typeof proxyStoryStrings>('proxyStory', {
  names: {
    pick: '分配',
    queue: '排队',
    tryFails: '节点出错',
    rejected: '请求被拒绝',
    health: '节点健康状态',
    operator: '运维',
  },
  picks: (node, server, request, reason) => zh`${node} 把${requestName(request)}分配给 ${server}。${PICKS[reason]}`,
  queues: (node, request, server) =>
    zh`${server ?? '所有可用节点'}的连接数已达上限，${node} 把${requestName(request)}放入队列。`,
  tryFails(node, request, server, failure, { next, hasEnded, retries }) {
    const failed = zh`${requestName(request)}在 ${server} 上失败。${failureText(server, failure)}`;
    if (hasEnded) return zh`${failed}${node} 放弃了这个请求。`;
    if (next !== null) return zh`${failed}${node} 接着尝试 ${next}。`;
    return retries ? zh`${failed}${node} 将会重试。` : failed;
  },
  rejects: (node, request, reason) => zh`${node} 拒绝了${requestName(request)}。${REJECTIONS[reason]}`,
  ejects: (node, server, fails, pause) =>
    zh`${fails} 个请求失败后，${node} 在接下来的 ${ms(pause)} 内不再选择 ${server}。`,
  marksDown: (node, server) => zh`${server} 未通过健康检查，${node} 把它标记为下线。`,
  marksUp: (node, server, rise) => zh`${server} 连续通过了 ${rise} 次健康检查，${node} 把它标记为上线。`,
});
