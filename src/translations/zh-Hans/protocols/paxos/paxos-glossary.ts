import { translate } from '#model/translation.ts';
import type { paxosGlossary } from '#protocols/paxos/strings/glossary.ts';
import { commonChinese as common, glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof paxosGlossary>(
  'paxosGlossary',
  glossary({
    '提案编号, 编号, vBal, 见过的最大编号':
      'Proposer 每发起一次提案，都要使用一个提案编号（ballot）。2:n1 表示节点 n1 的第 2 轮。不同 Proposer 的编号不会相同，任意两个编号都能比较大小。',
    Proposer: '提议者，即提议某个值的节点。它先向 Acceptor 请求承诺，再请求投票。',
    Acceptor: '接受者，即负责承诺和投票的节点。投票给某个值的 Acceptor 达到 Quorum，这个值就被选定。',
    Learner: '学习者，即负责获知哪个值被选定的节点。',
    '承诺, promised': 'Acceptor 承诺某个编号后，就不再为更小的编号投票。承诺时，它还会报告自己最近一次的投票。',
    '投票, 选票, 已接受, vVal, 收到的选票': '只要没有承诺过更大的编号，Acceptor 就会投票给提案中的值，也就是接受它。',
    选定: '某个值在同一编号下的得票达到 Quorum，就被选定。此后不可能再选定其他值。',
    ...common.quorum,
    '阶段, 第一阶段, 第二阶段':
      '在第一阶段（Prepare），Proposer 收集承诺，并了解此前的投票。在第二阶段（Accept），它请求 Acceptor 投票给某一个值。',
    '[round]': '轮次，即提案编号的前半部分。节点每启用一个新编号，轮次都会增大。',
    'Leader, 主 Proposer': '唯一有权提议的 Proposer。只让它提议，提案就不会互相抢占。',
    心跳: common.leaders['心跳']!,
    退避: '提案失败后随机等待一段时间，让其他 Proposer 来得及完成。',
    '[已获知]': '节点已经获知的选定值（如果有）。',
  }),
);
