import { formatNumber } from '#base/english.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { ViewStrings } from '#protocols/primary-backup/strings/en-view.ts';
import type { Lost } from '#protocols/primary-backup/verify/observer.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { INAPPLICABLE } from './zh-notes.ts';
import { causeText, REASONS } from './zh-properties.ts';

type Losses = Parameters<ViewStrings['forecast']['splitBrain']>[0];

const MAX_NAMED = 4;

const WRITES = '已确认的写入';

/** '会丢失 2 次', '最多丢失 2 次' or '不会丢失', which a noun can follow. */
function loses(least: number, most: number, again = false): string {
  const verb = again ? '再丢失' : '丢失';
  if (most === 0) return zh`不会${verb}`;
  if (least === most) return zh`会${verb} ${most} 次`;
  return least === 0 ? zh`最多${verb} ${most} 次` : zh`会${verb} ${least}–${most} 次`;
}

function failover(primary: NodeId | null, losses: Losses, hasLost: boolean): string {
  const opening = primary === null ? '目前没有主节点。如果现在由从节点接任，' : zh`如果 ${primary} 现在故障，`;
  const [least, most] = [Math.min(...losses.map((loss) => loss.least)), Math.max(...losses.map((loss) => loss.most))];
  const groups = new Map<string, Losses>();
  for (const loss of losses) {
    const amount = loses(loss.least, loss.most);
    groups.set(amount, [...(groups.get(amount) ?? []), loss]);
  }
  if (groups.size === 1)
    return zh`${opening}${loses(least, most, hasLost)}${WRITES}${least === most ? '' : '，具体取决于哪些消息能及时送达'}。`;
  const cases = [...groups].map(([amount, group], i) => {
    const nodes = joinList(
      group.map(({ node }) => node),
      '或',
    );
    return zh`提升 ${nodes} ${i === 0 ? loses(group[0]!.least, group[0]!.most, hasLost) + WRITES : amount}`;
  });
  return zh`${primary === null ? '目前没有主节点。' : opening}损失取决于提升哪个从节点：${cases.join('；')}。`;
}

function splitBrain(losses: Losses): string {
  const primaries = zh`${list(losses.map(({ node }) => node))} 都认为自己是主节点。`;
  if (losses.every(({ most }) => most === 0)) return `${primaries}到目前为止，它们都存有全部已确认的写入。`;
  const cases = losses.map(
    ({ node, least, most }, i) => zh`保留 ${node} ${loses(least, most)}${i === 0 ? WRITES : ''}`,
  );
  return `${primaries}${cases.join('；')}。`;
}

function whyPossible({ reason, fault }: Lost): string {
  if (reason === null) return '按当前设置，本不该出现这个问题。';
  if (reason === 'empty-disk') return zh`${fault!.node} 清空磁盘并重启后，就可能出现这个问题。`;
  if (reason === 'older-disk') return zh`${fault!.node} 用较旧的磁盘副本重启后，就可能出现这个问题。`;
  return zh`${REASONS[reason]}，就可能出现这个问题。`;
}

function whyLost(write: Lost, count: number): string {
  const { node, primary, cause } = write;
  const [what, them] = count === 1 ? ['这次写入', '它'] : ['这些写入', '它们'];
  return zh`${node} 确认过${what}，但${causeText(primary, cause, them)}。${whyPossible(write)}`;
}

export const chineseView = {
  none: '无',
  logs: '日志',
  lost: '已丢失',
  heartbeat: '心跳',
  roles: { primary: '主节点', oldPrimary: '旧主节点', replica: '从节点', monitor: '监控节点', down: '已宕机' },
  degraded: '主节点\n已退化为异步',
  blocked: { diverged: '已分叉', 'log-removed': '需要全量同步', 'rewind-failed': '回退失败' },
  links: { streaming: '复制中', connecting: '连接中', closed: '已关闭', stopped: '已断开' },
  lag: (entries, age, syncState) => {
    const time = age < 1_000 ? `${age} ms` : `${(age / 1_000).toFixed(1)} s`;
    const details = [age > 0 && time, syncState].filter(Boolean).join(', ');
    return `${entries === 0 ? '已追上' : zh`落后 ${entries} 条`}\n${details}`.trimEnd();
  },
  entry: (command, op) => (op === null ? command : `${command}（${op}）`),
  emptyEntry: '不含命令的条目',
  forecast: {
    notStarted: '节点尚未启动。',
    failover,
    stuck: (primary, unreplicated) =>
      (primary === null ? '目前没有主节点，也没有从节点能接任。' : zh`如果 ${primary} 现在故障，没有从节点能接任。`) +
      (unreplicated === 0
        ? ''
        : zh`有 ${unreplicated} 次已确认的写入没有保存在任何${primary === null ? '' : '其他'}节点上。`),
    splitBrain,
  },
  loss: (commands, first) => {
    const named = commands.slice(0, MAX_NAMED).map((command) => `“${command}”`);
    const others = commands.length - named.length;
    return zh`已丢失：${list(named)}${others > 0 ? zh`，以及另外 ${others} 次写入` : ''}。${whyLost(first, commands.length)}`;
  },
  otherLosses: (count) => zh`另有 ${count} 次写入也已丢失。`,
  staleRead: (replica, key, at, read, newer) =>
    zh`读到旧值：${formatNumber(at)} ms 时，${replica} 返回了 ${key} 在位置 ${read} 的旧值，而主节点此前已确认位置 ${newer}。`,
  whyLost: (write) => whyLost(write, 1),
  whyPossible,
  whyIgnored: INAPPLICABLE,
  caughtUp: (by, bytes) => zh`${by === 'log' ? '日志' : '快照'}，${formatNumber(bytes)} 字节`,
  branch: ({ epoch, start }) => zh`epoch ${epoch} 始于 ${start}`,
  position: (index, epoch) => zh`位置 ${index}，epoch ${epoch}`,
  snapshot: (data, index) => zh`${data}（位置 ${index}）`,
  fields: {
    epoch: 'epoch',
    primary: '主节点',
    received: '已接收至',
    synced: '已刷盘至',
    applied: '已应用至',
    store: '数据',
    link: '连接',
    rolledBack: '已回滚',
  },
  labels: {
    Follow: '跟随',
    CatchUp: '追赶',
    Snapshot: '快照',
    Reject: '拒绝',
    Append: '日志',
    Ack: '确认',
    Announce: '通告',
    Ping: 'ping',
    Pong: 'pong',
    RequestVote: '拉票',
    Vote: '投票',
    Promote: '提升',
    RequestEpoch: '我能接任吗？',
    Takeover: '请接任',
    Hello: '谁是主节点？',
    HelloReply: ({ primary }) => (primary === null ? '没有主节点' : zh`${primary} 是主节点`),
    Watch: '订阅',
    Cancel: '取消',
    WriteError: '错误',
  },
  panels: {
    lost: { title: '丢失的写入', empty: '还没有已确认的写入因故障切换或重启而丢失。' },
    servers: { title: '复制', empty: '没有节点在运行。' },
  },
  columns: {
    operation: '操作',
    command: '命令',
    why: '原因',
    server: '节点',
    role: '角色',
    received: '已接收',
    synced: '已刷盘',
    applied: '已应用',
    catchUp: '上次追赶',
  },
  legend: {
    leading: '主节点',
    following: '从节点',
    seeking: '正在执行故障切换',
    learning: '监控节点',
  },
} satisfies Translated<ViewStrings>;
