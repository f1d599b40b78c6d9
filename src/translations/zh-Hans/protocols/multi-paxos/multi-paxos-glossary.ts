import { translate } from '#model/translation.ts';
import type { multiPaxosGlossary } from '#protocols/multi-paxos/strings/glossary.ts';
import { commonChinese as common, glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';

export const table = translate<typeof multiPaxosGlossary>(
  'multiPaxosGlossary',
  glossary({
    '提案编号, 编号, 用过的最大编号':
      '每次竞选 Leader 都用一个提案编号（ballot）来标识。2:n1 表示节点 n1 的第 2 轮。不同节点的编号不会相同，任意两个编号都能比较大小。',
    '槽位, nextSlot': '命令序列中的一个位置。Paxos 为每个槽位选定一条命令。',
    '承诺, promised, [已承诺的节点]': '节点承诺某个编号后，就不再接受更小的编号。承诺时，它还会报告自己已经接受的值。',
    '已接受, accepted, [报告的值]': '节点投过票的值。新 Leader 必须重新提议报告上来的值。',
    '已决定, 选定, commitUpTo, 乱序决定, [决定]':
      '在同一编号下接受某条命令的节点达到 Quorum 后，该槽位的命令即已决定，此后永不改变。',
    ...common.leaders,
    ...common.quorum,
    '[已执行], [applied]': '节点已执行的最后一个槽位。节点按顺序执行各个槽位。',
    Learner: '学习者。它获知已决定的命令，但没有投票权。',
    成员: '有投票权的节点。可以用命令变更成员，变更在几个槽位之后生效。',
    '未决提案, [提案], 代客户端提议': '已在某个槽位上提议、但尚未决定的命令。',
    '第一阶段, [准备中]': '想成为 Leader 的节点向一个 Quorum 收集承诺和此前的投票。',
    第二阶段: 'Leader 请求各节点在某个槽位上接受一条命令。Leader 稳定时，一条命令只需要这一个阶段。',
    Proposer: '提议者，即为槽位提议命令的节点。',
    Acceptor: '接受者。节点以这个角色承诺编号，并为命令投票。',
    '投票, 选票': '只要没有承诺过更大的编号，节点就会投票给某个槽位上提议的命令，也就是接受它。',
    ...common.logs,
    ...common.clients,
    ...common.disks,
  }),
);
