import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { joinList, zh } from '#translations/zh-Hans/zh-text.ts';
import type { pipelineStrings } from '#ui/pages/pipeline/strings/en.ts';

const bytes = (count: number): string => zh`${formatNumber(count)} 字节`;
const megabytes = (count: number): string => `${formatNumber(Math.ceil(count / 100_000) / 10)} MB`;

export const table = translate<typeof pipelineStrings>('pipeline', {
  text: '看看真实数据在文件存储的各个阶段如何变化，再把它读回来。',
  fileStore: '查看文件存储如何在集群上运行',
  experimentsLabel: '实验',
  experiments: {
    edit: { title: '编辑文件', text: '内容定义分块在数据呈现特定模式的位置切分，所以一处修改只会改变附近的数据块。' },
    fixed: {
      title: '定长分块',
      text: '插入数据会让后面的字节整体后移，所以其后的数据块都是新的。覆盖一个字节则只改变一块。',
    },
    'encrypt-first': { title: '先加密', text: '加密后的数据看起来是随机的，后续阶段既找不到重复，也无从压缩。' },
    convergent: {
      title: '收敛加密',
      text: '以数据块的哈希值作为密钥，相同的数据块加密后仍然相同。但任何人只要手里有某个文件，就能查出系统是否存有它。',
    },
    collision: {
      title: 'MD5 碰撞',
      text: '这两段文本差一个字母，MD5 却相同，所以第二段被当作重复数据丢弃了。换成 SHA-256 试试。',
    },
    failures: {
      title: '损失 3 个节点',
      text: '用 9 个片段中的任意 6 个就能还原数据，占用的空间只有三副本的一半。试试让第 4 个节点也发生故障。',
    },
  },
  custom: '你修改了设置。选择一个实验即可重置。',
  stagesLabel: '各阶段处理后的字节数',
  stages: {
    input: '输入',
    chunk: '分块',
    deduplicate: '去重',
    compress: '压缩',
    encrypt: '加密',
    redundancy: '添加冗余',
  },
  earlier: (stage) => zh`把“${stage}”前移`,
  later: (stage) => zh`把“${stage}”后移`,
  number: formatNumber,
  unit: () => '字节',
  change(before, after) {
    if (before === after) return '大小不变';
    const percent = (100 * Math.abs(after - before)) / before;
    if (percent < 1 || percent > 999) return `${after > before ? '+' : '−'}${bytes(Math.abs(after - before))}`;
    return after > before ? `+${Math.round(percent)}%` : `−${Math.min(99, Math.round(percent))}%`;
  },
  files: (count) => zh`${count} 个文件`,
  chunks: (count) => zh`${formatNumber(count)} 个数据块`,
  fields: {
    source: '数据',
    chunker: '分块方式',
    chunkSize: '数据块大小',
    hash: '哈希',
    compression: '压缩',
    encryption: '加密',
    redundancy: '冗余方式',
  },
  options: {
    source: { log: '示例日志', 'inserted-byte': '插入一个字节', collision: 'MD5 碰撞', files: '你的文件' },
    chunker: { cdc: '内容定义', fixed: '定长' },
    hash: { sha256: 'SHA-256', md5: 'MD5' },
    compression: { deflate: 'Deflate', none: '无' },
    encryption: { random: 'AES-GCM', convergent: '收敛加密', none: '无' },
    redundancy: { copies: '三副本', 'rs-4-2': '4+2 Reed-Solomon', 'rs-6-3': '6+3 Reed-Solomon' },
  },
  chunkSize: (size, isAverage) => `${isAverage ? '约 ' : ''}${size < 1_024 ? bytes(size) : `${size / 1_024} KiB`}`,
  working: '处理中…',

  chunksTitle: '数据块',
  legend: { isNew: '新增', isKnown: '已存在', colour: '内容相同的数据块颜色相同。' },
  version: (name, number) => `${name}（版本 ${number}）`,
  versions: ['原始版本', '修改版'],
  fileSummary: (chunks, newChunks, newBytes) =>
    chunks === 0
      ? '文件是空的。'
      : zh`${formatNumber(chunks)} 个数据块，新增 ${formatNumber(newChunks)} 个（${bytes(newBytes)}）`,
  chunkDetail: (size, offset, digest, uses) =>
    zh`共 ${bytes(size)}，位于偏移量 ${formatNumber(offset)}，哈希值为 ${digest}…，使用了 ${formatNumber(uses)} 次。`,
  lookups: (total, avoided, falsePositives) =>
    zh`在 ${formatNumber(total)} 次索引查找中，布隆过滤器省去了 ${formatNumber(avoided)} 次，误判 ${formatNumber(falsePositives)} 次。`,
  editor: '在修改版中输入内容，看看哪些数据块会变',
  revert: '还原为原始版本',
  addFiles: '添加你的文件',
  remove: (name) => zh`移除 ${name}`,
  dropHere: '把同一文件的两个版本拖到本页的任意位置。',
  dropNow: '松开即可把文件加入流水线',
  privacy: (files, total) =>
    zh`最多可以添加 ${files} 个文件，总计不超过 ${megabytes(total)}。文件不会离开你的浏览器，也不会包含在任何链接中。`,
  refusals: {
    address(name, value, allowed) {
      const ignored = '此链接中的设置没有生效';
      if (value === null) return zh`${ignored}，因为没有“${name}”这项设置。请使用 ${joinList(allowed, '或')}。`;
      const advice =
        name === 'order'
          ? zh`请把 ${joinList(allowed)} 各写一次，用半角逗号分隔。`
          : zh`请使用 ${joinList(allowed, '或')}。`;
      return zh`${ignored}，因为“${name}”不能是“${value}”。${advice}`;
    },
    tooLarge: (total, limit) =>
      zh`没有添加任何文件：添加后总计将达到 ${megabytes(total)}，而上限是 ${megabytes(limit)}。命令“consensus-lab dedup”可以处理任意大小的文件。`,
    tooMany: (limit) => zh`没有添加任何文件，因为最多只能有 ${limit} 个。命令“consensus-lab dedup”不限文件数量。`,
    tooLong: (limit) => zh`文本没有修改，因为最多只能有 ${formatNumber(limit)} 个字符。请改为以文件形式添加。`,
    unreadable: (name) => zh`没有添加任何文件，因为无法读取“${name}”。如果它是文件夹，请改为添加其中的文件。`,
  },
  noEncryption: '你的浏览器只在 HTTPS 或 localhost 下提供加密功能。把“加密”设为“无”即可继续。',
  failed: (detail) => zh`无法处理这些文件。请刷新页面，换小一些的文件再试。（${detail}）`,

  summaries: { intact: '读出无误', wrong: '读出有误', lost: '无法读出' },
  readTitle: '读出数据',
  serversHint: (needed, servers, size) =>
    zh`每个节点保存 ${bytes(size)}，${servers} 个节点中只要还剩任意 ${needed} 个，就能还原数据。选中一个节点，即可让它发生故障。`,
  serversLabel: '故障节点',
  server: (number) => zh`节点 ${number}`,
  roles: { copy: '副本', data: '数据', parity: '校验', failed: '故障' },
  identical: (files) => (files === 1 ? '读出的文件与原文件逐字节一致。' : '读出的所有文件都与原文件逐字节一致。'),
  margin: (more) => (more === 0 ? '再有一个节点故障，就会丢失数据。' : zh`还能再容忍 ${more} 个节点故障。`),
  different: (files) => zh`有 ${files} 个文件读出的内容有误。`,
  difference: (name, offset) => zh`${name} 在偏移量 ${formatNumber(offset)} 处不一致。`,
  lost: '数据无法还原。',
  tooFew: (left, needed) => (left === 0 ? '所有节点都发生了故障。' : zh`需要 ${needed} 个节点，但只剩 ${left} 个。`),
  save: (name) => zh`保存还原出的 ${name}`,
  nothingStored: '添加一个文件，即可把它保存到这些节点上。',
});
