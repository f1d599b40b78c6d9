import { translate } from '#model/translation.ts';
import type { GroupId, ShardId } from '#protocols/sharded/node/state.ts';
import type { shardedStoryStrings } from '#protocols/sharded/strings/en-story.ts';
import { DECISIONS, DONE } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { the } from '#translations/zh-Hans/protocols/shared/transactions/zh-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { ADMIN } from './zh-notes.ts';

const shards = (ids: readonly ShardId[]): string => zh`分片 ${list([...new Set(ids)].toSorted((a, b) => a - b))}`;

const groupName = (group: GroupId | null): string => group ?? '控制器';

const BUSY = {
  pulling: '所需的分片还没迁入',
  locked: '有键已加锁',
  aborted: '它的事务已中止',
  nobody: '有键不属于任何副本组',
};

const REASONS = {
  moved: '有分片尚未就位',
  locked: '有键已加锁',
  refused: '有操作不允许执行',
  over: '该请求已经结束',
  silence: '有选票没能及时送达',
};

const because = (why: keyof typeof REASONS | null): string => (why === null ? '' : `，因为${REASONS[why]}`);

export const table = translate<typeof shardedStoryStrings>('shardedStory', {
  names: {
    refused: '请求被拒绝',
    lookup: '查找分片',
    routing: '路由',
    wrongGroup: '找错副本组',
    busy: '稍后再试',
    duplicate: '重复请求',
    failover: '故障切换',
    configuration: '新配置',
    moveWaits: '暂缓迁移',
    handover: '交接',
    transfer: '传输分片',
    install: '分片已安装',
    cleanUp: '清理',
    prepare: '准备（第一阶段）',
    vote: '投票',
    decision: { commit: '提交（第二阶段）', abort: '中止（第二阶段）' },
    outcome: DONE,
    presumption: '推定中止',
  },
  leaderOf: (groups) => zh`${list(groups.map(groupName))} 的 Leader`,

  asksForMap: (clients, isFirst) =>
    zh`${nodeList(clients)} 向控制器${isFirst ? '查询各分片在哪个副本组' : '查询较新的分片配置'}。`,
  routes: (client, config, route) =>
    route === null
      ? zh`${client} 收到配置 ${config}。`
      : zh`${client} 查到 ${route.key} 在分片 ${route.shard}，该分片${route.isServed ? `由 ${route.group} 提供服务` : `已分给 ${route.group}`}，于是把请求发了过去。`,
  adminRefusals: ADMIN,
  operationRefused: (command) =>
    [
      ...(/(^|; )check /.test(command) ? ['某个键的值与检查的不符'] : []),
      ...(/(^|; )(add|transfer) /.test(command) ? ['余额不足或不是数字'] : []),
    ].join('，或者'),
  wrongGroup: (group, client, config) =>
    zh`在配置 ${config} 中，这个键不归 ${group} 管，所以 ${group} 拒绝了 ${client} 的请求。`,
  busy: (group, client, why) => zh`${group} 让 ${client} 稍后再试，因为${BUSY[why]}。`,
  repeatsResponse: (group, client) => zh`${group} 发现 ${client} 的请求已经执行过，于是不再执行。`,
  failsOver: (node, group) => zh`${node} 当选 ${groupName(group)} 的 Leader。`,

  configures: (config, command, moved) =>
    zh`控制器根据“${command}”生成配置 ${config}${moved.length === 0 ? '' : `，重新分配了${shards(moved)}`}。`,
  defers: (group, config) => zh`配置 ${config} 涉及的分片上，还有已准备的事务持有锁，所以 ${group} 暂不应用该配置。`,
  applies: (group, config, pulls, leaves) =>
    zh`${group} 应用配置 ${config}${leaves.length === 0 ? '' : `，停止服务${shards(leaves)}`}${pulls.length === 0 ? '' : `，接手${shards(pulls)}`}。`,
  gives: (group, to, ids) => zh`${group} 把${shards(ids)} 的数据发给 ${to}。`,
  startsGiving: (group, to, ids) => zh`${group} 开始把${shards(ids)} 的数据发给 ${to}。`,
  installs: (group, ids) => zh`${group} 已把${shards(ids)} 写入日志，开始为其中的键提供服务。`,
  deletes: (group, ids) => zh`${group} 删除${shards(ids)} 在本组的旧副本。`,

  coordinates: (group, client, participants) =>
    zh`${group} 协调 ${client} 的事务：它准备好自己负责的部分，并要求 ${nodeList(participants)} 也做准备。`,
  votes: (groups, named, why) =>
    zh`${nodeList(groups)} 对${the(named)}投${why === null ? '赞成票' : '反对票'}${because(why)}。`,
  decides: (group, named, outcome, why) =>
    zh`${group} 决定${DECISIONS[outcome]}${the(named)}并记入日志${why === null ? '' : `，原因是${REASONS[why]}`}。`,
  whyLogged: '决定已写入副本组的复制日志，即使该组的 Leader 崩溃也不会丢失。',
  obeys: (groups, named, outcome) => zh`${nodeList(groups)} 得知决定后${DECISIONS[outcome]}${the(named)}。`,
  presumes: (group, to, named) => zh`${group} 在未结束的事务中查不到${the(named)}，于是通知 ${to} 中止。`,
});
