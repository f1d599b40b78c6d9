import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { siteStrings } from '#ui/run/stage/sites/strings/en.ts';

export const table = translate<typeof siteStrings>('stage-sites', {
  hint: {
    mouse: '点击站点、连线、节点或消息即可操作，画一条线即可制造网络分区。',
    touch: '轻点站点、连线或节点，画线即可制造网络分区。',
    crash: '选择要让哪个站点或节点崩溃。',
    partition: '画一条线，或选择要隔离的站点或节点。',
  },
  site: (servers) => zh`有 ${servers} 个节点的站点`,
  cutOff: '已被隔离',
  between: (a, b) => zh`${a} 与 ${b} 之间的往返时间`,
  slowed: '已变慢',
  millis: (millis) => `${millis} ms`,
});
