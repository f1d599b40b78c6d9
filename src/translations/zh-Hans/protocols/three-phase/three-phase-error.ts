import { translate } from '#model/translation.ts';
import type { threePhaseErrorStrings } from '#protocols/three-phase/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof threePhaseErrorStrings>('threePhaseError', {
  notADisk: (shown) =>
    zh`磁盘内容必须是对象，例如 {"store": {"x": "5"}, "undecided": [{"tid": "c1.1", "state": "p", "ops": "put x 1"}], "decided": {}}，不能是 ${shown}`,
  noField: (field, known) => zh`未知字段“${field}”，可用的字段有：${list(known)}`,
  notAStore: (shown) => zh`store 必须是值为字符串的对象，例如 {"x": "5"}，不能是 ${shown}`,
  notAList: (shown) => zh`undecided 必须是事务的列表，不能是 ${shown}`,
  notAnEntry: (shown) =>
    zh`未决定的事务必须是对象，例如 {"tid": "c1.1", "state": "w", "ops": "put x 1"}，不能是 ${shown}`,
  notATransaction: (shown, clients) =>
    zh`事务 ID 必须由客户端和操作序号组成，例如 ${clients[0] ?? 'c1'}.1，不能是 ${shown}`,
  notAState: (shown) => zh`未决定事务的 state 必须是 w、p 或 pa，不能是 ${shown}`,
  notSites: (shown, servers) => zh`sites 必须是从 ${list(servers)} 中选出的节点列表，不能是 ${shown}`,
  notARank: (shown) => zh`序号必须由轮次和节点编号组成，例如 "1.2"，不能是 ${shown}`,
  notEndings: (shown) => zh`decided 必须把每个事务映射到 commit 或 abort，例如 {"c1.1": "commit"}，不能是 ${shown}`,
  tooFewVotes: (commit, abort, votes) => zh`Vc + Va 必须大于总票数（${votes}），但现在 Vc 是 ${commit}，Va 是 ${abort}`,
});
