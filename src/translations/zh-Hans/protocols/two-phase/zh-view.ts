import type { Translated } from '#model/translation.ts';
import type { ViewStrings } from '#protocols/two-phase/strings/en-view.ts';
import type { Obstacle } from '#protocols/two-phase/view/obstacles.ts';
import { DECISIONS, queued } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { DONE, VARIANTS, VOTES } from './zh-phrases.ts';

const OBSTACLES = {
  down: '已宕机',
  paused: '已暂停',
  cut: '不可达',
  'in-doubt': '同样存疑',
  'read-only': '只读取数据，无法告知结果',
  'no-trace': '没有该事务的记录',
  operator: '只知道运维人员的启发式决定',
  'takes-over': '正在询问 Acceptor',
  'acceptors-apart': '联系不上多数派 Acceptor',
  'not-voted': '还没有投票',
};

/** What a log record or a mark in a lane is about. */
const NAMES = { ...DECISIONS, ...VOTES, collecting: '参与者名单', prepared: '已准备', end: '结束' };

function obstacleText(obstacle: Obstacle): string {
  const { node } = obstacle;
  switch (obstacle.why) {
    case 'undecided':
      return zh`${node} 还没有决定${obstacle.missing.length === 0 ? '' : zh`（缺少 ${nodeList(obstacle.missing)} 的投票）`}`;
    case 'knows':
      return obstacle.finish === null ? zh`可以询问 ${node}` : zh`${node} ${DONE[obstacle.finish]}`;
    case 'no-majority':
      return zh`需要 ${obstacle.needed} 个 Acceptor，但${obstacle.reached.length === 0 ? '一个也连不上' : zh`只能联系到 ${list(obstacle.reached)}`}`;
    default:
      return zh`${node} ${OBSTACLES[obstacle.why]}`;
  }
}

function obstaclesText(obstacles: readonly Obstacle[]): readonly string[] {
  const doubting = obstacles.flatMap(({ why, ...rest }) => (why === 'in-doubt' && 'node' in rest ? [rest.node] : []));
  if (doubting.length < 2) return obstacles.map(obstacleText);
  return [...obstacles.filter(({ why }) => why !== 'in-doubt').map(obstacleText), zh`${list(doubting)} 同样存疑`];
}

export const chineseView = {
  roles: {
    coordinator: '协调者',
    participant: '参与者',
    acceptor: 'Acceptor',
    down: '已宕机',
    both: '协调者兼参与者',
    inDoubt: '存疑',
  },
  none: '–',
  fields: {
    log: '日志',
    store: '存储',
    locks: '锁',
    unforced: '未刷盘的日志',
    finished: '已结束',
    incarnation: '启动次数',
    coordinating: '协调的事务',
    participating: '参与的事务',
    acceptor: '已接受的投票',
    takeovers: '正在接管',
  },
  labels: {
    WORK: '操作',
    WORKED: '完成',
    PREPARE: '准备',
    VOTE: '投票：',
    COMMIT: '提交',
    ABORT: '中止',
    ACK: '确认',
    INQUIRY: '询问',
    DECISION_REQ: '决定？',
    DECISION: '回复：',
    PHASE_1A: '1a',
    PHASE_1B: '1b',
    PHASE_2A: '2a',
    PHASE_2B: '2b',
    FORGOTTEN: '已遗忘',
  },
  votes: VOTES,
  unknown: '未知',
  outcomes: { commit: '提交', abort: '中止', readOnly: '只读' },
  phases: {
    waiting: '等待锁',
    working: '执行中',
    voting: '投票中',
    prepared: '已准备',
    committed: '已提交',
    aborted: '已中止',
    promising: '等待承诺',
    accepting: '等待接受',
  },
  record: (record) =>
    zh`${NAMES[record.kind]} ${record.tid}${'heuristic' in record && record.heuristic ? '（运维人员）' : ''}`,
  panels: {
    costs: { title: '提交协议的开销：实测 / 预期', empty: '还没有事务开始。' },
    locks: { title: '锁', empty: '运行中的节点都没有锁住任何键。' },
    logs: { title: '日志', empty: '还没有写入任何记录。' },
    stores: { title: '存储', empty: '还没有保存任何值。' },
    acceptors: { title: 'Acceptor', empty: '还没有 Acceptor 收到投票。' },
  },
  columns: {
    server: '节点',
    transaction: '事务',
    messages: '消息数',
    key: '键',
    contents: '内容',
    promised: '已承诺',
    onDisk: '磁盘上',
    notForced: '尚未刷盘',
    coordinator: '协调者写入（强制刷盘）',
    participants: '参与者写入（强制刷盘）',
    why: '备注',
    holder: '持有者',
    waiting: '等待中',
    accepted: '已接受的投票',
  },
  lanes: {
    tab: '事务',
    empty: '还没有事务开始。',
    title: (client, command) => zh`${client} 的事务：${command}`,
    coordinating: '协调中',
    spans: {
      working: { label: '执行中', text: '正在处理该事务' },
      inDoubt: { label: '存疑', text: '已投赞成票，还不知道决定' },
      committed: { label: '已提交', text: '已提交该事务' },
      aborted: { label: '已中止', text: '已中止该事务' },
      down: { label: '已崩溃', text: '已宕机' },
    },
    mark(kind, what, coordinates) {
      const name = NAMES[what];
      if (kind === 'heuristic') return { label: '启发式', text: name };
      if (kind === 'damage') return { label: '不一致', text: '与实际结果不同' };
      if (kind === 'lost') return { label: zh`${name} 记录丢失`, text: '因断电而丢失' };
      return { label: name, text: kind === 'forced' && coordinates && what === 'commit' ? '提交点' : '' };
    },
    decision: (outcome, by, presumed) =>
      presumed ? zh`${DECISIONS[outcome]}（推定）` : zh`${by ?? '没有节点'} 决定${DECISIONS[outcome]}`,
    nobodyDecided: '该事务还没有决定。',
    cannotDecide: ({ nodes, why, blocked }) =>
      blocked
        ? zh`${nodeList(nodes)} 无法得知结果，因为 ${why.join('，') || '没有节点可以询问'}。`
        : zh`${nodeList(nodes)} 正在等待结果。${why.length === 0 ? '' : `${why.join('，')}。`}`,
    obstacles: obstaclesText,
    waits: (node, names, blockers) => zh`${node} 正在等待${queued(names, blockers)}。`,
    damage: (node, decided, outcome) =>
      zh`运维人员在 ${node} 上${DECISIONS[decided]}了该事务，但实际结果是${DECISIONS[outcome]}。`,
    guess: (node, decided, known) =>
      zh`运维人员在 ${node} 上${DECISIONS[decided]}了该事务${known ? '，与实际结果一致' : '。实际结果还没有确定'}。`,
    presumption: (answer, paxos) =>
      paxos ? '任何节点都可以接管事务并询问 Acceptor。' : zh`协调者如果没有该事务的记录，会回复${DECISIONS[answer]}。`,
  },
  costs: {
    variant: (variant, paxos) => (paxos ? 'Paxos Commit' : VARIANTS[variant]),
    remark: (outcome, why) => zh`${outcome === null ? '未决定' : DONE[outcome]}。${why}`,
    writes: ({ all, forced }) => `${all}\u00A0(${forced})`,
    reasons: {
      running: () => '计数尚未结束。',
      votedNo: ({ nodes }) => zh`${list(nodes)} 投了反对票：没有准备记录，也不必向其发送决定。`,
      forcedNo: ({ nodes }) => zh`${list(nodes)} 在投反对票之前把中止记录强制刷盘，而推定中止并不要求这样做。`,
      votedReadOnly: ({ nodes }) => zh`${list(nodes)} 投了只读票：没有日志记录，也不必向其发送决定。`,
      notAsked: ({ nodes }) => zh`${list(nodes)} 没有投票。`,
      sameNode: ({ nodes }) => zh`${list(nodes)} 身兼两个角色，这两个角色之间不需要发消息。`,
      asked: ({ count }) => zh`用于询问的 ${count} 条消息没有计入。`,
      repeated: ({ count }) => zh`有 ${count} 条消息是重复发送的。`,
      tookOver: ({ count }) => zh`接管用了 ${count} 条消息。`,
    },
    expected: (variant) => zh`符合“${variant}”的预期。`,
    other: (variant) => zh`与“${variant}”的预期开销不同。`,
  },
  modes: { shared: '读', exclusive: '写' },
  ballots: { accepted: (node, vote, ballot) => zh`${node} ${vote}（编号 ${ballot}）` },
  legend: {
    leading: '协调者',
    following: '参与者',
    working: '正在处理事务，仍然可以中止',
    inDoubt: '存疑：已投赞成票，还不知道决定',
    committed: '已提交',
    aborted: '已中止',
    down: '已宕机',
    forced: '已强制刷盘的记录',
    unforced: '已写入但未刷盘的记录',
    lost: '因断电而丢失的记录',
    yes: '投赞成票',
    no: '投反对票',
    readOnly: '投只读票后结束',
    heuristic: '运维人员的启发式决定',
    damage: '与实际结果不同的启发式决定',
    lockHeld: '已锁住的键',
    lockWaiting: '正在等待的键',
    decision: '事务已决定',
  },
} satisfies Translated<ViewStrings>;
