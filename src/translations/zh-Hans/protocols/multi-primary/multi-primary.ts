import { translate } from '#model/translation.ts';
import type { multiPrimaryStrings } from '#protocols/multi-primary/strings/en.ts';
import type { PropertyParams } from '#protocols/multi-primary/verify/properties.ts';
import { asTyped, propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { notes } from './zh-notes.ts';
import { valueOrNone } from './zh-phrases.ts';
import { describeLoss, view } from './zh-view.ts';

export const table = translate<typeof multiPrimaryStrings>('multiPrimary', {
  name: '多主复制',
  epoch: '版本',
  epochText: String,
  promise: '每个节点都接受写入，不等待其他节点。各节点事后合并副本，最终得到相同的数据。',
  survives: [
    '崩溃和网络分区：客户端只要能连上一个节点，就可以读写',
    '消息丢失、重复或乱序：反熵会让每个节点都追上最新状态',
    '并发更新计数器和集合：合并时不会丢失任何更新',
    '并发写入同一个寄存器，前提是保留并存版本',
  ],
  fails: [
    '采用最后写入胜出时，多次并发写入虽然都得到了确认，却只保留一个',
    '使用墙上时钟的时间戳时，一个偏快的时钟就可能让后来的写入消失',
    '无法跨节点保证限额，所以最后一张票可能卖出两次',
    '不满足线性一致性：读到的只是某个节点目前已收到的内容',
  ],
  rules: titledTexts({
    'merge-copies': `合并副本
      节点把收到的副本与本地副本合并。关闭此规则后，收到的副本直接覆盖本地副本，结果取决于到达顺序。`,
    'tie-break': `时间戳相同时比较 ID
      如果两次写入的时间戳相同，每个节点都保留 ID 较大的那个。关闭此规则后，各节点保留自己先收到的那个。`,
    tombstones: `删除时留下墓碑
      删除会作为寄存器的一个版本保存下来。关闭此规则后，删除只是把值抹掉，与较旧的副本合并时，这个值又会复活。`,
    'per-server-counts': `每个节点单独计数
      计数器为每个节点各设一个分量，值是所有分量之和。关闭此规则后，所有节点共用一个分量，两次并发的递增只算一次。`,
    'separate-decrements': `扣减单独计数
      计数器的分量只增不减，所以合并时取较大值即可。关闭此规则后，扣减会让分量变小，下一次合并又会撤销这次扣减。`,
    'observed-remove': `移除只影响已知的添加
      如果另一个节点并发地添加了某个元素，该元素会留在集合中。关闭此规则后，移除会把这次添加也抵消掉。`,
    'anti-entropy': `反熵
      每个节点定期向另一个节点索取自己缺少的更新。关闭此规则后，丢失的消息永远补不回来。`,
    'persist-before-ack': `写入先落盘再确认
      节点先把写入刷盘，然后才确认。关闭此规则后，断电可能丢失唯一的副本。`,
  }),
  properties: propertyTexts<PropertyParams>(
    {
      Convergence: `副本收敛
        故障和写入都停止后，所有节点的数据会在有限时间内变得相同。`,
      StrongConvergence: `更新相同，值就相同
        两个节点只要收到了对某个键的同一组更新，无论到达顺序如何，值都相同。`,
      NoLostUpdate: `更新不会丢失
        节点收到的每次更新都体现在它的副本和响应中，除非某个节点在收到这次更新之后又做了新的更新。“最后写入胜出”不保证这一点。`,
      AcknowledgedWritesSurvive: `已确认的写入不因崩溃丢失
        崩溃绝不会抹掉已确认更新的最后一个副本。`,
      NonNegativeCounters: `计数器不小于零
        计数器已接受的更新加起来绝不会小于零。每个节点只检查本地副本，所以并发的扣减可能违反这条性质。`,
      Siblings: `保留了并存版本
        某个寄存器存有并发写入产生的多个值。`,
      Replicated: `有更新到达了所有节点
        某个键在所有节点上的副本都相同。`,
    },
    {
      Convergence: ({ key, node, other, since }) =>
        zh`已经 ${since} ms 没有故障和写入，${node} 和 ${other} 上 ${key} 的副本却仍不一致。`,
      StrongConvergence: ({ node, other, key, mine, theirs }) =>
        zh`${node} 和 ${other} 收到了对 ${key} 的同一组更新，但 ${node} 上是${valueOrNone(mine)}，${other} 上却是${valueOrNone(theirs)}。`,
      NoLostUpdate: (params) =>
        'request' in params
          ? zh`${params.node} 对 ${params.op}（${params.request}）的响应与它的副本不符。`
          : describeLoss(params),
      AcknowledgedWritesSurvive: ({ node, op, command }) =>
        zh`${op}（${command}）已经确认，但 ${node} 丢失了这次写入，其他节点上也都没有。`,
      NonNegativeCounters: ({ node, key, total, known }) =>
        zh`${node} 接受了对 ${key} 的扣减，本地副本还剩 ${known}，但所有节点上的更新合计为 ${total}。`,
      Siblings: ({ node, key, value }) => zh`${node} 保留了 ${key} 的多个并发值：${valueOrNone(value)}。`,
      Replicated: ({ key }) => zh`${key} 在所有节点上的副本都相同。`,
    },
  ),
  failures: {
    NoLostUpdate: { what: '有更新丢失了。', guarantee: '每次更新都能保留' },
    NonNegativeCounters: { what: '计数器被扣成了负数。', guarantee: '数值不低于下限' },
  },
  conditions: {
    'last-writer-wins': () => '在采用最后写入胜出时',
    'wall-clock-timestamps': () => '在使用墙上时钟的时间戳时',
    'type-conflict': () => '在同一个键以两种不同类型创建时',
    'concurrent-decrements': () => '在并发扣减时',
  },
  notes,
  scenarios: scenarioTexts({
    'write-anywhere': `写入任意节点
      c1 写 n1，同时 c2 写 n2。两个节点都立即响应，然后把更新发给其他节点。`,
    'concurrent-writes': `最后写入胜出
      网络分区期间，c1 写入“tea”，c2 写入“coffee”。两次写入都得到确认，但只有“coffee”留了下来。`,
    'clock-skew': `时钟偏快，后来的写入丢失
      n1 的时钟快了 5 秒。c2 读到“old”后写入“new”，但“old”的时间戳更大，所以留下的是“old”。`,
    siblings: `版本向量保留两次写入
      版本向量表明“tea”和“coffee”是并发写入的，所以两者都会保留，直到被后来的写入取代。`,
    counter: `可合并的计数器
      网络分区的两侧都在统计点赞。每个节点有自己的分量，所以合并后的计数器包含全部点赞。`,
    'last-ticket': `最后一张票卖了两次
      只剩一张票，网络分区的两侧却都把它卖了出去。计数器最终收敛到 −1。`,
    'shopping-cart': `可合并的集合
      网络分区期间，c1 移除鸡蛋和牛奶，c2 则再次添加牛奶。合并后的购物车里有牛奶，没有鸡蛋。`,
    'anti-entropy': `落后的节点追上来
      n3 宕机期间错过了一次写入，重启后返回了旧值。随后它通过反熵拉取到这次更新。`,
    'arrival-order': `只覆盖，不合并
      n1 和 n2 都用对方的值覆盖了自己的值。两个值互换，永远无法一致。`,
    'shared-count': `所有节点共用一个计数
      两个节点同时把共用的计数从 0 加到 1。合并后计数器是 1，丢了一个赞。`,
  }),
  settings: {
    giveUpAfter: clientChinese.settings.giveUpAfter,
    ...titledTexts({
      conflicts: `寄存器的冲突处理
        last-writer-wins：只保留时间戳最大的写入。siblings：用版本向量检测并发写入，并全部保留。计数器和集合总是合并。`,
      timestamps: `时间戳
        只用于 last-writer-wins。wall-clock：写入的时间戳取自所在节点的时钟。hybrid：在此基础上，保证新值的时间戳大于它所取代的旧值。`,
      pushWrites: `立即发送每次写入
        开启：节点一接受更新，就发给其他所有节点。关闭：更新只通过反熵传播。`,
      syncEvery: `反熵间隔
        节点每隔多久向另一个节点索取一次自己缺少的更新。`,
      retryAfter: `客户端超时
        客户端等待响应的时长。超时后，读请求会换一个节点重试；写请求则直接放弃，因为它可能已经生效。`,
    }),
  },
  values: asTyped('siblings', 'last-writer-wins', 'wall-clock', 'hybrid'),
  timers: { sync: '反熵' },
  client: clientChinese,
  view,
});
