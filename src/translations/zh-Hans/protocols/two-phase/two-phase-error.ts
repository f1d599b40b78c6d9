import { translate } from '#model/translation.ts';
import type { twoPhaseErrorStrings } from '#protocols/two-phase/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof twoPhaseErrorStrings>('twoPhaseError', {
  notAServer: (setting, word, servers, names) =>
    zh`设置${names.quoted(setting)}中的“${word}”不是节点，可用的节点有：${list(servers)}`,
  namedTwice: (setting, text, names) => zh`设置${names.quoted(setting)}中有重复的节点：${text}`,
  heuristicUsage:
    '请写成 heuristic n3 commit 或 heuristic n3 abort c1.3，依次给出节点、决定和事务（事务可省略）；请求直接发给该节点时不用写节点，例如 request n3 heuristic commit',
  orHeuristic: (why) => zh`${why}；运维人员可以写 heuristic n3 abort，或者在直接发给 n3 的请求中写 heuristic abort`,
  notADisk: (value) => zh`${value} 不是有效的磁盘内容，请写成 { store: { x: '5' } }`,
  noDiskField: (field) => zh`磁盘没有“${field}”字段，唯一的字段是 store`,
  notAStore: (value) => zh`${value} 不是有效的 store，请写成 { x: '5', y: '7' }`,
});
