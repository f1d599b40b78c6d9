import type { NameKind, syntaxStrings } from '#checks/goals/syntax/strings/en.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const KINDS: Record<NameKind, string> = {
  condition: '条件',
  law: '性质',
  rule: '规则',
  setting: '设置',
  value: '值',
  note: '说明',
  node: '节点',
  client: '客户端',
  action: '动作',
  outcome: '结果',
};

export const table = translate<typeof syntaxStrings>('syntax', {
  empty: '目标为空，请写一个条件，例如“leads n3”',
  tooLong: (most) => zh`目标最多 ${most} 个字符`,
  missingAfter: (word) => `“${word}”后面缺少条件`,
  missingBefore: (word) => `“${word}”前面缺少条件`,
  unexpected: (word) => `这里不应出现“${word}”，请用 and、or 或 then 连接条件`,
  unclosed: (sign) => zh`缺少配对的 ${sign}`,
  missingTime: (word) => `“${word}”后面要跟一个时间，例如“${word} 500ms”或“${word} 2s”`,
  malformed: (condition, examples) =>
    `无法解析“${condition}”，请参照${examples.map((example) => `“${example}”`).join('或')}来写`,
  misspelt: (kind, typed, meant) => zh`没有${KINDS[kind]}“${typed}”，是不是想写 ${meant}？`,
  unknown: (kind, typed, known) =>
    `没有${KINDS[kind]}“${typed}”，${known.length === 0 ? `本次运行没有任何${KINDS[kind]}` : `可用的有：${list(known)}`}`,
  otherVerb: (typed, meant) => `“${typed}”永远不会成立，请写成“${meant}”`,
  tooManyServers: (condition, servers) => zh`“${condition}”永远不会成立：集群共有 ${servers} 个节点`,
  onlyPlacement: '“moved”只能用作数据分布工具的目标，运行协议时不能使用',
});
