import { translate } from '#model/translation.ts';
import type { placementStrings } from '#placement/strings/strings.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { schemesChinese } from './zh-schemes.ts';

const scoreText = (score: number): string => (Number.isInteger(score) ? String(score) : score.toPrecision(6));

export const table = translate<typeof placementStrings>('placement', {
  schemes: schemesChinese,
  assumptions: {
    textKeys: '键为 text 类型，且只有一个数据中心',
    randomTokens: 'token 随机选取，不使用 Cassandra 的均衡分配算法',
    respacedTokens: '所有 token 都重新等距排列',
    joinerTokens: '新节点使用下一组 token，没有则沿用被替换节点的 token，再没有则随机选取',
    zonesAreNotDataCentres: '所有可用区共用一个副本数，而不是每个数据中心各设一个',
    fullReassignment: '全部分区都重新分配，否则 Kafka 不会迁移数据',
    javaProducer: '使用 Java 客户端的 murmur2（librdkafka 默认用 CRC-32）和 KRaft 之前的副本分配算法',
    racksIgnored: '部分 Broker 没有机架，所以分配 Leader 时不考虑机架',
    oneCopy: '副本数为 1',
    mastersOnly: '集群由 redis-cli 创建，只有主节点，没有从节点',
    redisRebalance: '再平衡时 redis-cli 按这里的顺序列出主节点',
    partialCoverage: '已设置“cluster-require-full-coverage no”（默认情况下，一个主节点宕机就会让整个集群停止服务）',
    weightedKetama: '使用 libmemcached 的 KETAMA_WEIGHTED，而不是普通的 KETAMA',
    bracketsHashed: 'IPv6 地址的方括号参与哈希（如果客户端分别传入主机和端口，请去掉方括号）',
    ejection: '客户端会摘除宕机的节点并重建哈希环',
    compatibilityMode: '使用 libmemcached 的 SPY 模式（spymemcached 本身请用 ketama-original）',
    addressNames: '节点以 IP 地址和端口命名',
    noPanic: 'Envoy 排除不健康的主机后重建，且未进入恐慌模式',
    upstreamNames: '节点名与 upstream 块中的写法完全一致',
    jumpKeys: '键或哈希值是 64 位无符号数（对于负数、32 位哈希和 MD5 等摘要，Guava 的结果不同）',
    rehash: '宕机节点的键会重新计算哈希',
    sameModulus: 'N 保持不变，由下一个节点代替宕机的节点（nginx 会重新计算哈希；移除该节点则会迁移大部分键）',
    nextServer: '由下一个节点代替宕机的节点',
    ownCopies: '其余副本按实验室自己的规则放置',
    equalWeights: '各节点容量相同，因为该方案忽略权重',
  },
  assumes: (clauses) => zh`假设 ${clauses.join('；')}。`,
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
      text: '各节点的 token，写法与 cassandra.yaml 相同。token 之间用半角逗号分隔，节点之间用半角分号分隔，按节点加入的顺序排列。',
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
    given: ({ key, value }) => zh`键“${key}”位于 ${value}。`,
    'next-server': ({ member, point }) => zh`从这里沿顺时针方向，第一个节点是位于 ${point} 的 ${member}。`,
    number: ({ key }) => zh`这个键就是数字 ${key}。`,
    tag: ({ key, tag }) => zh`只对“${key}”中的哈希标签“${tag}”计算哈希。`,
    positive: ({ value }) => zh`清除符号位，得到 ${value}。`,
    modulo: ({ count, slot }) => zh`对 ${count} 取模，得到 ${slot}。`,
    table: ({ slot, member }) => zh`查表可知，槽位 ${slot} 归 ${member}。`,
    'kafka table': ({ slot, member }) => zh`键位于分区 ${slot}，该分区的首选 Leader 是 ${member}。`,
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
    'not-replaced': ({ member }) => zh`${member} 已宕机，它的副本不会由其他节点接管。`,
    owner: ({ member }) => zh`这个键由 ${member} 存储。`,
    nobody: () => '没有节点在运行。',
  },
  doubts: {
    oneServer: '所有位置都属于同一个节点；要表示不同的节点，请只写数字',
    numberedNames: '每个带编号的名称都是独立的节点；要表示虚拟节点，请重复同一名称，例如 A=10, A=35',
  },
  onLine: (line, error) => `第 ${line} 行：${error}`,
  errors: {
    'no-members': () => '没有可以存放键的节点',
    'taken-name': ({ member }) => zh`有两个节点都叫“${member}”`,
    'no-weight': ({ member, weight }) => zh`“${member}”的权重必须是大于 0 的数，不能是 ${weight}`,
    'not-a-node': ({ text }) =>
      zh`无法把“${text}”识别为节点，请写成“名称”或“名称=权重”，节点之间用逗号或换行分隔，含空格的名称要加英文双引号`,
    'invalid-node': ({ text }) => zh`“${text}”不是有效的节点，请写成“名称”或“名称=权重”，权重必须大于 0`,
    'second-list': ({ text }) => zh`“${text}”是第二个列表的开头，请只保留一个列表，或删除这个标题`,
    'outside-the-list': ({ text }) =>
      zh`“${text}”不像其他行那样带有列表符号，如果它是节点，请补上符号，否则请删除这一行`,
    'other-columns': ({ text }) => zh`“${text}”像是表头，请删除它，或让表格只包含“名称”“端口”和“权重”这几列`,
    'misplaced-heading': ({ text }) =>
      zh`“${text}”像是表头，请只在节点上方保留一行表头，如果它是节点名称，请写成 ${text}=1`,
    'total-row': ({ text }) => zh`“${text}”像是合计，请删除这一行`,
    'unlike-the-heading': ({ text }) => zh`“${text}”与表头不符，请填写每一列，并把数字写成 300 或 1.5 的形式`,
    'number-among-names': ({ text }) =>
      zh`“${text}”是夹在名称中的数字，权重请写成 a=1.5 的形式，如果它是节点名称，请写成 ${text}=1`,
    'port-or-weight': ({ name, number }) =>
      zh`${number} 可能是端口，也可能是权重，端口请写成 ${name}:${number}，权重请写成 ${name}=${number}`,
    'ports-and-weights': ({ port, text, name, number }) =>
      zh`“${port}”像是带端口，而“${text}”像是带权重，权重请写成 ${name}=${number}，如果这个数字也是端口，请写成 ${text}=1`,
    'address-or-weight': ({ text, name, number }) =>
      zh`“${text}”可能是 IPv6 地址，也可能带有权重，请写成 ${text}=1 或 ${name}=${number}`,
    'no-ring-size': ({ text }) => zh`“${text}”不是有效的环大小，请输入不超过 2^48 的正整数，例如 64 或 2^6`,
    'no-entries': () => '列表是空的，请输入位置，例如 0、16，或 A=0、B=16',
    'too-many-entries': ({ most, length }) =>
      zh`一个列表最多有 ${most} 个位置，名称最长 ${length} 个字符，命令行没有这个限制`,
    'list-too-long': ({ most, length }) => zh`一个列表最多有 ${most} 个位置、${length} 个字符，命令行没有这个限制`,
    'no-position': ({ name }) => zh`“${name}”没有位置，请写成“名称=位置”，或将它删除`,
    'no-position-in-row': ({ text }) => zh`“${text}”这一行需要一个名称和一个数字，例如 1500 或 0.5`,
    'not-a-position': ({ text }) => zh`无法识别“${text}”，请只写数字（如 0、16），或给每个位置写上名称（如 A=0、B=16）`,
    'comma-in-number': ({ text }) =>
      zh`“${text}”中的逗号可能是数字的一部分，请把数字写成 1500 或 0.5 的形式，并在其他逗号后加空格`,
    'two-columns': ({ text }) =>
      zh`“${text}”这一行含义不明确，请使用表头为“名称”和“位置”的两列表格，或把列表写在一行里`,
    'off-the-ring': ({ name, position, size }) =>
      zh`“${name}”的位置 ${position} 不在环上，位置必须大于等于 0，且小于环的大小 ${size}`,
    'taken-position': ({ position, member, other }) =>
      zh`“${other}”和“${member}”都位于 ${position}，请给每个节点指定不同的位置`,
    'repeated-position': ({ position }) => zh`位置 ${position} 被占用了两次，请给每个节点指定不同的位置`,
    'several-positions': ({ name }) => zh`键“${name}”有多个位置，请给每个键只指定一个，例如 x=5、y=20`,
    'not-prime': ({ size }) => zh`${size} 不是质数，这样大小的表永远填不满`,
    'not-a-number': ({ key }) => zh`“${key}”不能用作 Jump 哈希的数字键，请使用小于 2^64 的非负整数`,
    'too-many-points': ({ most }) => zh`环上的虚拟节点将超过 ${most} 个，请减少节点数或每个节点的虚拟节点数`,
    'ring-sizes': ({ least, most }) => zh`环大小的下限 ${least} 大于上限 ${most}`,
    'not-a-token': ({ token }) => zh`“${token}”不是有效的 token，请使用 -2^63 到 2^63 - 1 之间的整数`,
    'tokens-of-members': ({ tokens, members }) => zh`指定了 ${tokens} 个节点的 token，但集群有 ${members} 个节点`,
    'seed-fails': () => '十六进制字符串不能相减，所以 Python 会抛出 TypeError，可以改用 reading=nearest',
  },
});
