/** The texts that protocols which use Raft as their log share with Raft's own table. */
import { asTyped } from '#translations/texts.ts';
import { clientChinese } from '#translations/zh-Hans/protocols/shared/client/zh-client.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseNotes } from './zh-notes.ts';
import { chineseOptions } from './zh-options.ts';
import { chineseProperties } from './zh-properties.ts';
import { chineseView } from './zh-view.ts';

export const raftChinese = {
  name: 'Raft',
  epoch: '任期',
  epochText: String,
  settings: chineseOptions.settings,
  notes: chineseNotes,
  properties: chineseProperties,
  conditions: {
    'forced-cluster': (node: string | null) => zh`在 ${node ?? '某个节点'} 强制组建新集群之后`,
    'no-check-quorum': () => '未开启 CheckQuorum 时',
    'no-pre-vote': () => '未开启 PreVote 时',
  },
  values: {
    ...asTyped('log', 'read-index', 'lease', 'local', 'redirect', 'forward'),
    entries: '条',
    sessions: '个',
  },
  timers: {
    election: '选举超时',
    heartbeat: '心跳',
    quorum: 'Quorum 检查',
    sync: '写磁盘',
    commit: '继续提交条目',
    transfer: '转移超时',
    answer: '回复租约读',
    stop: '等待继任者',
  },
  client: clientChinese,
  view: chineseView,
};
