import { translate } from '#model/translation.ts';
import type { ReplicationNotes } from '#protocols/redis-lock/node/notes.ts';
import type { redisLockStrings } from '#protocols/redis-lock/strings/en.ts';
import { asTyped, noteTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { redisChinese } from '#translations/zh-Hans/protocols/shared/redis/zh-redis.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseView } from './zh-view.ts';

const hasKeys = (locks: readonly string[]): string => (locks.length === 0 ? '没有任何键' : zh`有键 ${list(locks)}`);

const notes = noteTexts<ReplicationNotes>({
  'change-copied': ({ lock, holder, offset }, node) => zh`${node} 应用主节点的第 ${offset} 次修改
    ${holder === null ? zh`它删除了键 ${lock}。` : zh`它为 ${holder} 保存了键 ${lock}。`}`,
  'asks-for-sync': ({ master }, node) => zh`${node} 向 ${master} 请求全量同步
    要么是它漏掉了某次修改，要么是 ${master} 重启过或刚提升为主节点。`,
  'keys-copied': ({ master, locks }, node) => zh`${node} 用 ${master} 的键替换自己的键
    现在该节点上${hasKeys(locks)}。`,
  'restarts-empty': ({ isMaster }, node) => zh`${node} 重启后没有任何键
    它没有开启 AOF。${isMaster ? '它仍是主节点，所以从节点会把这份空数据集复制过去。' : '它向主节点请求全量同步。'}`,
  'waits-for-replicas': ({ client, lock, needed }, node) => zh`${node} 暂不回复 ${client}
    客户端发送了 WAIT，所以要先有 ${needed} 个从节点确认收到键 ${lock}。`,
  'replicas-confirm': ({ client, lock, replicas }, node) => zh`${node} 回复 ${client}
    键 ${lock} 已复制到 ${list(replicas)}，满足了 WAIT 的要求。`,
  'read-only': ({ master }, node) => zh`${node} 拒绝写入
    它是 ${master} 的只读从节点。`,
  promoted: ({ locks }, node) => zh`${node} 成为主节点
    该节点上${hasKeys(locks)}。它不会检查原主节点上是否还有别的键。`,
  'already-master': (_, node) => zh`无法提升 ${node}
    它已经是主节点了。`,
  'follows-master': ({ master, wasMaster }, node) => zh`${node} 成为 ${master} 的从节点
    它得知 ${master} 已提升为主节点${wasMaster ? '，于是不再接受写入' : ''}。`,
});

export const table = translate<typeof redisLockStrings>('redisLock', {
  name: 'Redis 锁',
  system: 'Redis',
  promise:
    '锁就是单个 Redis 主节点上一个带 TTL 的键，一次往返即可获取。复制是异步的，所以故障切换后，第二个客户端也可能拿到这把锁。',
  survives: [
    '持有者崩溃：它的键会在 TTL 到期后自动删除',
    '主节点崩溃，但前提是开启了 AOF（默认关闭）',
    '故障切换，前提是从节点已收到所有修改',
  ],
  fails: [
    '持有者暂停的时间超过 TTL：只有资源能拒绝它的写入，而且没有 fencing token 可用',
    '主节点在默认配置下崩溃：所有键都会丢失，可能有两个客户端同时持有锁',
    '主节点断电，除非每次修改都刷盘',
    '故障切换到落后的从节点，即使客户端用 WAIT 等待了部分从节点也不行',
    '主节点的墙上时钟跳变：键会提前或推迟过期',
    '公平性：等待的客户端各自轮询，谁都可能抢到锁',
  ],
  differences: [
    'Redis 8.8.0 正常关闭时会保存快照，所以普通的重启不会丢失锁。这里节点只会崩溃。',
    'Redis 8.8.0 的主节点重启后，要等 5 s 才清空从节点，所以在此之前提升从节点就能保住锁。这里主节点不等待。',
    'SET 超时后，redis-py 4.3.4 不会解锁，所以那个键可能把锁占住一个 TTL。这里客户端会解锁。',
  ],
  rules: titledTexts({
    'set-if-absent': `键不存在时才设置
      带 NX 的 SET 会原子地检查并设置键。关闭此规则后，SET 会覆盖其他客户端的键。`,
    'expiry-with-set': `同时设置值和过期时间
      带 PX 的 SET 会原子地设置键和 TTL。关闭此规则后，TTL 要靠第二条命令来设置，而这条命令可能永远不会送达。`,
    'random-value': `每次尝试使用唯一的值
      任意两次尝试的值都不相同，所以从值就能认出键的所有者。真实的客户端使用随机字符串，实验室使用这次尝试的 ID。`,
    'compare-and-delete': `只删除自己的键
      用脚本删除键，只有键里存的仍是该客户端的值时才删除。关闭此规则后，客户端直接发送 DEL。`,
    'work-within-validity': `有效期一过就停止
      客户端如果没能续期，就赶在键可能过期之前停止使用锁。`,
  }),
  properties: {},
  notes: { ...redisChinese.notes, ...notes },
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      'failover-keeps-lock': `故障切换后锁仍在
        从节点提升时已经有这个键。c2 被拒绝，c1 在新的主节点上为锁续期。`,
      'failover-hole': `故障切换导致锁丢失
        主节点回复了 c1，但从节点还没收到键，主节点就崩溃了。从节点提升后，又把锁给了 c2。`,
      'wait-is-not-enough': `WAIT 保证不了故障切换的安全
        c1 等到了两个从节点之一的确认，但提升为主节点的却是另一个，它又把锁给了 c2。`,
      'restart-without-persistence': `主节点未开启持久化就重启
        Redis 默认不开启 AOF。主节点崩溃重启后数据为空，连带清空了从节点，又把锁给了 c2。`,
      'power-failure': `主节点断电
        这里开启了 AOF，每秒刷盘一次。c1 的键还没来得及刷盘，所以 c2 也拿到了锁。`,
      'clock-jump': `主节点的时钟跳变
        Redis 拿键的过期时间和自己的墙上时钟比较。跳变之后，c1 还在工作，它的键却已经过期了。`,
      'plain-set': `不带条件的 SET
        c2 覆盖了 c1 的键，双方都持有锁。`,
      'expiry-set-later': `先 SETNX，再 EXPIRE
        c1 在两条命令之间崩溃。它的键永不过期，c2 只能一直等下去。`,
      'plain-del': `直接用 DEL 解锁
        c1 在自己的键过期后才恢复运行，删掉了 c2 的键。c2 还在使用锁，c3 却也拿到了。`,
      'same-value': `所有客户端使用相同的值
        解锁脚本虽然会比较值，但两个客户端用的值相同，结果 c1 删掉了 c2 的键。`,
      'beyond-validity': `持有者无视有效期
        c1 遇到网络分区，无法为锁续期。键过期之后，它仍继续使用锁。`,
    }),
  },
  settings: {
    ...redisChinese.settings,
    ...titledTexts({
      waitReplicas: `WAIT 等待的从节点数
        要有多少个从节点确认收到键，客户端才认为设置或续期成功。默认为 0，即客户端不发送 WAIT。Redisson 会发送这条命令。`,
      retryExtensions: `立即重试续期
        开启：续期请求没有到达主节点时，持有者立即尝试下一个节点。关闭（与较早保存的运行一致）：它要等到下一次续期才重试，所以主节点短暂重启就可能让它失去锁。`,
      wallClock: `按墙上时钟过期
        开启（与 Redis 一致）：主节点的墙上时钟走到过期时间，键就过期。关闭：键按单调定时器过期，不受时钟跳变影响，但每次故障转移后都会重新计时。Redis 不支持这种方式。`,
    }),
  },
  values: asTyped('none', 'everysec', 'always'),
  timers: { ...redisChinese.timers, ping: '向从节点发 ping' },
  view: chineseView,
});
