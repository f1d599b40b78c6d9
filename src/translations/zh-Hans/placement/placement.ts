import { translate } from '#model/translation.ts';
import type { placementStrings } from '#placement/strings/strings.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { schemesChinese } from './zh-schemes.ts';

const scoreText = (score: number): string => (Number.isInteger(score) ? String(score) : score.toPrecision(6));

export const table = translate<typeof placementStrings>('placement', {
  schemes: schemesChinese,
  settings: {
    hash: { title: '哈希函数', text: '把节点名和键转换成数字的函数。' },
    bits: { title: '位数', text: '使用哈希值的所有位，还是像 nginx 处理 CRC-32 那样只用其中 15 位。' },
    keys: {
      title: '键',
      text: 'auto：和论文一样，小于 2⁶⁴ 的整数直接使用，其他键先计算哈希。hashed：所有键都计算哈希。numbers：所有键都不计算哈希。',
    },
    points: {
      title: '虚拟节点数',
      text: '权重为 1 的节点在环上占多少个位置。位置越多，负载越均匀，但占用的内存也越多。',
    },
    tokens: { title: '每节点 token 数', text: '权重为 1 的节点有多少个随机 token。' },
    allocation: { title: '分配方式', text: 'random：每个节点随机选取 token。even：每个节点一个 token，等距排列。' },
    initial: {
      title: '初始 token',
      text: '各节点的 token，写法与 cassandra.yaml 相同。token 之间用半角逗号分隔，节点之间用半角分号分隔。',
    },
    seed: { title: '随机种子', text: '生成随机 token 所用的种子。' },
    minimumRingSize: { title: '环大小下限', text: '环上至少有多少个虚拟节点。' },
    maximumRingSize: { title: '环大小上限', text: '环上最多有多少个虚拟节点。' },
    probes: { title: '探测次数', text: '每个键计算多少次哈希。哪个哈希值离节点的位置最近，就用哪个。' },
    epsilon: { title: '余量 ε', text: '任何节点的负载都不超过平均负载的 1 + ε 倍。' },
    partitions: { title: '分区数', text: '把键空间等分成多少份。每一份整体分配给一个节点。' },
    deal: { title: '分配方式', text: '把分区随机分配给节点，还是轮流分配（round-robin）。' },
    start: {
      title: '起点',
      text: '分区 0 的 Leader 在哪个 Broker 上，以及第二个副本的偏移量。Kafka 会随机选取这两个值。',
    },
    reading: {
      title: '解读方式',
      text: 'nearest：把哈希值当作数字比较。written：把哈希值当作十六进制文本相减，这在 Python 中会报错。',
    },
    skip: { title: '第二个哈希', text: '这个哈希决定节点在表中前进的步长。起始槽位由第一个哈希决定。' },
    size: { title: '表大小', text: '必须是质数。论文建议每个节点至少对应 100 个槽位。' },
    most: { title: '分裂阈值', text: '区间中的键超过这个数量时，就从中位数处分裂。' },
    least: { title: '合并阈值', text: '两个相邻区间的键加起来少于这个数量时，就合并。' },
    shards: { title: '分片数', text: '把键哈希到多少个分片中。每个分片归哪个节点，记录在一张表里。' },
    threshold: { title: '再平衡阈值', text: '只要最高负载与最低负载之差占平均负载的比例超过这个值，就继续迁移分片。' },
    moves: { title: '单次迁移数', text: '节点或负载变化时，最多迁移多少个分片。' },
  },
  values: {
    all: '全部',
    auto: 'auto',
    hashed: 'hashed',
    numbers: 'numbers',
    random: 'random',
    even: 'even',
    'round-robin': 'round-robin',
    nearest: 'nearest',
    written: 'written',
  },
  steps: {
    hash: ({ key, hash, value }) => zh`“${key}”的 ${hash} 哈希值是 ${value}。`,
    number: ({ key }) => zh`这个键就是数字 ${key}。`,
    tag: ({ key, tag }) => zh`只对“${key}”中的哈希标签“${tag}”计算哈希。`,
    positive: ({ value }) => zh`清除符号位，得到 ${value}。`,
    modulo: ({ count, slot }) => zh`对 ${count} 取模，得到 ${slot}。`,
    table: ({ slot, member }) => zh`查表可知，槽位 ${slot} 归 ${member}。`,
    bucket: ({ bucket, member }) => zh`键最初位于桶 ${bucket}（${member}）。`,
    jump: ({ bucket, from, member }) =>
      zh`键一直留在桶 ${from}，直到桶数增加到 ${Number(bucket) + 1} 个，才跳到桶 ${bucket}（${member}）。`,
    scores: ({ count }) => zh`${count} 个节点分别给这个键打分，得分最高的是：`,
    score: ({ member, score }) => zh`${member}：${scoreText(Number(score))}`,
    compare: ({ key, bound, before }) => zh`“${key}”${before === true ? '排在' : '不排在'}“${bound}”之前。`,
    range: ({ range, from, to }) =>
      zh`键落在区间 ${range}，该区间从“${from}”开始，${to === null ? '没有上界' : zh`到“${to}”为止（不含）`}。`,
    point: ({ point, member, points, comparisons }) =>
      zh`环上共有 ${points} 个虚拟节点，下一个位于 ${point}，属于 ${member}（最多比较 ${comparisons} 次就能找到）。`,
    'seed-ring point': ({ point, member, points }) => zh`${points} 个点中，最近的位于 ${point}，属于 ${member}。`,
    wrap: ({ value }) => zh`${value} 之后没有虚拟节点，所以绕回环的起点继续找。`,
    probe: ({ probe, value, member, gap }) =>
      zh`探测 ${probe} 落在 ${value}。下一个点属于 ${member}，距离是整个环的 ${(100 * Number(gap)).toPrecision(3)}%。`,
    'nearest-probe': ({ value }) => zh`落在 ${value} 的探测离下一个点最近。`,
    full: ({ member, load, most }) => zh`${member} 已满（已有 ${load} 个键，上限 ${most} 个），所以尝试下一个节点。`,
    'seed-fails': ({ member }) =>
      zh`代码用键的哈希值减去 ${member} 的哈希值。两者都是字符串，所以 Python 抛出 TypeError（unsupported operand types for -: 'str' and 'str'）。`,
    down: ({ member }) => zh`${member} 已宕机，所以尝试下一个节点。`,
    owner: ({ member }) => zh`这个键由 ${member} 存储。`,
    nobody: () => '没有节点在运行。',
  },
  errors: {
    'no-members': () => '没有可以存放键的节点',
    'taken-name': ({ member }) => zh`有两个节点都叫“${member}”`,
    'no-weight': ({ member, weight }) => zh`“${member}”的权重必须是大于 0 的数，不能是 ${weight}`,
    'not-prime': ({ size }) => zh`${size} 不是质数，这样大小的表永远填不满`,
    'not-a-number': ({ key }) => zh`“${key}”不能用作 Jump 哈希的数字键，请使用小于 2^64 的非负整数`,
    'too-many-points': ({ most }) => zh`环上的虚拟节点将超过 ${most} 个，请减少节点数或每个节点的虚拟节点数`,
    'ring-sizes': ({ least, most }) => zh`环大小的下限 ${least} 大于上限 ${most}`,
    'not-a-token': ({ token }) => zh`“${token}”不是有效的 token，请使用 -2^63 到 2^63 - 1 之间的整数`,
    'tokens-of-members': ({ tokens, members }) => zh`指定了 ${tokens} 个节点的 token，但集群有 ${members} 个节点`,
    'seed-fails': () => '十六进制字符串不能相减，所以 Python 会抛出 TypeError，可以改用 reading=nearest',
  },
});
