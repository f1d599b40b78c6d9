/** Parts of sentences that the ring's tables share. */
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const writtenValue = (value: string | null): string => (value === null ? '删除标记' : `“${value}”`);

/** `c1.3@n2` is the version that operation c1.3 wrote, coordinated by n2. */
export const operation = (id: string): string => id.split('@')[0]!;

export const versions = (ids: readonly string[]): string =>
  list(
    ids.map((id) => (id.startsWith('before.') ? '初始版本' : `版本 ${operation(id)}`)),
    '空值',
  );

/** The subject of a sentence about too few nodes: '只有 n1、n2', or '没有节点'. */
export const only = (nodes: readonly string[]): string => (nodes.length === 0 ? '没有节点' : zh`只有 ${list(nodes)}`);

/** Each follows the name of the server concerned. */
export const REFUSALS: { readonly [why: string]: string } = {
  'unknown-server': '不是本集群的节点',
  'on-the-ring': '已经在环上',
  'not-on-the-ring': '不在环上，或者收到了移除自己的命令（这时应该用“退出”）',
  'last-on-the-ring': '是环上的最后一个节点',
  'too-few-members': '必须留下，否则剩余节点凑不齐读或写的 Quorum',
  'somebody-moves': '必须等待，因为另一个节点正在加入或退出',
};
