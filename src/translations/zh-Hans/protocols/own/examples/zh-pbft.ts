import type { Phrases } from '#protocols/own/strings/examples.ts';

export const pbft: Phrases = {
  '{node} receives {request} from the client, and relays it to all servers.':
    '{node} 收到客户端的{request}，转发给所有节点。',
  '{node} {sees|see} that f + 1 servers want a new view, and {joins|join} them.':
    '{node} 看到 f + 1 个节点要求更换视图，于是加入。',
  '{node} has ViewChange messages from {senders} (2f + 1), and starts view {view}.':
    '{node} 收到 {senders} 的 ViewChange（2f + 1 个），开始视图 {view}。',
  '{node} {checks|check} the proof from {from}, and {enters|enter} view {view}.':
    '{node} 核对 {from} 的证明，进入视图 {view}。',
  '{node} {times|time} out, and {calls|call} for view {view}.': '{node} 超时，要求切换到视图 {view}。',
  '{node}, the primary, assigns slot {slot} to {request} and tells the backups.':
    '主节点 {node} 把槽位 {slot} 分配给{request}，并通知从节点。',
  '{node} {accepts|accept} {request} for slot {slot}, and {sends|send} Prepare to all.':
    '{node} 在槽位 {slot} 接受{request}，并向所有节点发送 Prepare。',
  '{node} {is|are} prepared for slot {slot}, with the PrePrepare and 2f = {count} matching Prepares, and {sends|send} Commit.':
    '{node} 有 PrePrepare 和 2f = {count} 条一致的 Prepare，槽位 {slot} 已准备，于是发送 Commit。',
  '{node} {is|are} prepared for slot {slot}, as f matching Prepares are enough, and {sends|send} Commit.':
    '只需 f 条一致的 Prepare，{node} 的槽位 {slot} 就算已准备，于是发送 Commit。',
  Prepared: '已准备',
  '{node} {has|have} {size} matching Commits for slot {slot}, and {executes|execute} {request}.':
    '{node} 在槽位 {slot} 有 {size} 条一致的 Commit，于是执行{request}。',
  Execute: '执行',
  '{node} {catches|catch} up with what f + 1 servers have executed, as from a checkpoint.':
    '{node} 把 f + 1 个节点已执行的部分当作检查点，直接追上。',
  'Slot {slot} gets {request}, and goes through both phases again.': '槽位 {slot} 分配给{request}，重新经过两个阶段。',
  'Having executed slot {slot} before, {it sends|they send} Commit at once.':
    '{node} 已执行过槽位 {slot}，直接发送 Commit。',
  primary: '主节点',
  backup: '从节点',
  'changing view': '视图变更中',
  '✓ slot {0} prepared': '✓ 槽位 {0} 已准备',
  'view {0}': '视图 {0}',
  'slot {0}': '槽位 {0}',
  'Preparing and committing each need 2f + 1 servers. Without this rule, f + 1 are enough.':
    '准备和提交各需要 2f + 1 个节点。关闭此规则后，f + 1 个就够了。',
  'A new view keeps what any of 2f + 1 servers has prepared, and not only its primary (§4.4).':
    '新视图保留 2f + 1 个节点中任何一个已准备的请求，而不只是其主节点的（§4.4）。',
  'A backup lies': '从节点撒谎',
  'n4 votes for a false digest and forges its reply, but the three correct servers are enough.':
    'n4 为假的摘要投票并伪造响应，但 3 个正常节点已经足够。',
  'The primary lies': '主节点撒谎',
  'n1 gives slot 1 to two different requests. The next view keeps the one that n3 has executed.':
    'n1 把槽位 1 分配给两个不同的请求。下一个视图保留了 n3 已执行的那个。',
  'Quorums are too small': 'Quorum 太小',
  'If f + 1 servers are enough, the liar can make up a quorum with each side.':
    '如果 f + 1 个节点就够，撒谎的节点就能和两边各凑成一个 Quorum。',
};
