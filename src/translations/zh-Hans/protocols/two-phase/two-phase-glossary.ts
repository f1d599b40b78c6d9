import { translate } from '#model/translation.ts';
import type { twoPhaseGlossary } from '#protocols/two-phase/strings/glossary.ts';
import {
  commonChinese as common,
  FORCED_WRITE,
  glossary,
} from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof twoPhaseGlossary>(
  'twoPhaseGlossary',
  glossary({
    ...common.transactions,
    ...common.redirects,
    ...common.records,
    阻塞: '参与者处于存疑状态，而它能联系到的节点都不知道最终决定。它会一直持有锁，直到协调者恢复。',
    推定: '协调者没有某个事务的记录时，默认回复的结果。有了推定，就可以省去一些强制刷盘。',
    'Acceptor, 已接受的投票':
      '接受者。在 Paxos Commit 中，参与者把投票发给多个 Acceptor，这样即使协调者出现故障，其他节点也能做出决定。',
    '提案编号, 编号': '在 Paxos Commit 中，每次尝试确定某个参与者的投票，都带有一个编号。较大的编号会取代较小的编号。',
    ...common.quorum,
    '启发式决定, heuristic': '运维人员绕过协调者，直接提交或中止存疑的事务。这样做的结果可能与其他节点不一致。',
    只读: '没有修改任何数据的参与者会在投票时说明这一点，之后就不必再等最终决定。',
    死锁: '几个事务互相等待对方的锁，在其中一个中止之前，谁都无法继续。',
    '[存储], [内容]': '节点上保存的键和值。',
    '强制刷盘, 刷盘, 协调者写入（强制刷盘）, 参与者写入（强制刷盘）, 未刷盘的日志, 尚未刷盘': FORCED_WRITE,
  }),
);
