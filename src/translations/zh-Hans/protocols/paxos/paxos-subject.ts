import { translate } from '#model/translation.ts';
import type { paxosSubjectStrings } from '#protocols/paxos/strings/subject.ts';

export const table = translate<typeof paxosSubjectStrings>('paxosSubject', {
  title: 'Paxos',
  question: '没有 Leader，节点如何就一个值达成一致？',
  aliases: [
    'single-decree Paxos',
    'basic Paxos',
    'synod',
    'Lamport',
    'proposer',
    'acceptor',
    'flexible quorums',
    '单值 Paxos',
    '基本 Paxos',
    '兰伯特',
    '提议者',
    '接受者',
    '灵活 Quorum',
  ],
});
