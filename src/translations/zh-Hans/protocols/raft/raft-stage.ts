import { translate } from '#model/translation.ts';
import type { raftStageStrings } from '#protocols/raft/strings/stage.ts';

export const table = translate<typeof raftStageStrings>('raft-stage', {
  removed: '已移除',
  preVoting: '预投票中',
  noOp: 'no-op',
  confirmed: '已确认',
  placeholder: (index) => `条目 ${index}`,
  preVote: '会投我吗？',
  takeOver: '请接任',
  readIndex: '提交索引？',
  index: (index) => `索引 ${index}`,
  notes: {
    transfer: (to) => `正在转移给 ${to}`,
    readReplies: (count) => `读：${count} 个回复`,
    cutShort: (index) => `消息只到条目 ${index}`,
    noTimer: '没有选举定时器',
    timerNotReset: '定时器未重置',
    forgotVote: '忘了已投的票',
    votedTwice: (first, second) => `投给了 ${first} 和 ${second}`,
    votedFor: (candidate) => `投给了 ${candidate}`,
    gotVotes: (count, of) => `${of} 票中得 ${count} 票`,
    formerLeader: '不再是 Leader',
    lostQuorum: '失去了 Quorum',
    formerTerm: (term) => `原为任期 ${term}`,
    voters: (ids) => (ids.length > 3 ? `${ids.length} 个投票成员` : `成员 ${ids.join('、')}`),
  },
});
