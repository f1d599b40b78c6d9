import { translate } from '#model/translation.ts';
import type { fileStoreSubjectStrings } from '#protocols/file-store/strings/subject.ts';

export const table = translate<typeof fileStoreSubjectStrings>('fileStoreSubject', {
  title: '文件存储',
  question: '多个节点损毁后，文件如何做到不丢失？',
  tool: '用自己的文件试试',
  aliases: [
    '分布式文件系统',
    '对象存储',
    '数据块',
    '去重',
    '纠删码',
    '机架感知',
    '垃圾回收',
    '校验和',
    '位衰减',
    '巡检',
    'distributed file system',
    'object storage',
    'HDFS',
    'Ceph',
    'chunks',
    'deduplication',
    'erasure coding',
    'Reed-Solomon',
    'rack awareness',
    'garbage collection',
    'checksums',
    'bit rot',
    'scrubbing',
  ],
});
