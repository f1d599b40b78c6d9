import { translate } from '#model/translation.ts';
import type { fileStoreErrorStrings } from '#protocols/file-store/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof fileStoreErrorStrings>('fileStoreError', {
  tooFewServers: (redundancy, needed, servers, names) =>
    zh`${names.entry('redundancy', redundancy)} 需要 ${needed} 个数据节点（每个片段一个），但 ${names.name('racks')} × ${names.name('serversPerRack')} 只有 ${servers}`,
  tooManyServers: (servers, limit, names) =>
    zh`${names.name('racks')} × ${names.name('serversPerRack')} 等于 ${servers}，但数据节点最多只能有 ${limit} 个`,
  chunkSizeNotPowerOfTwo: (chunkSize, names) =>
    zh`内容定义分块要求 ${names.name('chunkSize')} 是 2 的幂，例如 256 或 512，但现在是 ${chunkSize}`,
  uploadTimeoutTooShort: (uploadTimeout, retryAfter, names) =>
    zh`${names.entry('uploadTimeout', uploadTimeout)} 且 ${names.entry('retryAfter', retryAfter)} 时，客户端还没重试，上传就可能过期；请把 ${names.name('uploadTimeout')} 设为 ${names.name('retryAfter')} 的至少 2 倍`,
  wrongNodes: (expected) => zh`文件存储的节点由设置决定，必须是 ${list(expected)}`,
  usage: '命令应写成“upload v1 sample 1”、“read v1”或“delete v1”这样的形式',
  badName: '文件名最多 24 个字符，只能包含英文字母、数字、点、连字符和下划线，并且以字母或数字开头',
  contentUsage:
    '文件名后面应写上文件内容：“sample 1”、“sample 1 size 500 insert 100”、“zeros”、“text Hello”、“md5-a”或“md5-b”',
  textTooLong: (length, limit) => zh`文本有 ${length} 个字符，上限是 ${limit} 个`,
  fileTooLarge: (limit) => zh`文件最大为 ${limit} 字节；更大的文件请使用“存储流水线”页面`,
  noSuchSample: (limit) => zh`样本的编号是 0 到 ${limit}`,
  insertOutside: (size) => zh`样本共 ${size} 字节，所以 insert 的偏移量应在 0 到 ${size} 之间`,
  operationUsage:
    '数据节点支持“corrupt”、“corrupt all”、“corrupt”加数据块哈希值的开头几位、“scrub”、“destroy”、“fail-rack”和“destroy-rack”；元数据 Leader 支持“collect”',
  forLeader: '只有元数据 Leader 才回收垃圾，请写成“request leader collect”',
  forChunkServer: (text, node) => zh`“${text}”是发给数据节点（如 s1）的命令，不能发给 ${node}`,
  noDisks: '文件存储启动时总是空的，不能为节点指定磁盘内容',
});
