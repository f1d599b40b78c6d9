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
  promise: '与 ZooKeeper 一样，每个 epoch 由一个 Leader 按顺序广播修改。只要多数派的磁盘完好，已提交的修改就不会丢失。',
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
  ],
  differences: [
    '节点收到较差的选票时会回复自己的选票，而且即使不断收到其他选票，也照常重发。ZooKeeper 不这样做，而是在每次连接建立时发送最新的选票。',
    '节点拒绝 Leader 的 epoch 后，会等一会儿再发送下一张选票。ZooKeeper 则立即发送。',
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
