import { formatNumber } from '#base/english.ts';
import { FILE_LIMITS } from '#protocols/file-store/node/settings.ts';
import type { Refusal } from '#protocols/file-store/node/state.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const bytes = (count: number): string => zh`${formatNumber(count)} 字节`;

const OPERATIONS: { readonly [op: string]: string } = { upload: '上传', read: '读取', delete: '删除' };

export const operation = (op: string, file: string): string => zh`${OPERATIONS[op] ?? op} ${file}`;

export const REFUSALS: { readonly [why in Refusal]: string } = {
  'too-few-servers': '存活的数据节点太少，无法让每个片段各占一个节点',
  'too-many-files': zh`系统最多保存 ${FILE_LIMITS.files} 个文件，需要先删除一个`,
  'upload-expired': '上传耗时太长，数据块的预留已经失效',
  'wrong-hash': '读到的数据块中有一个与其哈希值不符',
  unreadable: '文件中有一个数据块在存活节点上剩余的片段太少',
};

export const explainRefusal = (why: Refusal): string => `${REFUSALS[why]}。`;
