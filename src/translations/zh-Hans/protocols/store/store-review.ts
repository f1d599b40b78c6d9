import { exactDuration, formatNumber, percent } from '#base/english.ts';
import type { LatencyPart } from '#model/load/latency-parts.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { reviewStrings } from '#protocols/store/strings/review.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { checklistTests, notApplicable, warnings } from './zh-checklist.ts';

type WrongCounts = readonly (readonly [property: string, count: number])[];

/** Small numbers keep one decimal. */
const rounded = (value: number) => formatNumber(value < 10 ? Math.round(10 * value) / 10 : Math.round(value));
const seconds = (time: Millis) => `${rounded(time / 1_000)} s`;
const served = (rate: number) => zh`每秒处理 ${rounded(rate)} 个请求`;
const requests = (count: number) => zh`${formatNumber(count)} 个请求`;
const responses = (count: number) => zh`${formatNumber(count)} 个响应`;
const failedOf = (errors: number, begun: number) =>
  zh`${requests(begun)}${errors === 0 ? '无一失败' : zh`中有 ${formatNumber(errors)} 个失败`}`;

const WRONG_ANSWERS: { readonly [property: string]: string } = {
  NoStaleReads: '次过期读',
  AcknowledgedWritesSurvive: '次已确认写入丢失',
  NoLostUpdates: '次更新丢失',
  FilesReadBackIntact: '个损坏的文件',
};

const listWrong = (counts: WrongCounts) =>
  joinList(counts.map(([property, count]) => `${formatNumber(count)} ${WRONG_ANSWERS[property] ?? '个无效响应'}`));

const [MOST_NAMED, MOST_QUOTED] = [4, 3];
const listNodes = (nodes: readonly NodeId[]) =>
  nodes.length <= MOST_NAMED ? list(nodes) : zh`${list(nodes.slice(0, MOST_NAMED - 1))} 等 ${nodes.length} 个节点`;

const quotedLines = (lines: readonly string[]) =>
  zh`${list(lines.slice(0, MOST_QUOTED).map((line) => `“${line}”`))}${lines.length > MOST_QUOTED ? zh`等 ${lines.length} 行` : ''}`;

const ACTIVITIES: { readonly [part in LatencyPart]: string } = {
  network: '网络传输',
  queue: '排队',
  service: '实际处理',
  groupCommit: '等待组提交（linger）',
  fsync: '等待刷盘',
  replication: '等待复制',
  lock: '等待锁',
  retry: '超时、重定向和重试',
};
const mostlyOn = (part: LatencyPart, disk: NodeId | null) =>
  part === 'fsync' && disk !== null ? zh`，主要是在等 ${disk} 的磁盘` : '';

const networkHint = (isNetwork: boolean) => (isNetwork ? '，原因很可能是计划中的网络故障' : '');

export const table = translate<typeof reviewStrings>('store-review', {
  clientTimeouts: (count, timeout, deadline, names) =>
    zh`${requests(count)}超时了：${names.name('clientTimeout')} 为 ${exactDuration(timeout)}${deadline > 0 ? `，${names.name('clientDeadline')} 为 ${exactDuration(deadline)}` : ''}。`,
  unusedLinks: (at, line) => zh`${at} ms 时的“${line}”不起作用，因为这些节点之间从不发送消息。`,
  warnings,
  tests: checklistTests,
  notApplicable,
  results: {
    sentence: (clause, allowed, leftOut) =>
      zh`${clause}${allowed.length > 0 ? zh`；本次运行还出现了 ${listWrong(allowed)}，这是该设计允许的` : ''}。${leftOut.length > 0 ? zh`测试没有执行计划中的${quotedLines(leftOut)}。` : ''}`,
    stopped: (at) => zh`运行到 ${seconds(at)} 就提前停止了`,
    violated: (property, at) => zh`在 ${seconds(at)} 时违反了性质“${property}”`,
    failed: (property, at) => zh`性质“${property}”在 ${seconds(at)} 时未满足`,
    nodeError: (node, at) => zh`${node} 的代码在 ${seconds(at)} 时抛出了错误`,
    faultSkipped: (at) => zh`${seconds(at)} 时的故障未能注入，所以本次运行说明不了问题`,
    tooFew: (ok, begun) => zh`${requests(begun)}中只有 ${formatNumber(ok)} 个成功，数量太少，不能算通过`,
    tooFewCalls: (calls) => zh`各分片总共只处理了 ${formatNumber(calls)} 个调用，数量太少，无法比较`,
    stalled: (ok, begun) => zh`系统停止了服务：${requests(begun)}中有 ${formatNumber(ok)} 个成功，但最后阶段无一成功`,
    wrong: (counts, ok) => zh`本次运行共有 ${responses(ok)}，出现了 ${listWrong(counts)}`,
    appliedOnce: (ok) => zh`共 ${responses(ok)}，没有任何写入重复生效`,
    endedOnce: (ended, errors) =>
      zh`${requests(ended)}都恰好结束了一次，其中 ${formatNumber(errors)} 个以错误或超时告终`,
    noUpdateLost: (ok) => zh`共 ${responses(ok)}，没有丢失更新`,
    fresh: (ok, isLinearizable) =>
      zh`${responses(ok)}都没有返回旧值${isLinearizable ? '，操作历史满足线性一致性' : ''}`,
    notLinearizable: (ok) => zh`这 ${responses(ok)}构成的操作历史不满足线性一致性`,
    noWriteLost: (ok) => zh`共 ${responses(ok)}，没有丢失已确认的写入，系统也恢复了服务`,
    speed: (throughput, p99, errors, begun, isGrowing) =>
      zh`系统${served(throughput)}，p99 为 ${formatNumber(p99)} ms${isGrowing ? '，队列持续增长' : ''}，${failedOf(errors, begun)}`,
    overloadedAnyway: (throughput) => zh`即使没有故障，系统也跟不上负载，每秒只能处理 ${rounded(throughput)} 个请求`,
    pilingUp: (throughput, usual, open) =>
      zh`此后系统${served(throughput)}（没有故障时为 ${rounded(usual)} 个），还有 ${requests(open)}仍在等待`,
    recovery: (errors, begun, throughput, usual) =>
      zh`此后系统${served(throughput)}（不受干扰时为 ${rounded(usual)} 个），${failedOf(errors, begun)}`,
    idleShard: (shard) => zh`新分片 ${shard} 没有处理任何调用`,
    balance: (shard, share, ratio) =>
      zh`最忙的分片 ${shard} 处理了 ${percent(share)} 的调用，是平均值的 ${formatNumber(Math.ceil(100 * ratio) / 100)} 倍`,
    chunks: (ok, put, duplicates) =>
      zh`共 ${responses(ok)}，没有文件损坏；写入的 ${formatNumber(put)} 个数据块中，有 ${formatNumber(duplicates)} 个原本就已存在`,
    restored: (keys) => (keys === 0 ? '没有恢复出任何键' : zh`恢复出 ${formatNumber(keys)} 个键，没有丢失已确认的写入`),
  },
  explanations: {
    largestPart: (part, time, mean, disk) =>
      zh`平均延迟为 ${rounded(mean)} ms，其中占比最大的是${ACTIVITIES[part]}，用了 ${rounded(time)} ms${mostlyOn(part, disk)}。`,
    grownPart: (part, time, usual, disk) =>
      zh`请求用于${ACTIVITIES[part]}的平均时间从 ${rounded(usual)} ms 变成了 ${rounded(time)} ms${mostlyOn(part, disk)}。`,
    routerTimeouts: (count, timeout, silent) =>
      zh`${listNodes(silent)} 没有按时响应，导致 ${requests(count)}一直等到路由节点超时（${formatNumber(timeout)} ms）。`,
    sentTo: (count, state, routers) =>
      zh`有 ${formatNumber(count)} 个${state === 'failed' ? '失败' : '未完成'}的请求是发给 ${listNodes(routers)} 的，其他路由节点上很少或没有这类请求。`,
    stillStopped: (nodes, how) => zh`${listNodes(nodes)} 当时仍处于${how === 'crash' ? '宕机' : '暂停'}状态。`,
    stillInForce: (lines) => zh`计划中的${quotedLines(lines)}当时仍在起作用。`,
    sweep: '用负载扫描可以测出系统还能多承受多少负载。',
  },
  bottleneck: {
    saturated: (node, busy, queue, cause) =>
      zh`瓶颈是 ${node}：利用率为 ${percent(busy)}，平均有 ${rounded(queue)} 个调用在排队。${cause}。`,
    causes: {
      wasted: (share) => zh`它有 ${percent(share)} 的调用在用户放弃之后才处理完`,
      slow: (callMs, usual, from, to) =>
        zh`原因是从 ${seconds(from)} 起的 ${seconds(to - from)} 内，它处理每个调用需要 ${rounded(callMs)} ms，而平时只要 ${rounded(usual)} ms`,
      repeated: (calls) => zh`原因是重试导致每得到一个响应，分片就要处理 ${rounded(calls)} 个调用`,
      hotKey: (shard, share) => zh`原因是热点键 k1 在 ${shard} 上，而这个键占了全部请求的 ${percent(share)}`,
      hotShard: (shard, share, even) =>
        zh`原因是 ${shard} 处理了全部调用的 ${percent(share)}，而平均分配时应为 ${percent(even)}`,
      moved: '这段时间内有键在分片之间迁移',
      even: '负载已经分布均匀，所以增加分片会有帮助',
      locks: '原因是多数未完成的请求都在等待锁',
      connections: '原因是它到路由节点的连接数已达上限',
      fullShards: (full, all) => zh`原因是 ${all} 个分片中有 ${full} 个已满负荷`,
      onlyShard: '原因是系统只有这一个分片',
    },
    noLeader: (shard, share) => zh`瓶颈是 ${shard}：它有 ${percent(share)} 的时间没有 Leader。`,
    tooFewCopies: (shard, share) => zh`瓶颈是 ${shard}：在 ${percent(share)} 的时间里，该分片正常运行的副本数不足。`,
    locks: (share) => zh`瓶颈是锁竞争：未完成的请求中有 ${percent(share)} 在等待锁。`,
    connections: (node, waiting) =>
      zh`瓶颈是 ${node} 的连接数上限：平均有 ${rounded(waiting)} 个请求在等待分配路由节点。`,
    rejected: (node, busy, calls) =>
      zh`瓶颈是 ${node}：平均利用率为 ${percent(busy)}，但有时严重过载，拒绝了 ${formatNumber(calls)} 个调用。`,
    stopped: (nodes, layer, share) =>
      nodes.length === 1
        ? zh`瓶颈是 ${nodes[0]}：它有 ${percent(share)} 的时间处于宕机或暂停状态。`
        : zh`瓶颈是${layer === 'routers' ? '路由节点' : '客户端'}：它们有 ${percent(share)} 的时间全部处于宕机或暂停状态。`,
    errors: (share, isNetwork) =>
      zh`按平均利用率看，各处理器都未饱和，但有${share < 0.001 ? '不到 0.1%' : percent(share)} 的请求失败或超时${networkHint(isNetwork)}。`,
    stuck: (count, isNetwork) =>
      zh`按平均利用率看，各处理器都未饱和，但运行结束时有 ${requests(count)}卡住了${networkHint(isNetwork)}。`,
    pilingUp: (open) => zh`系统跟不上负载：结束时有 ${requests(open)}未完成，而且数量还在增长。`,
    nothingServed: (isNetwork) => zh`各处理器都未饱和，但预热之后没有一个请求成功${networkHint(isNetwork)}。`,
    unsaturated: (node, busy, limit) =>
      busy < 0.01
        ? zh`处理器几乎都是空闲的，${limit}。`
        : zh`最忙的是 ${node} 的处理器，利用率为 ${percent(busy)}；${limit}。`,
    limits: {
      think: '吞吐量受限于用户的思考时间',
      rate: '吞吐量受限于请求速率',
      latency: (users, mean) =>
        zh`吞吐量受到限制，是因为只有 ${formatNumber(users)} 个用户，而每个响应都要等 ${rounded(mean)} ms`,
    },
  },
});
