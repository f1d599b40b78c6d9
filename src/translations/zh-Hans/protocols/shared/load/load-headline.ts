import { formatNumber, percent } from '#base/english.ts';
import { MOST_OUTAGES, type OutageCause } from '#model/load/outage.ts';
import type { Millis } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { headlineStrings } from '#protocols/shared/load/strings/en-headline.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const MOST_NAMED = 4;

const rounded = (value: number) => formatNumber(value < 10 ? Math.round(10 * value) / 10 : Math.round(value));
const time = (ms: Millis) => (ms < 1_000 ? `${Math.round(ms)} ms` : `${formatNumber(Math.round(ms / 100) / 10)} s`);
const instant = (at: Millis) => `${formatNumber(at / 1_000)} s`;
const errorShare = (share: number) =>
  share > 0.99 && share < 1 ? '超过 99%' : share < 0.001 ? '不到 0.1%' : percent(share);
const names = (nodes: readonly string[]) =>
  nodes.length <= MOST_NAMED ? list(nodes) : zh`${list(nodes.slice(0, 2))} 等 ${nodes.length} 个节点`;
const wasFor = (state: string, length: Millis, isOngoing: boolean) =>
  isOngoing && length === 0 ? `已${state}` : zh`${isOngoing ? '已' : ''}${state} ${time(length)}`;

const fell = (before: number, worst: number) => zh`吞吐量从每秒 ${rounded(before)} 个降到 ${rounded(worst)} 个`;

const PARTS = { shard: '分片', balancers: '负载均衡器', routers: '路由节点', servers: '后端节点', clients: '客户端' };

const WRONG: { readonly [property: string]: string } = {
  AcknowledgedWritesSurvive: '次已确认的写入丢失',
  NoStaleReads: '次读取返回了旧值',
  NoLostUpdates: '次更新丢失',
  FilesReadBackIntact: '个文件读回时已损坏',
  NoDanglingReferences: '个数据块引用丢失',
  RestoredStateExisted: '个恢复出的值不一致',
};

export const table = translate<typeof headlineStrings>('load-headline', {
  rest: (clause) => (clause === null ? '。' : `，${clause}。`),
  and: (clause) => zh`有 ${clause}`,

  wrong: (property, count) => `${formatNumber(count)} ${WRONG[property] ?? '个响应无效'}`,
  permitted: (condition) => zh`${condition}可能出现这种情况`,
  notPermitted: '这违反了该设计的保证',
  violated: (title) => `违反了性质“${title}”`,
  restored: (count) => zh`恢复备份找回了 ${formatNumber(count)} 次丢失的写入。`,
  correct: '没有读到旧值，也没有丢失写入。',

  outage({ part, name, nodes, from, to, isOngoing, isWritesOnly }) {
    const subject = name === null ? zh`全部 ${nodes.length} 个${PARTS[part]}` : zh`${PARTS[part]} ${name}`;
    return zh`${subject}${wasFor(isWritesOnly ? '中断写入' : '中断服务', to - from, isOngoing)}`;
  },
  outageCause({ part, nodes: { length }, running, cause }) {
    const [one, all] = part === 'shard' ? ['唯一的副本', '所有副本都'] : ['它', '它们都'];
    const they = length === 1 ? one : all;
    const left = zh`${length} 个副本只剩 ${running} 个`;
    const causes: { readonly [cause in OutageCause]: string } = {
      crashed: `${they}崩溃了`,
      paused: `${they}暂停了`,
      unreachable: `${they}被网络隔离`,
      'out-of-pool': `${they}被负载均衡器摘除`,
      failing: `${they}无法成功处理任何请求`,
      mixed: `${they}${running === 0 ? '已崩溃或暂停' : '不可用，原因各不相同'}`,
      'no-majority': `${left}，不构成多数派`,
      split: '网络故障后，相互连通的副本不构成多数派',
      'no-replica': `${left}，不足以同步提交`,
      'no-monitor': '既没有可用的主节点，也没有监控节点来提升新的主节点',
      'leader-crashed': 'Leader 崩溃了',
      'leader-paused': 'Leader 暂停了',
      'leader-cut-off': 'Leader 被网络隔离',
      'no-leader': '没有 Leader',
    };
    return zh`因为${causes[cause]}`;
  },
  outageOver: ({ part, name }) =>
    name === null ? zh`至少一个${PARTS[part]}已恢复服务。` : zh`${PARTS[part]} ${name} 已恢复服务。`,
  outageLabel: ({ part, name, from, to, isWritesOnly }) =>
    zh`${name ?? PARTS[part]}${isWritesOnly ? '只读' : '中断'} ${time(to - from)}`,
  period: ({ from, to, isOngoing }, sentence) =>
    zh`从 ${instant(from)} ${isOngoing ? '起' : zh`到 ${instant(to)}`}：${sentence}`,
  moreOutages(outages) {
    const parts = new Set(outages.map(({ name, part }) => name ?? PARTS[part]));
    const ongoing = outages.filter(({ isOngoing }) => isOngoing).length;
    return zh`另有${outages.length >= MOST_OUTAGES - 1 ? '至少' : ''} ${outages.length} 次中断，涉及${list([...parts])}${ongoing > 0 ? zh`，其中 ${ongoing} 次尚未结束` : ''}。`;
  },
  stop: ({ nodes, how, length, isOngoing }) =>
    length === 0 && !isOngoing && how === 'crash'
      ? zh`${names(nodes)}重启过`
      : zh`${names(nodes)}${wasFor(how === 'crash' ? '宕机' : '暂停', length, isOngoing)}`,
  stopped: ({ nodes, how }) => zh`${names(nodes)}${how === 'crash' ? '崩溃' : '暂停'}`,
  planLines(lines) {
    const named = list(lines.slice(0, MOST_NAMED).map(({ line, at }) => `“${line}”（${instant(at)}）`));
    return lines.length > MOST_NAMED ? zh`${named}等 ${lines.length} 项操作` : named;
  },
  after: (cause, effect) => zh`${cause}后，${effect}`,
  overlapped: (lines) => zh`同时生效的还有${lines}。`,
  fell,
  dropped: fell,

  overloaded: (nodes, isHarmful) => zh`${nodes.length === 0 ? '系统' : names(nodes)}${isHarmful ? '过载' : '达到饱和'}`,
  alsoOverloaded: (nodes) => zh`${nodes.length === 1 ? nodes[0] : '系统'}还出现了过载。`,
  slowed: (factor, length) => zh`它有 ${time(length)} 的处理耗时是平时的 ${formatNumber(factor)} 倍`,
  shed: (count) => zh`拒绝了 ${formatNumber(count)} 次尝试`,
  queued: (longest) => zh`队列最长时有 ${formatNumber(longest)} 个请求`,

  harm({ begun, refused, failed, unknown, waiting, outages }) {
    const errors = refused + failed + unknown;
    if (errors === 0) return zh`${formatNumber(waiting)} 个请求仍在等待`;
    const silence = outages.some(({ part }) => part === 'clients') ? '没有得到响应' : '超时';
    const ending = errors === unknown ? silence : errors === refused ? '被拒绝' : '失败';
    const more = waiting > 0 ? zh`，另有 ${formatNumber(waiting)} 个仍在等待` : '';
    return zh`${formatNumber(errors)} 个请求（${errorShare(errors / begun)}）${ending}${more}`;
  },
  afterLines: (lines) => zh`此前执行了${lines}`,
  untraced: (count) => zh`有 ${count} 个错误无法归因于某一个故障。`,
  inAll: (total) => zh`整次运行共有 ${total}。`,
  noneFailed: (slowest) => zh`没有请求失败，最慢的耗时 ${time(slowest)}。`,
  speed: (throughput, offered, p99) =>
    zh`${offered === null ? '' : zh`负载为每秒 ${rounded(offered)} 个请求，`}吞吐量为每秒 ${rounded(throughput)} 个，p99 为 ${time(p99)}。`,
  served: (throughput) => zh`每秒成功处理 ${rounded(throughput)} 个请求`,
  withP99: (p99) => zh`p99 延迟为 ${time(p99)}`,
  nothingYet: '还没有请求结束',
  onlyInWarmUp: '预热之后还没有请求结束',
  cutShort: (at) => zh`运行在 ${instant(at)} 时提前停止。`,
});
