import type { leaderStrings } from '#app/tool-pages/traces/strings/leaders.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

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
  range: (least, most) => {
    if (least === null) return most === null ? '时间不详' : zh`至多 ${most}`;
    return most === null || most === least ? zh`${least} 或更久` : zh`${least} 到 ${most}`;
  },
  server: (id) => zh`节点 ${id}`,
  elections: (count, isMinimum) => zh`日志中${isMinimum ? '至少' : ''}有 ${count} 次成功的选举。`,
  noElection: '日志中有 Leader，但没有它当选的记录。',
  onlyJoins: (count) => zh`日志中节点共有 ${count} 次找到 Leader，但看不出它是不是新当选的。`,
  serverGapCount: (server, count) => zh`${server} 共有 ${count} 次不知道谁是 Leader。`,
  longestCase: (text) => zh`最长的一次：${text}`,
  longest: (range, isOpen) => zh`没有已知 Leader 的最长时段持续 ${range}${isOpen ? '，直到日志结束' : ''}。`,
  briefLeader: (time, duration) => zh`该时段发现于 ${time}，其间曾短暂出现 Leader，共 ${duration}。`,
  widest: (time, most, isSeparate) =>
    zh`${time} 发现的${isSeparate ? '另一个' : ''}无 Leader 时段最长可能持续了 ${most}。`,
  earlierLeader: (leader, term) => zh`此前的 Leader 是 ${leader}${term === null ? '' : `（${term}）`}。`,
  elected: (leader, term) => zh`${leader} 当选 Leader${term === null ? '' : `（${term}）`}。`,
  noQuorum: (leader) => zh`${leader} 当选，但日志中没有多数派与它完成同步的记录。`,
  reported: (server, leader, term) =>
    zh`${server} 开始跟随 ${leader ?? '某个 Leader'}${term === null ? '' : `（${term}）`}。没有找到该 Leader 自己的当选记录。`,
  gap: (range, isOpen, cause) => zh`没有已知的 Leader，持续 ${range}${isOpen ? '，直到日志结束' : ''}：${cause}。`,
  serverGap: (cause, duration, isOpen) =>
    zh`${cause}，此后 ${duration} 不知道谁是 Leader${isOpen ? '，直到它的日志结束' : ''}。`,
  stepDown: (cause) => zh`${cause}。`,
  restarts: (servers) => zh`多数节点重启过：${list(servers)}。`,
  unmeasured: (count) => zh`节点共有 ${count} 次不知道谁是 Leader，但日志没有显示持续了多久。`,
  endUnknown: '日志没有显示这一时段何时结束。',
  fatalError: (server, error) => zh`${server} 记录了致命错误（“${error}”）`,
  removed: (server) => zh`${server} 被移出集群成员`,
  handover: {
    leader: (server) => zh`${server} 开始按计划移交领导权`,
    successor: (server) => zh`${server} 在计划内的移交中被要求接任`,
  },
  causes: {
    'no-leader': (server) => zh`${server} 无法处理请求`,
    'gave-up': (server) => zh`${server} 进入选举`,
    'stopped-following': (server) => zh`${server} 不再跟随原 Leader`,
    'stepped-down': (server) => zh`${server} 不再担任 Leader`,
    'lost-quorum': (server) => zh`${server} 失去多数派后退位`,
    removed: (server) => zh`${server} 在担任 Leader 时被移出投票成员`,
    restarted: (server) => zh`${server} 重启`,
    stopped: (server) => zh`${server} 关闭`,
  },
  silence: (leader, duration) => zh`此前 ${leader} 已有 ${duration} 没有写日志。`,
  skew: (server, leader, duration) =>
    zh`时钟不一致，各时段并不可靠：${server} 跟随 ${leader} 的时间比 ${leader} 记录当选早 ${duration}。`,
  sameTerm: (term) => zh`${term} 中有两次选举获胜。这些日志可能来自多个集群，或者集群曾经重建。`,
  caveat:
    '服务中断可能早于任何节点的记录。没有写日志的节点可能空闲、暂停或已宕机，也可能是它的日志行被过滤掉了。各节点的时钟也可能不一致。',
  oneServer: '这只是一个节点的日志。它不知道谁是 Leader 时，其他节点可能仍有 Leader。',
  noTimes: '时间戳缺失或顺序混乱，所以只列出选举。',
  onlySystem: (system) => zh`这些日志来自多个系统，这里只显示 ${system} 中的角色。`,
  rolesOf: (server) => zh`${server} 记录的角色`,
  legend: {
    leader: 'Leader',
    candidate: 'Candidate',
    unconfirmed: '无日志或已被取代',
    gap: '没有已知的 Leader',
    possibleGap: '可能没有 Leader',
  },
  more: (count) => zh`显示更多（还有 ${count} 条）`,
});
