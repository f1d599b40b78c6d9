import { translate } from '#model/translation.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import type { zabStrings } from '#protocols/zab/strings/en.ts';
import { asTyped } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseProperties } from './zh-properties.ts';
import { chineseRules, chineseScenarios, chineseSettings } from './zh-texts.ts';
import { chineseView } from './zh-view.ts';

export const table = translate<typeof zabStrings>('zab', {
  name: 'ZAB',
  epoch: 'epoch',
  epochText: String,
  slotText: zxidText,
  promise:
    '与 ZooKeeper 一样，每个 epoch 由一个 Leader 按顺序广播修改。只要重启的节点都保有自己的磁盘，已提交的修改就不会丢失。',
  survives: [
    '崩溃、重启和断电，只要多数派节点能带着完好的磁盘重启',
    '连接断开、链路变慢和网络分区：多数派一侧继续工作',
    'Leader 崩溃时还有未提交的提案：下一任 Leader 要么在所有节点上提交这些提案，要么在所有节点上删除',
  ],
  fails: [
    '没有多数派：在多数派恢复之前，什么都无法提交',
    '普通读取可能读到旧值：除非客户端先调用 sync()，否则节点直接读取本地状态',
    '磁盘丢失已刷盘的写入，或者节点发送虚假消息',
    '链路太慢，写请求的耗时超过客户端的超时时间：写入仍可能提交，甚至晚于该客户端随后的读取，但客户端无法得知结果',
    '选票最优的节点只能连通少数派，而其余节点离开这个少数派就凑不齐 Quorum：与 ZooKeeper 一样，它的选票会被转发，并一再胜出',
    '选票最优的节点时钟太快，Follower 还来不及响应它就放弃了：它会一再当选',
    '没有会话时，客户端的每个写请求只发送一次，响应丢失或迟到就会超时',
  ],
  differences: [
    '节点收到较差的选票时会回复自己的选票，而且即使不断收到其他选票，也照常重发。ZooKeeper 不这样做，而是在每次连接建立时发送最新的选票。',
    '节点拒绝 Leader 的 epoch 后，会等一会儿再发送下一张选票。ZooKeeper 的 Follower 则立即发送。',
    '节点等待更优选票期间，如果新轮次的选票来自它推选的节点、它凑齐 Quorum 所需的节点，或者本轮尚未投票的节点，它仍会进入新轮次。在 ZooKeeper 中，只有更优的选票才会取消这段等待，其他选票则让它重新计时。',
    '设置 cuts=reset 时，选票最优但只连得上少数节点的节点可能一再当选，即使其余节点本可以凑齐 Quorum。ZooKeeper 3.8.0 也会这样停滞。',
    '如果某个 Follower 的历史比新 Leader 的更新，Leader 会退位。ZooKeeper 只是断开与该 Follower 的连接。',
    'Follower 收到未知提案的 COMMIT 时会发起选举。在 ZooKeeper 中，它会记录警告或退出。',
    '重启的节点要到选举之后才应用日志。ZooKeeper 在启动时就应用全部日志，包括未提交的事务。',
    '空闲的客户端不发送任何消息，而 ZooKeeper 的客户端会发送 ping 并重连。发送未指定节点的写请求之前，它先用一次往返检查连接，除非该节点在 syncLimit 之内响应过。',
    '同一个操作每超时一次，客户端就等得更久。ZooKeeper 的超时时间是固定的。',
    'Leader 过载时会丢弃请求。ZooKeeper 则是暂停从连接读取。',
  ],
  conditions: { 'later-epoch': (node) => zh`在 ${node ?? '节点'} 已接受的 epoch 比 Leader 的更大时` },
  rules: chineseRules,
  properties: chineseProperties,
  notes: chineseNotes,
  scenarios: chineseScenarios,
  settings: chineseSettings,
  values: { ...asTyped('local', 'sync', 'silence', 'reset'), ticks: '个 tick', sessions: '个', txns: '个事务' },
  timers: {
    finalize: 'finalizeWait',
    commit: '提交积压的提案',
    notify: '重发选票',
    connect: '重连',
    init: 'initLimit',
    read: 'syncLimit',
    tick: '半个 tick',
    sync: '刷盘',
    snapshot: '复制快照',
  },
  client: clientChinese,
  view: chineseView,
});
