import type { Params } from '#model/protocol.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import type { GroupProperty, PropertyParams } from '#protocols/sharded/verify/properties.ts';
import { propertyTexts, titledTexts } from '#translations/texts.ts';
import { raftGroupChinese } from '#translations/zh-Hans/protocols/raft/zh-group.ts';
import { DECISIONS } from '#translations/zh-Hans/protocols/shared/transactions/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { shardsText } from './zh-view.ts';

export const chineseRules = titledTexts({
  'configs-in-order': `按顺序应用配置
    上一份配置的迁移全部完成后，副本组才应用下一份。关闭此规则后，它可能向错误的副本组拉取分片。`,
  'balance-minimal': `再平衡时尽量少迁移分片
    副本组加入或退出时，只迁移必要的分片。关闭此规则后，所有分片都会重新分配，大部分数据都要迁移。`,
  'newer-map-only': `客户端只接受较新的配置
    客户端保留编号最大的配置。关闭此规则后，迟到的响应会让它又去找已经没有这个键的副本组。`,
  'check-owner-at-apply': `应用命令时检查所有者
    副本组不仅在请求到达时检查分片是否由自己服务，应用日志条目时还会再检查。关闭此规则后，它可能写入在此期间已经迁走的分片。`,
  'install-before-serve': `先安装数据再提供服务
    分片的数据写入日志之后，副本组才提供服务。关闭此规则后，两个副本组可能同时服务一个分片，而其中一个并没有数据。`,
  'sessions-move-with-shard': `会话随分片迁移
    分片迁移时，发给每个客户端的最新响应也随数据一起迁走。关闭此规则后，重试的请求在迁移之后会再次执行。`,
  'delete-after-ack': `新所有者拿到分片后再删除
    新所有者把分片写入日志之前，原所有者一直保留副本。关闭此规则后，丢一条消息就会丢掉整个分片。`,
  'moves-wait-for-prepared': `有已准备事务的分片不迁移
    分片上有已准备的事务时，不迁移该分片。关闭此规则后，事务提交时将无法写入修改。`,
  'session-table': `每条命令只执行一次
    分片记住每个客户端的最后一个操作。关闭此规则后，重试的请求会再次执行。`,
  'prepare-logged-before-vote': `先写准备记录再投票
    准备记录写入副本组的日志之后，参与者才投赞成票。关闭此规则后，该组的下一任 Leader 可能不知道本组投过票。`,
  'decision-logged-before-told': `决定先写日志再发出
    担任协调者的副本组先把决定写入日志，再发出。关闭此规则后，新 Leader 可能做出不同的决定。`,
  'locks-until-decision': `做出决定之前不释放锁
    从投票到决定，键始终处于加锁状态。关闭此规则后，其他客户端可以在此期间读取和覆盖这些键。`,
  'end-after-acks': `全部确认后才删除提交记录
    所有参与者都确认之前，担任协调者的副本组一直保留提交记录。关闭此规则后，之后才来询问的参与者会收到中止的通知。`,
  'presume-through-log': `先查日志再推定中止
    遇到未知的事务，Leader 先查本组的日志，再推定它已中止。关闭此规则后，新上任或已被取代的 Leader 可能给出错误的结果。`,
  'late-prepare-refused': `拒绝迟到的 PREPARE
    副本组记住每个客户端最后提交的事务，并拒绝再次准备它。关闭此规则后，迟到的重复消息可能让事务执行两次。`,
  'latest-answer-kept': `保留最新的响应
    如果事务有结果时，客户端已经开始了后续操作，就保留后续操作的响应。关闭此规则后，后续操作重试时会再次执行。`,
});

/** One of Raft's properties, with violations prefixed by the group's name. */
function inGroup(name: GroupProperty) {
  const property = raftGroupChinese.properties[name]!;
  return {
    ...property,
    violation: (params: Params & { group: string }) => `${params.group}：${property.violation(params)}`,
  };
}

const WHY = {
  other: '协调者的决定与此相反',
  unprepared: '这部分并不处于已准备状态',
  lost: '这些键所在的分片已经不在了',
  twice: '它之前已经这样做过一次',
};

const WRONG_REPLIES = {
  unexecuted: '成功了，但没有副本组执行过它',
  result: '返回的结果与已执行的命令不符',
  executed: '失败了，但已有副本组执行了它',
} as const;

const promises = {
  ServedByOne: `一个分片最多由一个副本组服务
    以各副本组的日志为准，绝不会有两个副本组同时服务一个分片。`,
  ShardKept: `分片不会丢失
    每个分片的数据总有副本组保存着。新所有者拿到之前，原所有者会一直保留。`,
  MovedWhole: `分片数据完整迁移
    新所有者收到的内容与原所有者的完全一致，包括所有键和所有客户端会话。`,
  OwnerExecutes: `只有所有者才执行命令
    副本组应用日志中的命令时，只有相应的分片当时正由自己提供服务，才会执行该命令。`,
  ConfigsInOrder: `按顺序应用配置
    每个副本组都逐个应用配置，一份也不跳过。`,
  Balanced: `分片均匀分布在各副本组
    有副本组加入或退出之后，任意两个副本组的分片数最多相差 1。按哈希环分布时不适用。`,
  FewestMoves: `再平衡时尽量少迁移分片
    副本组加入或退出时，不会迁移多余的分片。`,
  ExactlyOnce: `每条命令只执行一次
    客户端的操作不会执行两次，即使所在的分片发生迁移也不会。`,
  MapForward: `客户端绝不退回旧配置
    客户端所用配置的编号绝不减小。`,
  Atomic: `事务具有原子性
    事务提交后，每个副本组把自己负责的部分执行一次；事务中止后，任何部分都不执行。`,
  ToldIsDecided: `决定先写日志再发出
    提交决定要先写入协调者副本组的日志才会发出；中止决定只有在该日志的未结束事务中查不到这个事务时才会发出。`,
  VoteIsLogged: `赞成票先写日志再发出
    准备记录写入日志之后，副本组才投赞成票。`,
  PreparedLocked: `已准备的事务始终持有锁
    事务从准备好到有结果，涉及的键一直处于加锁状态。`,
  MovesEnd: `分片迁移终会完成
    故障停止后，每次迁移都会在有限时间内完成。`,
  LocksEnd: `已准备的事务终会有结果
    故障停止后，每个已准备的事务都会在有限时间内提交或中止。`,
  Moved: `迁移了分片
    有副本组从另一个副本组收到了分片。`,
  Committed: `提交了事务
    有跨多个副本组的事务已提交。`,
  Answered: `客户端收到了响应
    有客户端操作成功。`,
};

export const chineseProperties = {
  ElectionSafety: inGroup('ElectionSafety'),
  LogMatching: inGroup('LogMatching'),
  LeaderCompleteness: inGroup('LeaderCompleteness'),
  StateMachineSafety: inGroup('StateMachineSafety'),
  ...propertyTexts<Omit<PropertyParams, GroupProperty>>(promises, {
    ServedByOne: ({ shard, groups }) => zh`${list(groups)} 同时在为分片 ${shard} 提供服务。`,
    ShardKept: (params) => {
      if ('shard' in params) return zh`所有副本组都没有分片 ${params.shard} 的数据了。`;
      return 'key' in params
        ? zh`${params.node} 上 ${params.key} 的值与已执行的命令不符。`
        : zh`多数派尚未将 ${params.group} 的条目 ${params.index} 刷盘，${params.node} 就应用了它。`;
    },
    MovedWhole: ({ group, shard, from, what }) =>
      zh`${group} 收到了分片 ${shard}，却没有收到 ${from} 上的${what === 'data' ? '数据' : '会话'}。`,
    OwnerExecutes: ({ group, shard, client, seq, owner }) =>
      zh`${group} 在分片 ${shard} 上执行了 ${client} 的操作 ${seq}，但${owner === group ? '它还没开始服务该分片' : owner === null ? '该分片不属于任何副本组' : `该分片属于 ${owner}`}。`,
    ConfigsInOrder: ({ group, config, was }) => zh`${group} 从配置 ${was} 直接切换到了配置 ${config}。`,
    Balanced: ({ config, most, least, mostShards, leastShards }) =>
      zh`在配置 ${config} 中，${most} 有 ${mostShards} 个分片，${least} 却只有 ${leastShards} 个。`,
    FewestMoves: ({ config, moved, least }) =>
      zh`配置 ${config} 迁移了${shardsText(moved)}，其实迁移 ${least} 个就够了。`,
    ExactlyOnce: (params) =>
      'reply' in params
        ? zh`操作 ${params.op} ${WRONG_REPLIES[params.reply]}。`
        : zh`${params.group} 再次执行了 ${params.client} 的操作 ${params.seq}。`,
    MapForward: ({ client, config, was }) => zh`${client} 从配置 ${was} 退回了配置 ${config}。`,
    Atomic: ({ group, tid, outcome, why }) =>
      zh`${group} ${DECISIONS[outcome]}了 ${shortTid(tid)} 中自己负责的部分，但${WHY[why]}。`,
    ToldIsDecided: ({ node, tid, told, decided }) =>
      zh`${node} 发出了${DECISIONS[told]} ${shortTid(tid)} 的决定，但它所在副本组的日志中${decided === null ? '还没有决定' : `记录的决定是${DECISIONS[decided]}`}。`,
    VoteIsLogged: ({ group, node, tid }) =>
      zh`${node} 对 ${shortTid(tid)} 投了赞成票，但 ${group} 的日志中没有准备记录。`,
    PreparedLocked: ({ group, tid, key }) => zh`${shortTid(tid)} 在 ${group} 中已准备，却没有持有 ${key} 的锁。`,
    MovesEnd: ({ group, shard, since }) => zh`在 ${group} 中，分片 ${shard} 的迁移从 ${since} ms 起一直没有结束。`,
    LocksEnd: ({ group, tid, since }) => zh`在 ${group} 中，${shortTid(tid)} 从 ${since} ms 起一直处于已准备状态。`,
    Moved: ({ group, shard, from }) => zh`${group} 从 ${from} 收到了分片 ${shard}。`,
    Committed: ({ group, tid, participants }) =>
      zh`${group} ${participants.length === 0 ? '独自' : zh`与 ${list(participants)} 一起`}提交了 ${shortTid(tid)}。`,
    Answered: ({ op }) => zh`操作 ${op} 成功。`,
  }),
};
