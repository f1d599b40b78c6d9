import { translate } from '#model/translation.ts';
import type { lockStrings } from '#protocols/shared/locks/strings/en.ts';
import { asTyped, titledTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseConditions, chineseFailures, chineseProperties, chineseRules } from './zh-properties.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof lockStrings>('lock', {
  epoch: '任期',
  lockServers: (count) => `${count} 个锁服务节点`,
  cluster: (lockServers, resource) =>
    zh`${lockServers}；${resource === null ? '没有' : zh`${resource} 是`}受保护的资源`,
  rules: chineseRules,
  properties: chineseProperties,
  failures: chineseFailures,
  conditions: chineseConditions,
  notes: chineseNotes,
  settings: titledTexts({
    protection: `资源防护方式
      资源在接受写入前要检查的条件。token：没有见过更大的 fencing token。owner：该客户端读取之后，没有其他持有者读取过。version：列表在读取之后没有变化。transaction：列表由锁服务自己保存，写入时一并检查锁。并非每种服务都支持这四种方式。`,
    work: `持锁工作时长
      客户端在读取和写入之间工作多久。`,
    writeAfter: `检查到写入的间隔
      客户端从最后一次检查锁到发出写入所隔的时间。`,
    retryAfter: `客户端重试间隔
      客户端等待响应多久后重发请求。`,
    giveUpAfter: `客户端放弃时限
      客户端等锁和用锁的总时长上限，超过就放弃该操作。未单独设置时，它会随租约一起延长。`,
    resource: `资源
      保存受保护列表的节点，不属于锁服务。留空则使用最后一个节点。`,
  }),
  values: asTyped('token', 'owner', 'version', 'transaction'),
  timers: {
    work: '工作定时器',
    write: '写入定时器',
    resend: '资源请求重试',
    deadline: '操作超时',
    workload: '下一个加锁周期',
  },
  view: chineseView,
});
