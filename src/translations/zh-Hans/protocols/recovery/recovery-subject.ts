import { translate } from '#model/translation.ts';
import type { recoverySubjectStrings } from '#protocols/recovery/strings/subject.ts';

export const table = translate<typeof recoverySubjectStrings>('recoverySubject', {
  title: '备份与恢复',
  question: '误操作或灾难发生后，如何找回数据？',
  aliases: [
    '时间点恢复',
    'WAL 归档',
    '增量备份',
    '灾难恢复',
    '容灾',
    '误删',
    'point-in-time recovery',
    'PITR',
    'RPO',
    'RTO',
    'WAL archiving',
    'incremental backup',
    'disaster recovery',
    'pg_basebackup',
  ],
  notModelled: [
    '恢复演练。备用节点恢复完成并上线后就算作主节点，所以原本正常的节点此后接受的写入都会算作丢失。',
    '正常关闭和计划内切换。“主从复制”专题包含这两项。',
    '复制槽，以及由从节点归档（archive_mode = always）。',
    '加载 postgresql.conf。设置需要逐项指定。',
  ],
});
