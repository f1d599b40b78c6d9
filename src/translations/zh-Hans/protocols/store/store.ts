import { translate } from '#model/translation.ts';
import type { storeStrings } from '#protocols/store/strings/en.ts';
import { titledTexts } from '#translations/texts.ts';
import { loadChinese } from '#translations/zh-Hans/protocols/shared/load/zh-load.ts';
import { successChinese } from '#translations/zh-Hans/protocols/shared/load/zh-success.ts';
import { proxyChinese } from '#translations/zh-Hans/protocols/shared/proxy/zh-proxy.ts';
import { proxySettingsChinese, proxyValuesChinese } from '#translations/zh-Hans/protocols/shared/proxy/zh-settings.ts';
import { notesChinese } from './zh-notes.ts';
import { conditionsChinese, failuresChinese, propertiesChinese } from './zh-properties.ts';
import { scenariosChinese } from './zh-scenarios.ts';
import { settingsChinese, valuesChinese } from './zh-settings.ts';

const rules = titledTexts({
  'apply-once': `每次写入只应用一次
    只要写入还可能重试，分片就会记住它的结果。关闭此规则后，重试可能覆盖后来的写入。`,
  'wait-for-moved-keys': `等待迁移中的键
    分片要等新分到的键迁入之后，才处理这个键的请求。关闭此规则后，读请求会漏掉之前的写入。`,
  'check-fencing-token': `检查 fencing token
    锁带 fencing 校验时，分片会拒绝 token 已过时的写入。关闭此规则后，之前的持有者可能覆盖别人的更新。`,
  'count-references': `维护数据块的引用计数
    只有不再有文件引用时，才删除数据块。关闭此规则后，替换一个文件会损坏与它共用数据块的其他文件。`,
  'consistent-backup': `备份同一时刻的状态
    备份时，各分片的备份数据都会前滚到同一时刻。关闭此规则后，恢复出的数据可能混杂不同时刻的状态。`,
});

export const table = translate<typeof storeStrings>('store', {
  name: '完整存储系统',
  system: '存储系统',
  promise: '负载均衡器、路由节点和多副本的分片共同为大量用户提供服务，就好像每个键只有一份数据。',
  survives: [
    '分片的 Leader 崩溃，前提是使用共识或同步复制：该分片的请求会等待，写入不会丢失',
    '在有负载时添加分片：一部分键迁移时，其余的键照常提供服务',
    '短暂的过载，前提是存储节点限制队列长度',
  ],
  fails: [
    '使用异步复制时，故障切换会丢失已确认的写入',
    '增加分片解决不了单个热点键的问题',
    '重试或空缓存可能让健康的分片持续过载',
    '处理时间是设定值，所以延迟和容量不代表任何真实产品',
  ],
  rules: { ...rules, 'report-failures': proxyChinese.rules['report-failures'], ...loadChinese.rules },
  properties: {
    ...propertiesChinese,
    ...successChinese.properties,
    BalancerRespondsOnce: proxyChinese.properties.BalancerRespondsOnce!,
    ...loadChinese.properties,
  },
  failures: { ...failuresChinese, ...successChinese.failures },
  conditions: { ...conditionsChinese, ...loadChinese.conditions },
  notes: { ...loadChinese.notes, ...proxyChinese.notes, ...notesChinese },
  scenarios: scenariosChinese,
  settings: { ...proxySettingsChinese, ...loadChinese.settings, ...settingsChinese },
  values: { ...proxyValuesChinese, ...loadChinese.values, ...valuesChinese },
  timers: {
    ...loadChinese.timers,
    ...proxyChinese.timers,
    linger: '组提交',
    resend: '检查超时的调用',
    ping: '下一次 ping',
    backup: '下一次备份',
    archive: '归档日志',
    'disk-sync': '刷盘',
  },
});
