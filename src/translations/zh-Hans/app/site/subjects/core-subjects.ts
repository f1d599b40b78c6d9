import type { coreSubjectStrings } from '#app/site/subjects/strings/core.ts';
import { translate } from '#model/translation.ts';

export const table = translate<typeof coreSubjectStrings>('coreSubjects', {
  raft: { title: 'Raft', short: 'Raft' },
  paxos: { title: 'Paxos', short: 'Paxos' },
  zab: { title: 'ZAB', short: 'ZAB' },
  'two-phase': { title: '两阶段提交', short: '2PC' },
  ring: { title: '哈希环', short: '哈希环' },
});
