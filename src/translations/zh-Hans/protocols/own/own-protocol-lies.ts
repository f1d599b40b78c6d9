import type { lieStrings } from '#protocols/own/strings/lies.ts';
import { translate } from '#model/translation.ts';
import { nodeNames } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof lieStrings>('own-protocol-lies', {
  title: (node) => zh`${node} 撒谎`,
  round: '撒谎',
  reply: '响应',
  label: (content) => (content === null ? '谎言' : `谎言：${content}`),
  altered(node, to, type, changes, spared) {
    const values = changes.map(({ field, sent, correct }) => zh`${field} 是“${sent}”而非“${correct}”`);
    const others = spared.length === 0 ? '' : zh`，发给 ${nodeNames(spared)} 的却是真实的值`;
    return zh`${node} 对 ${nodeNames(to)} 撒谎：${type} 中的 ${values.join('，')}${others}。`;
  },
  moreChanges: (count) => zh`它还篡改了另外 ${count} 个字段。`,
  matched: {
    name: '响应',
    text: (client, from, command, result) =>
      zh`${client} 收到 ${nodeNames(from)} 的相同响应，达到 f + 1 个，于是认定“${command}”${result === null ? '已成功' : zh`的结果是 ${result}`}。`,
  },
  invented: (node, to, type) => zh`${node} 向 ${nodeNames(to)} 发送了 ${type}，而正常的节点不会发送这条消息。`,
  withheld: (node, to, type) => zh`${node} 故意不向 ${nodeNames(to)} 发送 ${type}。`,
});
