import type { planWarningStrings } from '#app/play/plan-warnings/strings/en.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';

const quoteAll = (lines: readonly string[]): string => lines.map((line) => `“${line}”`).join('和');

export const table = translate<typeof planWarningStrings>('plan-warnings', {
  idle: (line, why) => `“${line}”在该时刻未生效：${explainRefusal(why, CHINESE)}。`,
  oneRequest: (line, reading) => `“${line}”被理解为一个请求：“${reading}”。请每行只写一个请求。`,
  waitingRequest: (line, client, instead) =>
    zh`“${line}”要等 ${client} 完成之前的请求。${
      instead.length > 0
        ? `要从另一个客户端发送，请写成${quoteAll(instead)}。`
        : '没有未使用的客户端，请推迟它的时间，或用“request”指定另一个客户端。'
    }`,
  repeatedRole: (line, instead) =>
    zh`“${line}”两次指向同一个节点。${
      instead.length > 0 ? `要指定不同的节点，请写成${quoteAll(instead)}。` : '请直接写出节点的名称。'
    }`,
});
