import type { leaderStrings } from '#app/tool-pages/traces/strings/leaders.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof leaderStrings>('logLeaders', {
  title: '历任 Leader',
  systems: { etcd: 'etcd', zookeeper: 'ZooKeeper', hashicorp: 'HashiCorp 的 Raft' },
  roles: {
    leader: 'Leader',
    follower: 'Follower',
    candidate: 'Candidate',
    'pre-candidate': '预投票中',
    looking: '选举中',
    observer: 'Observer',
  },
  term: (system, term) => zh`${system === 'zookeeper' ? 'epoch' : '任期'} ${term}`,
  band: (role, term) => `${role}，${term}`,
  line: (line) => zh`第 ${line} 行`,
  about: (duration) => zh`约 ${duration}`,
  aMoment: '至多一秒',
  headline: (elections, longest) =>
    zh`日志中有 ${elections} 次成功的选举。${longest === null ? '' : zh`没有已知 Leader 的时段最长为 ${longest}。`}`,
  elected: (leader, term) => zh`${leader} 当选 Leader${term === null ? '' : `（${term}）`}。`,
  noQuorum: (leader) => zh`${leader} 当选，但日志中没有多数派与它完成同步的记录。`,
  reported: (server, leader, term) =>
    zh`${server} 开始跟随 ${leader ?? '某个 Leader'}${term === null ? '' : `（${term}）`}。没有找到该 Leader 自己的当选记录。`,
  gap: (duration, isOpen, cause, silence) =>
    zh`没有已知的 Leader，持续 ${duration}${isOpen ? '，直到日志结束' : ''}：${cause}。${silence ?? ''}`,
  causes: {
    'gave-up': (server) => zh`${server} 进入选举`,
    'stopped-following': (server) => zh`${server} 不再跟随原 Leader`,
    'stepped-down': (server) => zh`${server} 不再担任 Leader`,
    restarted: (server) => zh`${server} 重启`,
    stopped: (server) => zh`${server} 关闭`,
  },
  silence: (leader, duration) => zh`此前 ${leader} 已有 ${duration} 没有写日志。`,
  skew: (server, leader, duration) =>
    zh`时钟不一致，各时段并不可靠：${server} 跟随 ${leader} 的时间比 ${leader} 记录当选早 ${duration}。`,
  sameTerm: (term) => zh`${term} 中有两次选举获胜。这些日志可能来自多个集群，或者集群曾经重建。`,
  caveat: '服务中断可能早于任何节点的记录。没有写日志的节点可能空闲、暂停或已宕机，各节点的时钟也可能不一致。',
  noTimes: '时间戳缺失或顺序混乱，所以只列出选举。',
  onlySystem: (system) => zh`这些日志来自多个系统，这里只显示 ${system} 中的角色。`,
  rolesOf: (server) => zh`${server} 记录的角色`,
  legend: { leader: 'Leader', candidate: 'Candidate', unconfirmed: '无日志或已被取代', gap: '没有已知的 Leader' },
  more: (count) => zh`显示更多（还有 ${count} 条）`,
});
