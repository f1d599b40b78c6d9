import { translate } from '#model/translation.ts';
import type { raftSubjectStrings } from '#protocols/raft/strings/subject.ts';

export const table = translate<typeof raftSubjectStrings>('raftSubject', {
  title: 'Raft',
  question: '节点如何选出 Leader，并就日志达成一致？',
  aliases: [
    'Leader 选举',
    '领导者选举',
    '选主',
    '复制日志',
    '日志复制',
    '状态机复制',
    '共识',
    'leader election',
    'replicated log',
    'state machine replication',
    'etcd',
    'consensus',
  ],
});
