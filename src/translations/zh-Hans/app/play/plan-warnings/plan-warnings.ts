import type { planWarningStrings } from '#app/play/plan-warnings/strings/en.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';

const quoteAll = (lines: readonly string[]): string => lines.map((line) => `“${line}”`).join('和');

export const table = translate<typeof planWarningStrings>('plan-warnings', {
  idle: (line, why) => `“${line}”在该时刻未生效：${explainRefusal(why, CHINESE)}。`,
  waitingRequest: (line, client, instead) =>
    zh`“${line}”要等 ${client} 完成之前的请求。${
      instead.length > 0
        ? `要从另一个客户端发送，请写成${quoteAll(instead)}。`
        : '没有未使用的客户端，请推迟它的时间，或用“request”指定另一个客户端。'
    }`,
  outOfReach: (line, client, server, instead) =>
    zh`“${line}”由 ${client} 发送，但它到 ${server} 的链路已切断，因此可能由其他节点回复。要发给 ${server}，请写成${quoteAll(instead)}。`,
  leftBehind: (line, pairs, instead) =>
    zh`“${line}”不会让 ${pairs.map(([client, server]) => `${client} 与 ${server}`).join('、')} 留在同一侧，因为客户端不会跟随节点移动。要让它们在同一侧，请写成${quoteAll(instead)}。`,
  missedDisk: (line, nodes, instead) =>
    zh`“${line}”不会恢复 ${nodes.join('、')} 的磁盘，因为角色指的是当时担任该角色的节点。请写成“${instead}”。`,
  alreadyCut: '这些链路已经切断',
  alreadyConnected: '没有可恢复的链路',
});
