import { shortTid } from '#protocols/sharded/node/log-text.ts';
import type { NoteParams } from '#protocols/sharded/node/notes.ts';
import type { ShardedRule } from '#protocols/sharded/node/rules.ts';
import { RAFT_NOTES } from '#protocols/sharded/verify/rules.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { raftGroupChinese } from '#translations/zh-Hans/protocols/raft/zh-group.ts';
import { DECISIONS } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { shardsText } from './zh-view.ts';

const BUSY = {
  pulling: '分片还没迁入',
  locked: '另一个事务锁住了这个键',
  aborted: '事务已中止',
  nobody: '有一个键还不属于任何副本组',
};

const OBJECTIONS = {
  moved: '有分片不在本组',
  locked: '有键被另一个事务锁住',
  refused: '有操作不允许执行',
  over: '该事务或同一客户端之后的事务已经提交',
  silence: '有副本组没能及时投票',
};

export const ADMIN: { readonly [why: string]: string } = {
  'no-such-group': '没有这个副本组',
  'already-there': '当前配置已经符合要求',
  'not-there': '这个副本组还没有加入',
  'last-group': '没有其他副本组可以接手它的分片',
  'no-such-shard': '没有这个分片',
  'no-ranges': '只有区间才能拆分和合并',
  'not-in-range': '这个键不在该区间内',
  'not-one-group': '两个区间属于不同的副本组，需要先迁移其中一个',
  'too-many-shards': '分片太多了',
};

function changesText(pulls: readonly number[], leaves: readonly number[], off: readonly ShardedRule[]): string {
  if (pulls.length + leaves.length === 0) return '它的分片没有变化。';
  const stops = leaves.length === 0 ? '' : zh`从这条日志起，它不再为${shardsText(leaves)} 提供服务。`;
  const fetches = allOn(off, 'install-before-serve')
    ? zh`${shardsText(pulls)} 必须先拉取过来，才能提供服务。`
    : zh`先拉取数据的规则已关闭，所以它还没拿到数据，就开始为${shardsText(pulls)} 提供服务。`;
  return `${stops}${pulls.length === 0 ? '' : fetches}它的其余分片照常服务。`;
}

const own = noteTexts<NoteParams, ShardedRule>({
  'redirected-client': ({ group, client, leader }, node) =>
    leader === null
      ? zh`${node} 不知道谁是 ${group} 的 Leader
        它自己不是 Leader，${client} 只能去问别的节点。`
      : zh`${node} 把 ${client} 重定向到 ${leader}
        据 ${node} 所知，${group} 的 Leader 是 ${leader}。`,
  'wrong-group': ({ group, client, config, asked }, node) => zh`${node} 拒绝 ${client}：找错了副本组
    在配置 ${config} 中，这个键不属于 ${group}。${client} ${asked < 0 ? '还没有配置' : `用的是配置 ${asked}`}。
    ${asked <= config ? zh`${client} 会去查询较新的配置。` : zh`${group} 还没拿到这份配置，所以 ${client} 会稍后重试。`}`,
  'not-now': ({ group, client, why }, node) => zh`${node} 暂时无法处理 ${client} 的请求
    在 ${group} 中，${BUSY[why]}。${client} 会重试。`,
  'answered-again': ({ client, seq, shard }, node) => zh`${node} 已经执行过 ${client} 的操作 ${seq}
    分片 ${shard} 的会话表中有该操作的记录，所以不再执行。`,
  'later-answer-kept': ({ client, seq, shard, latest }, node) => zh`${node} 保留 ${client} 操作 ${latest} 的响应
    操作 ${seq} 有结果时，${client} 已经开始了后续操作。分片 ${shard} 保留较晚的那个响应，以免操作 ${latest} 再次执行。`,
  'asks-for-map': ({ to, have }, node) => zh`${node} 向 ${to} 查询分片配置
    ${have < 0 ? '它还不知道各分片归哪个副本组。' : `它手里的配置 ${have} 可能已经过时。`}`,
  'map-newer': ({ config, was }, node, off) => zh`${node} 接受配置 ${config}
    ${was < 0 ? '此前它没有配置。' : `此前它用的是配置 ${was}。${config < was && !allOn(off, 'newer-map-only') ? '禁止接受旧配置的规则已关闭。' : ''}`}`,
  'map-not-newer': ({ config, have }, node) => zh`${node} 沿用配置 ${have}
    收到的配置 ${config} 并不比现有的新。它会等一会儿再重试。`,
  'config-made': ({ config, by, moved }, node) => zh`${node} 生成配置 ${config}：${by}
    ${moved.length === 0 ? '没有分片需要迁移。' : zh`${shardsText(moved)} 有了新的所有者，其余分片不动。`}
    各副本组会来获取新配置。`,
  'config-told': ({ client, config, owners }, node) => zh`${node} 把配置 ${config} 发给 ${client}
    ${owners === '' ? '还没有副本组加入。' : `各副本组的分片：${owners}。`}这次查询经过了控制器的日志，所以得到的是最新配置。`,
  'admin-refused': ({ client, why }, node) => zh`${node} 拒绝 ${client} 的命令
    ${ADMIN[why] ?? why}。`,
  'config-waits': ({ group, config, tids }) => zh`${group} 暂不应用配置 ${config}
    该配置要迁移或改动某个分片，而 ${list(tids.map(shortTid))} 在这个分片上处于已准备状态。${group} 会等事务有了结果再应用配置，其间不在这个分片上开始新事务。`,
  'config-applied': ({ group, config, pulls, leaves }, _node, off) => zh`${group} 应用配置 ${config}
    ${changesText(pulls, leaves, off)}`,
  pulls: ({ group, shard, config, of }, node) => zh`${node} 向 ${of} 拉取分片 ${shard}
    配置 ${config} 把这个分片分给了 ${group}，但数据还在 ${of} 上。`,
  'pull-too-early': ({ group, shard, config, to, own: has }, node) => zh`${node} 暂不发送分片 ${shard}
    ${to} 按配置 ${config} 来拉取，但 ${group} 还停留在配置 ${has}，仍可能修改这个分片。${to} 会重试。`,
  gives: ({ shard, config, to, keys }, node, off) => zh`${node} 把分片 ${shard} 发给 ${to}
    该分片有 ${keys} 个键，自应用配置 ${config} 以来没有变过。${allOn(off, 'delete-after-ack') ? zh`副本会一直保留到 ${to} 拿到分片。` : '保留副本的规则已关闭，所以副本立即删除。'}`,
  installed: ({ group, shard, of, keys }, node, off) => zh`${group} 已拿到分片 ${shard}
    来自 ${of} 的 ${keys} 个键已写入 ${group} 的日志，并在该组的多数派上落盘。${allOn(off, 'sessions-move-with-shard') ? '' : '由于规则已关闭，客户端会话没有一起写入。'}${node} 请求 ${of} 删除旧副本。`,
  deleted: ({ group, shard, to }, node, off) => zh`${group} 删除分片 ${shard} 在本组的副本
    ${allOn(off, 'delete-after-ack') ? zh`${to} 已把这个分片写入日志。` : zh`它并不知道 ${to} 是否收到了这个分片。`}${node} 确认已删除。`,
  settled: ({ group, shard, config }, _node, off) => zh`分片 ${shard} 迁移完成
    该分片由 ${group} 提供服务，旧副本已删除。${allOn(off, 'configs-in-order') ? zh`${group} 完成自己在配置 ${config} 中的全部迁移后，就会去获取下一份配置。` : ''}`,
  began: ({ group, tid, client, participants }, node, off) => zh`${group} 协调事务 ${shortTid(tid)}
    ${client} 的事务已写入 ${group} 的日志${allOn(off, 'locks-until-decision') ? '，它在该组涉及的键已加锁' : ''}。${participants.length === 0 ? zh`${node} 不需要其他副本组做准备` : zh`${node} 要求 ${list(participants)} 做准备`}。`,
  voted: ({ group, tid, coordinator, yes, why }, node, off) =>
    yes
      ? zh`${group} 对 ${shortTid(tid)} 投赞成票
        准备记录已写入日志${allOn(off, 'locks-until-decision') ? '，涉及的键也已加锁' : ''}，所以即使 ${group} 换了 Leader，新 Leader 也知道这个事务。${node} 把投票发给 ${coordinator}。`
      : zh`${group} 对 ${shortTid(tid)} 投反对票
        ${why === null ? '它无法准备这个事务' : OBJECTIONS[why]}。${node} 把投票发给 ${coordinator}。`,
  counted: ({ group, tid, of, yes, missing }) =>
    yes
      ? zh`${group} 收到 ${of} 对 ${shortTid(tid)} 的赞成票
        ${missing.length === 0 ? '所有副本组都投了赞成票，可以提交。' : zh`还缺 ${list(missing)} 的投票。`}`
      : zh`${group} 收到 ${of} 对 ${shortTid(tid)} 的反对票
        只要有一张反对票，事务就会中止。`,
  decided: ({ group, tid, outcome, why, participants }) => zh`${group} 决定${DECISIONS[outcome]} ${shortTid(tid)}
    ${why === null ? '' : `${OBJECTIONS[why]}。`}决定已写入 ${group} 的日志，所以新 Leader 也会知道。${participants.length === 0 ? '没有其他副本组需要通知' : zh`决定会发给 ${list(participants)}`}。`,
  obeyed: ({ group, tid, outcome, coordinator, found }) =>
    found
      ? zh`${group} ${DECISIONS[outcome]} ${shortTid(tid)}
        这是 ${coordinator} 的决定。事务涉及的键已解锁。`
      : zh`${group} 上没有已准备的事务 ${shortTid(tid)}
        它要么已经完成该事务，要么从未准备过，所以没有任何变化。${outcome === 'commit' ? zh`它向 ${coordinator} 确认收到决定。` : ''}`,
  'asks-outcome': ({ group, tid, coordinator }, node) => zh`${node} 向 ${coordinator} 询问 ${shortTid(tid)} 的结果
    ${group} 已投赞成票，却还不知道决定。它重发投票，${coordinator} 的现任 Leader 会回复。`,
  presumed: ({ group, tid, to }, _node, off) => zh`${group} 通知 ${to} 中止 ${shortTid(tid)}
    ${
      allOn(off, 'presume-through-log', 'end-after-acks')
        ? '按它的日志，这个事务不在未结束的事务之列。假如事务已提交，记录会一直保留到所有副本组都确认为止。'
        : '它没有这个事务的记录，于是推定事务已中止。但有一条保证这种推定安全的规则已关闭。'
    }`,
  ended: ({ group, tid }, _node, off) => zh`${group} 删除 ${shortTid(tid)} 的记录
    ${allOn(off, 'end-after-acks') ? '所有参与者都已确认提交，不会再来询问。' : '等待所有参与者确认的规则已关闭。'}`,
  'passed-on': ({ group, to, what }, node) => zh`${node} 把 ${what} 转发给 ${to}
    据 ${node} 所知，${group} 的 Leader 是 ${to}。`,
});

/** Raft's explanations, prefixed with the group's name. */
const ofGroups = Object.entries(raftGroupChinese.notes)
  .filter(([name]) => name in RAFT_NOTES)
  .map(([name, say]) => [
    name,
    (params: { readonly group: string }, node: string) => {
      const why = say(params, node);
      return { ...why, title: `${params.group}：${why.title}` };
    },
  ]);

export const chineseNotes: typeof own = { ...Object.fromEntries(ofGroups), ...own };
