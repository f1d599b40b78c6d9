import { translate } from '#model/translation.ts';
import type { zabStageStrings } from '#protocols/zab/strings/stage.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof zabStageStrings>('zab-stage', {
  epoch: (epoch) => `epoch ${epoch}`,
  roles: { LOOKING: 'LOOKING', FOLLOWING: 'Follower', LEADING: 'Leader', OBSERVING: 'Observer', STOPPED: '已停止' },
  votesFor: (node) => zh`投票给 ${node}`,
  asksWhoLeads: '寻找 Leader',
  whoLeads: '谁是 Leader？',
  syncing: '同步中',
  vote: (node) => zh`投给 ${node}`,
  leads: (node) => zh`${node} 是 Leader`,
  notServing: '暂不服务',
  forward: '请求',
  emptyDiff: 'DIFF：空',
  afterSync: (read) => zh`sync 后${read}`,
  notes: {
    lacksCommitted: (zxid) => `缺少已提交的 ${zxid}`,
    alsoLeads: (epoch) => `也在领导 epoch ${epoch}`,
    keeps: (zxid) => `误留了 ${zxid}`,
    hasValue: (key, value) => (value === undefined ? zh`本地没有 ${key}` : zh`本地 ${key} = ${value}`),
    unsavedSnapshot: '快照未落盘',
    unsavedEpoch: (epoch) => `epoch ${epoch} 未落盘`,
    fuzzySnapshot: '模糊快照',
    truncated: '收到 TRUNC',
    reconnected: '已重新连接',
  },
  messages: {
    ConnectRequest: '连接',
    FOLLOWERINFO: '我跟随你',
    OBSERVERINFO: '我来观察',
    ACKEPOCH: '已接受 epoch',
    DIFF: 'DIFF：补齐',
    TRUNC: 'TRUNC：截断',
    SNAP: 'SNAP：快照',
    UPTODATE: '已是最新',
    SYNC: 'sync',
    EXPIRED: '会话已过期',
    REFUSED: '稍后重试',
  },
});
