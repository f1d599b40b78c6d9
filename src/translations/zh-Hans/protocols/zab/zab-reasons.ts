import { translate } from '#model/translation.ts';
import type { zabReasonStrings } from '#protocols/zab/strings/en-reasons.ts';

export const table = translate<typeof zabReasonStrings>('zab-reasons', {
  leaderGone: 'Follower 分不清是 Leader 崩溃还是连接中断，而没有 Leader 就不能服务客户端。',
  joins: '节点会跟随已获得 Quorum 支持的 Leader，这样它的回归不会打断其他节点。',
  sync: '每个 Follower 的历史必须与 Leader 完全一致，才能参与新的 epoch。',
  established: 'Quorum 拥有这段历史后，之后的每个 Leader 也都会有，新事务因此可以接在它后面。',
  upToDate: '在此之前节点会拒绝客户端，否则可能让客户端看到未提交的事务。',
  commit: '只有 Leader 统计确认，所以 Follower 要等 Leader 通知后才应用事务。',
  logged: 'Leader 把每个确认都算作一份崩溃后仍在的副本。',
});
