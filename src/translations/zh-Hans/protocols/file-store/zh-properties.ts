import { formatNumber } from '#base/english.ts';
import { shortHash } from '#protocols/file-store/node/content.ts';
import type { Refusal } from '#protocols/file-store/node/state.ts';
import type { Shortage } from '#protocols/file-store/verify/findings.ts';
import type { PropertyParams } from '#protocols/file-store/verify/properties.ts';
import { propertyTexts, titledTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { operation, explainRefusal } from './zh-phrases.ts';

function shortageText({ hash, parts, needed, cause }: Shortage, has: string, where = ''): string {
  if (cause === 'no-metadata-majority') return '多数元数据节点没有运行';
  if (hash === null) return '所有元数据节点上都已没有它的记录';
  if (cause === 'md5-collision') return zh`它的数据块 ${shortHash(hash)} 实际保存的是 MD5 相同的其他内容`;
  return zh`它的数据块 ${shortHash(hash)} 需要 ${needed} 个完好的片段，但${has} ${parts} 个${where}`;
}

export const propertiesChinese = propertyTexts<PropertyParams>(
  {
    ReadsReturnWrittenBytes: `读出的就是写入的
      读取返回的内容与上传的内容完全一致。`,
    FilesSurvive: `文件不丢失
      每个已提交的文件都能用磁盘上的数据恢复，宕机节点的磁盘也算在内。`,
    FilesAvailable: `文件保持可用
      即使整个机架发生故障，每个文件在运行中的节点上仍有足够的完好片段。`,
    RedundancyRestored: `冗余及时恢复
      故障发生后不久，所有文件的每个片段都会恢复完好，各占一个节点，并分散在各个机架上。`,
    CorruptionDoesNotSpread: `损坏不扩散
      修复绝不会写入错误的内容。`,
    ChunksStoredOnce: `数据块不重复保存
      包含同一数据块的文件会共用它，即使这些文件是同时上传的。`,
    ReferenceCountsCorrect: `引用计数正确
      数据块的引用计数等于它在各文件中出现的总次数。`,
    GarbageCollected: `垃圾及时回收
      故障停止后，无人使用的数据块、多余的副本和已放弃的上传很快就会清除。`,
    RequestsSucceed: `请求都能成功
      只要运行中的节点足够多且网络正常，上传、读取和删除就会成功。`,
    FileStored: `有文件保存成功
      有一次上传已成功提交。`,
  },
  {
    ReadsReturnWrittenBytes: ({ client, file, offset }) =>
      zh`${client} 读取了文件 ${file}，但从偏移量 ${formatNumber(offset)} 起，内容与上传的不同。`,
    FilesSurvive: (lost) => zh`文件 ${lost.file} 已丢失：${shortageText(lost, '只剩')}。`,
    FilesAvailable: (found) => zh`文件 ${found.file} 无法读取：${shortageText(found, '运行中的节点上只有')}。`,
    RedundancyRestored: (late) =>
      zh`过了 ${formatNumber(late.limit)} ms，文件 ${late.file} 仍未得到完整的保护：${
        late.parts < late.needed
          ? shortageText(late, '只有', '分别位于运行中的不同节点上')
          : zh`只要一个机架发生故障，它的数据块 ${shortHash(late.hash!)} 就可能丢失`
      }。`,
    CorruptionDoesNotSpread: ({ server, file, hash }) =>
      zh`${server} 为文件 ${file} 重建数据块 ${shortHash(hash)} 的一个片段时，写入了错误的内容。`,
    ChunksStoredOnce: ({ hash }) => zh`数据块 ${shortHash(hash)} 保存了两次，每次都带有完整的冗余。`,
    ReferenceCountsCorrect: ({ hash, references, uses }) =>
      hash === null
        ? '有文件列出了索引中已不存在的数据块。'
        : zh`数据块 ${shortHash(hash)} 的引用计数是 ${references}，但它在各文件中共出现 ${uses} 次。`,
    GarbageCollected: ({ node, isUpload, lasted }) =>
      isUpload
        ? zh`${node} 有一次上传已经放弃，但它的数据块已预留了 ${formatNumber(lasted)} ms。`
        : zh`${node} 上有一个副本没有任何文件需要，却已保留了 ${formatNumber(lasted)} ms。`,
    RequestsSucceed: ({ client, op, file, why }) =>
      why === null
        ? zh`${client} 放弃了${operation(op, file)}。`
        : zh`${client} 无法${operation(op, file)}。${explainRefusal(why as Refusal)}`,
    FileStored: ({ file }) => zh`文件 ${file} 已保存。`,
  },
);

export const failuresChinese = {
  ReadsReturnWrittenBytes: { what: '有一次读取返回了错误的内容。', guarantee: '读取结果正确' },
  FilesSurvive: { what: '有文件丢失了。', guarantee: '持久性' },
  FilesAvailable: { what: '有文件无法读取了。', guarantee: '可用性' },
  RedundancyRestored: { what: '有文件的冗余没有补齐。', guarantee: '及时修复' },
  CorruptionDoesNotSpread: { what: '有一次修复写入了错误的内容。', guarantee: '修复结果正确' },
  RequestsSucceed: { what: '有请求失败了。', guarantee: '请求成功' },
};

export const conditionsChinese = {
  'too-many-failures': () => '在数据块损失的片段超出冗余的容忍范围时',
  'md5-collision': () => '在两个不同的数据块 MD5 相同时',
  'too-few-racks': () => '在机架太少、片段无法分散，又发生机架故障时',
  'placed-during-outage': () => '在放置片段时有其他节点宕机、之后又发生机架故障的情况下',
  'too-few-servers': () => '在运行中的数据节点少于一个数据块的片段数时',
  'no-metadata-majority': () => '在元数据节点凑不齐多数派时',
  'ongoing-faults': () => '在发生故障、选举或消息长时间延迟时',
};

export const rulesChinese = titledTexts({
  'store-before-commit': `先保存数据块再提交
    所有片段都得到确认后，客户端才提交文件。关闭此规则后，文件可能列出从未送达的数据块。`,
  'sync-before-ack': `先刷盘再确认
    数据节点先把副本刷盘，再发送确认。关闭此规则后，断电可能让已提交的文件丢失。`,
  'count-references': `维护引用计数
    索引会记录每个数据块被引用的次数。关闭此规则后，删除一个文件会释放其他文件仍然需要的数据块。`,
  'protect-uploads': `不回收上传所需的数据块
    上传结束之前，它的数据块会一直预留。关闭此规则后，即使某次上传依赖一个已有的数据块、不会再发送它，这个数据块也可能被回收。`,
  'index-atomically': `查找和添加数据块一步完成
    客户端一声明要上传新的数据块，系统就把它加入索引。关闭此规则后，两次并发的上传会各存一份。`,
  'rack-awareness': `把片段分散到各机架
    放置片段时，哪个机架上该数据块的片段最少，就放到哪个机架。关闭此规则后，一个机架故障就可能让文件不可用。`,
  'one-part-per-server': `每个节点只存一个片段
    任何节点都不保存同一数据块的两个片段。关闭此规则后，一个故障就可能损失多个片段。`,
  repair: `修复缺失的片段
    Leader 安排节点重建丢失和损坏的副本。关闭此规则后，故障会不断累积，直到文件丢失。`,
  'copy-before-remove': `先复制再移除
    失效节点上的副本会一直登记在册，直到成为多余的副本。关闭此规则后，节点恢复时会删除这些副本，而它们可能是仅存的副本。`,
  'verify-checksums': `检查校验和
    节点每次读取副本都要校验，客户端也会用哈希值核对每个数据块。关闭此规则后，损坏的内容会传给客户端，修复时也会照样复制。`,
  scrub: `巡检磁盘
    每个节点定期检查自己的所有副本。关闭此规则后，没人读取的副本即使损坏，也不会有人发现。`,
});
