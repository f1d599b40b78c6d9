/** Glossary entries that several protocols share. */
import type { GlossaryTexts } from '#protocols/shared/kit/strings/glossary.ts';

export { glossary, type GlossaryTexts } from '#protocols/shared/kit/strings/glossary.ts';

const quorum: GlossaryTexts = {
  Quorum:
    '法定人数，即足以做出决定的一组节点，通常是多数派。任意两个 Quorum 都相交，所以后来的决定总能看到之前的决定。',
  多数派: '超过半数的节点：3 个中的 2 个，5 个中的 3 个。任意两个多数派都有共同的节点。',
};

const clients: GlossaryTexts = {
  会话: '节点为客户端记录的最后一条命令及其结果，用来保证重试的请求只执行一次。',
};

export const FORCED_WRITE = '节点等到数据真正写入磁盘（fsync）才继续，称为刷盘或强制刷盘。断电可能丢失未刷盘的写入。';

const disks: GlossaryTexts = { '刷盘, 强制刷盘, fsync, [已刷盘至]': FORCED_WRITE };

const leaders: GlossaryTexts = {
  Leader: '领导者。它为客户端命令排定顺序，再发给其他节点。',
  Follower: '跟随者。它复制 Leader 的日志，并确认收到的条目。',
  选举: '节点选出新 Leader 的过程。当选需要得到一个 Quorum 的支持。',
  选举超时: '节点等待 Leader 消息的时长，超过后就发起选举。这个时长是随机的，所以两个节点很少同时发起选举。',
  心跳: 'Leader 定期发送的消息，即使没有别的内容要发，也用它表明自己还在运行。',
  '租约, [租约起点]': '一段有效期。在此期间，其他节点不会选出新 Leader，所以 Leader 不必联系它们就能处理读请求。',
};

const logs: GlossaryTexts = {
  '日志条目, 条目': '日志中的一条命令，按所在的位置编号。',
  'no-op': '空操作，即什么也不做的命令。新 Leader 用它把前任留下的未决条目确定下来。',
  日志: '每个节点保存在磁盘上的、按序编号的命令列表。执行同一份日志的节点会得到相同的状态。',
  状态机: '命令所操作的数据，这里是一个键值存储。按相同的顺序执行相同的命令，总会得到相同的状态。',
  快照: '把某一时刻的状态保存下来，用来代替产生该状态的那些命令，这样日志就不会无限增长。',
};

const transactions: GlossaryTexts = {
  事务: '多个节点上的一组修改，要么全部生效，要么全都不生效，例如两个账户之间的转账。',
  协调者: '负责收集参与者的投票、做出决定并通知各方的节点。',
  '参与者, [参与的事务]': '参与事务的节点，保存着事务要修改的一部分数据。',
  '投票, 赞成票, 反对票': '赞成：参与者能够提交，并且只要决定是提交就会照做。反对：参与者无法提交，事务随之中止。',
  '提交, 已提交': '让事务的修改在每个节点上永久生效。',
  '中止, 已中止': '在每个节点上丢弃事务的修改。',
  存疑: '指参与者已投赞成票，却还不知道最终决定。此时它既不能自行提交，也不能自行中止。',
  锁: '一个事务持有某个键的锁时，其他需要这个键的事务只能等待或被拒绝。',
};

const redirects: GlossaryTexts = { Leader: '客户端请求重定向的目标节点，在这里就是协调者。' };

const records: GlossaryTexts = { 日志: '节点写入磁盘的记录，这样即使崩溃，节点也不会忘记自己的投票和决定。' };

const elections: GlossaryTexts = {
  Candidate: '候选人。它正在向其他节点拉票，争取成为 Leader。',
  预投票: '不改变任期的试探性选举，用来防止无法当选的节点干扰正常工作的 Leader。',
  'Pre-candidate': '预候选人。它在开始新任期之前，先确认自己能否赢得选举。',
};

export const commonChinese = { quorum, clients, disks, leaders, elections, logs, transactions, redirects, records };
