import type { Plain } from '#model/protocol.ts';
import type { WrongValue } from '#protocols/shared/client/verify/reference-store.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const hasValue = (value: Plain): string =>
  value === null ? '没有值' : `是“${typeof value === 'string' ? value : JSON.stringify(value)}”`;

export const wrongValue = ({ node, op, key, value, expected }: WrongValue): string =>
  op === null
    ? zh`${key} 在 ${node} 上${hasValue(value)}，但按照该节点已应用的命令，它应该${hasValue(expected)}。`
    : zh`${node} 对读操作 ${op} 回复说 ${key} ${hasValue(value)}，但按照已提交的命令，它应该${hasValue(expected)}。`;

export const changedTooLate = (node: string, client: string, seq: number, value: string): string =>
  zh`${client} 已经收到命令 ${seq} 的结果，${node} 却在此之后为这条命令应用了“${value}”。`;
