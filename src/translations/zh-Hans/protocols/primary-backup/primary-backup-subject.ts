import { translate } from '#model/translation.ts';
import type { subjectStrings } from '#protocols/primary-backup/strings/subject.ts';

export const table = translate<typeof subjectStrings>('primaryBackupSubject', {
  title: '主从复制',
  question: '主节点故障时，哪些已确认的写入会丢失？',
  aliases: [
    '主备复制',
    '主从',
    '主库',
    '从库',
    '备库',
    '流复制',
    '半同步复制',
    '故障切换',
    '故障转移',
    'Redis 复制',
    'primary-backup',
    'primary-replica',
    'master-slave',
    'streaming replication',
    'semi-synchronous replication',
    'failover',
    'standby',
    'PostgreSQL',
    'MySQL',
    'MariaDB',
    'MongoDB',
    'Redis replication',
  ],
  notModelled: [
    'Patroni、orchestrator 和 Redis Sentinel 的故障切换策略。这里的监控节点总是做出安全的选择。',
    '从节点之间的差异：仲裁节点、优先级、从不确认的从节点，或者只让某一个从节点延迟复制。',
    'Kafka 及其同步副本集合（ISR）、acks 和 unclean Leader 选举。',
    'sync_binlog 和 innodb_flush_log_at_trx_commit（始终按 1 处理），以及 PostgreSQL 的复制槽。',
    '加载 postgresql.conf、my.cnf 或 redis.conf。选项需要逐个设置。',
  ],
});
