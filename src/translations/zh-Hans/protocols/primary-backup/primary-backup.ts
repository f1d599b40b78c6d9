import { translate } from '#model/translation.ts';
import type { primaryBackupStrings } from '#protocols/primary-backup/strings/en.ts';
import { scenarioTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { notesChinese } from './zh-notes.ts';
import { differencesChinese, rulesChinese, settingsChinese, timersChinese, valuesChinese } from './zh-options.ts';
import { chineseConditions, chineseFailures, chineseProperties } from './zh-properties.ts';
import { chineseView } from './zh-view.ts';

const PRESET_TITLES = {
  'postgres-async': 'PostgreSQL 异步复制',
  'postgres-sync': 'PostgreSQL 同步复制',
  'mysql-semisync': 'MySQL 半同步复制',
  'mariadb-semisync': 'MariaDB 半同步复制',
  'mongodb-w1': 'MongoDB（w: 1）',
  'mongodb-majority': 'MongoDB（w: majority）',
  redis: 'Redis',
};

const POSTGRES = {
  measured:
    '在 PostgreSQL 15.18 上测了 synchronous_commit 的各个级别、FIRST 与 ANY、取消等待、提升、关闭，以及旧主节点回归。',
  documented: '断电会丢失哪些数据，以及默认的超时时间。',
};

const MONGODB = {
  measured: '在 MongoDB 8.3.7 上测了 w: 1 与 w: majority、wtimeout、local 读与 majority 读、退位、回滚，以及默认值。',
  documented: '线性一致读、w 的其他取值、关闭、计划内切换，以及断电会丢失哪些数据。',
};

export const table = translate<typeof primaryBackupStrings>('primaryBackup', {
  name: '主从复制',
  system: '当前配置',
  epoch: 'epoch',
  epochText: String,
  leaderLabel: (node) => zh`${node} 成为主节点`,
  promise:
    '一个主节点接受写入，从节点复制它的日志。主节点故障后，由一个从节点提升为主节点。哪些已确认的写入能保住，取决于几项设置。',
  survives: [
    '主节点故障，前提是写入会等待从节点，并且故障切换选中了存有这些写入的从节点',
    '从节点崩溃或落后：它们会通过日志或全量同步追上',
    '消息延迟或丢失',
  ],
  fails: [
    '异步复制下，新主节点在提升前还没收到的写入会随故障切换丢失',
    '半同步复制超时后会退化为异步复制',
    '如果不隔离旧主，旧主节点会继续确认写入',
    '读从节点可能读到旧值',
    '即使主节点丢了数据，从节点也会照样与它同步',
    'PostgreSQL 的同步从节点卡住或被隔离时，写入会一直阻塞到 wal_sender_timeout 超时，除非用 ANY 允许其他从节点确认',
  ],
  differences: differencesChinese,
  rules: rulesChinese,
  properties: chineseProperties,
  failures: chineseFailures,
  conditions: chineseConditions,
  notes: notesChinese,
  scenarios: scenarioTexts({
    'streaming-replication': `流复制
      主节点确认了三次写入，两个从节点还落在后面。选择一个系统，让主节点崩溃，再提升一个从节点。`,
    'replication-lag': `复制延迟导致写入丢失
      主节点崩溃时，从节点落后三次写入。故障切换后，这三次写入全部丢失。`,
    'synchronous-commit': `同样的崩溃，改用同步复制
      写入一直在等待从节点，始终没有得到确认，所以没有丢失已确认的写入。`,
    'first-or-any': `FIRST 还是 ANY
      使用 FIRST 1 时，一个没有响应的从节点就会阻塞提交，即使另一个从节点已有这次写入。`,
    'semi-sync-timeout': `半同步超时
      超时后，MySQL 不再等待从节点。随后的故障切换丢失了已确认的写入。`,
    'phantom-read': `幻读
      还没有任何从节点收到写入，MariaDB 就让它可见了。故障切换后，这个值消失了。`,
    'split-brain': `脑裂
      运维人员在网络分区期间提升了一个从节点，结果两个主节点都在确认写入。`,
    'wrong-monitor': `监控节点误判
      主节点只是不可达，监控节点却替换了它。如果有租约，旧主节点本可以及时停止服务。`,
    'wrong-replica': `提升了错误的从节点
      监控节点提升了最先回复的从节点，丢失了另一个从节点确认过的写入。`,
    'mongodb-rollback': `MongoDB 的回滚
      被隔离的主节点按 w: 1 确认了一次写入，重新加入集群时又把它回滚了。`,
    'empty-master': `空的 Redis 主节点
      没有开启持久化的主节点重启后，从节点把它的空数据集复制了过去。`,
    'stale-replica': `从节点上的旧值
      客户端向主节点写入后，在从节点上却读不到这次写入。`,
    'log-or-snapshot': `靠日志还是靠快照追赶
      两个 Redis 从节点重新连接。一个只需补上错过的部分，另一个需要全量同步。`,
  }),
  settings: settingsChinese,
  presets: {
    'postgres-async': POSTGRES,
    'postgres-sync': POSTGRES,
    'mysql-semisync': {
      measured: '在 MySQL 9.6.0 上测了游离事务、read_only、中继日志和关闭。半同步只在 MariaDB 10.11.19 上测过。',
      documented: 'MySQL 的半同步选项及其默认值，包括 AFTER_SYNC 和从节点个数。',
    },
    'mariadb-semisync': {
      measured: '在 MariaDB 10.11.19 上测了两种等待点、超时、中继日志尚未应用时的提升、旧主节点回归，以及默认值。',
      documented: '断电会丢失哪些数据。',
    },
    'mongodb-w1': MONGODB,
    'mongodb-majority': MONGODB,
    redis: {
      measured:
        '在 Redis 7.0.15 上测了 WAIT、min-replicas-to-write、部分重同步与全量同步、空的主节点，以及默认值。在 8.8.0 上测了 SHUTDOWN、FAILOVER 和 CONFIG SET。',
      documented: 'appendfsync 和 replica-serve-stale-data。Sentinel 未模拟。',
    },
  },
  values: { ...valuesChinese, ...PRESET_TITLES },
  timers: timersChinese,
  client: { ...clientChinese, statuses: { ...clientChinese.statuses, redirect: '不是主节点' } },
  view: chineseView,
});
