import { translate } from '#model/translation.ts';
import type { RestartNotes } from '#protocols/redlock/node/notes.ts';
import type { redlockStrings } from '#protocols/redlock/strings/en.ts';
import type { PropertyParams } from '#protocols/redlock/verify/properties.ts';
import { asTyped, noteTexts, propertyTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { redisChinese } from '#translations/zh-Hans/protocols/shared/redis/zh-redis.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseView } from './zh-view.ts';

const notes = noteTexts<RestartNotes>({
  'stays-silent': ({ millis }, node) => zh`${node} 静默 ${millis} ms
    它崩溃时可能丢失了一些键。等这段时间过去，那些键即使没丢也都过期了。`,
  'ignores-command': ({ client }, node) => zh`${node} 不回复 ${client}
    它刚刚重启，如果丢失了键，那些键现在还没到过期时间。`,
  'answers-again': ({ after, empty }, node) => zh`${node} 恢复处理客户端请求
    ${after === 'wait' ? '它静默的时间已经超过 TTL。' : after === 'fsync' ? '它每次修改都先刷盘再回复，所以没有丢失任何键。' : empty ? '它没有开启 AOF，所以丢失了所有键，而且没有等这些键过期。' : '断电可能弄丢了客户端还在依赖的键，但它并不等待。'}`,
});

const properties = propertyTexts<PropertyParams>(
  {
    MajorityAlive: `多数派上存有键
      授权有效期间，总有过半数的主节点要么存有对应的键，要么已宕机或处于静默状态。存在时钟漂移时，或运维人员删除键之后，不保证这一点。在默认设置下，崩溃或时钟跳变之后也不保证。`,
    NoKeyLeft: `失败的尝试不留下键
      一次尝试失败后，只要过了解锁请求送达所需的时间，这次尝试设置的键就不会再挡住任何客户端。消息丢失或延迟，以及主节点暂停或崩溃之后，不保证这一点。`,
  },
  {
    MajorityAlive: ({ client, lock, kept, of }) =>
      zh`${client} 持有 ${lock}，但 ${of} 个主节点中只有 ${kept} 个会拒绝其他客户端加锁。`,
    NoKeyLeft: ({ server, client, lock, other, ago }) =>
      zh`${server} 拒绝 ${client} 对 ${lock} 加锁，因为 ${other} 虽然在 ${ago} ms 前就放弃了尝试，键却还留着。`,
  },
);

export const table = translate<typeof redlockStrings>('redlock', {
  name: 'Redlock',
  lockServers: (count) => `${count} 个主节点`,
  promise:
    '在多个相互独立的 Redis 主节点中，只要多数派存有某个客户端的键，该客户端就持有锁。这要求各个时钟的快慢大致相同，而且不提供 fencing token。',
  survives: [
    '少数主节点失效：5 个中的 2 个',
    '持有者崩溃：它的键会在 TTL 到期后自动删除',
    '消息延迟高但响应没有超时，以及客户端在再次检查时钟之前暂停',
    '主节点崩溃后重启，但前提是它每次写入都刷盘，或者在一个 TTL 内不提供服务；两者都不是默认行为',
  ],
  fails: [
    '持有者暂停的时间超过 TTL：只有资源能拒绝它的写入，而且没有 fencing token 可用',
    '主节点在默认配置下崩溃：它的键会丢失，可能有两个客户端同时持有锁',
    '主节点的墙上时钟跳变：可能有两个客户端同时持有锁，而 Redis 不支持按单调时钟过期',
    '主节点的时钟走得太快，或者客户端在获取锁的过程中时钟回拨：可能有两个客户端同时持有锁',
    '多数主节点失效：所有客户端都无法获取锁或续期',
    '公平性：等待的客户端各自轮询，谁都可能抢到锁',
    'TTL 较短时逐个尝试主节点：每个没有响应的主节点都要等到超时，持有者可能来不及续期',
  ],
  differences: [
    'Node 的 redlock 5.0.0-beta.2 库在续期被拒绝后会一直重试到有效期结束，所以两个持有者重叠的时间更长。这里多数派一拒绝，持有者就停下。',
  ],
  rules: titledTexts({
    majority: `在多数派上设置键
      超过半数的主节点接受，一次尝试才算成功。关闭此规则后，比多数派少一个也算成功。`,
    'second-clock-look': `收到响应后再次检查时钟
      客户端从 TTL 中减去请求的耗时，如果没有剩余时间，就放弃这次尝试。`,
    'unlock-everywhere': `尝试失败后在所有节点上解锁
      客户端没能得到多数派同意时，会在所有主节点上解锁，包括没有回复的那些。关闭此规则后，它的键会一直保留到过期。`,
    'random-retry': `随机延迟后重试
      出现选票瓜分后，各客户端错开时间重试。关闭此规则后，它们等待的时间都相同。`,
    'fsync-or-wait': `每个键都刷盘，或重启后等待
      主节点要么不丢失键，要么保持静默，直到丢失的键都过了原定的过期时间。Redis 默认两样都不做，所以只有“崩溃之后”设为“wait”或“fsync”时，此规则才适用。`,
    'monotonic-expiry': `键按单调时钟过期
      键按单调定时器过期，不受墙上时钟跳变的影响。Redis 不支持这种方式，所以只有关闭“按墙上时钟过期”这项设置时，此规则才适用。`,
    'extend-on-majority': `在多数派上续期
      超过半数的主节点接受，续期才算成功。关闭此规则后，一个主节点接受就够了。`,
  }),
  properties,
  notes: { ...redisChinese.notes, ...notes },
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      'two-masters-down': `五个主节点中两个崩溃
        另外 3 个主节点上仍有 c1 的键，之后 c2 加锁靠这 3 个也够了。不需要故障切换。`,
      'masters-in-turn': `逐个尝试主节点
        c1 依次联系各个主节点，其中对 n2 的请求超时了。这用掉了 180 ms 的有效期，而并行请求只需 20 ms。`,
      'two-of-five': `五个主节点只拿到两个就算成功
        c1 只连得上 n1、n2，却认定已获取锁。c2 从其余主节点上也拿到了锁。`,
      'split-vote': `选票瓜分后不清理
        三个客户端分别拿到 2 个、2 个和 1 个主节点。它们的键都留着，所以整整一个 TTL 内谁都拿不到锁。`,
      'equal-retry-delays': `选票反复被瓜分
        三个客户端同时失败，等待相同的时间后重试，又以同样的方式瓜分了主节点。`,
      'default-restart': `主节点在默认配置下重启
        Redis 默认不开启 AOF。n3 崩溃重启后丢失了 c1 的键，结果 c1 和 c2 的多数派里都有它。`,
      'restart-without-fsync': `主节点断电后丢失了键
        n3 的 AOF 每秒刷盘一次，它断电重启后立即恢复服务。结果 c1 和 c2 的多数派里都有它。`,
      'extended-on-a-minority': `只在少数派上续期
        c1 只连得上 n1、n2，却认定锁已续期。它在其余节点上的键过期后，c2 拿到了锁。`,
      'token-or-owner': `论战：需要 fencing token 吗？
        Redlock 没有 token。资源改为记录最后读取的是哪个客户端，据此拒绝了 c1 迟到的写入。`,
      'pause-before-the-look': `论战：响应还在途中时暂停
        c1 在键过期之后才读到 5 个过时的响应。只有再次检查时钟，它才能发现这一点。`,
      'pause-after-the-look': `论战：最后一次检查时钟后暂停
        c1 完全照 Redlock 的要求去做，却在正要写入时暂停了。资源没有防护，于是丢失了一次更新。`,
      'clock-jump': `论战：时钟跳变
        和真实的 Redis 一样，键按墙上时钟过期。n3 的时钟发生跳变，结果 c1 和 c2 的多数派里都有它。`,
      'slow-links': `论战：消息慢，还是时钟快？
        发给 c1 的响应要 300 ms 才能送达。锁的有效期因此缩短，但 c2 要等 c1 用完才拿到锁。`,
    }),
  },
  settings: {
    ...redisChinese.settings,
    ...titledTexts({
      inTurn: `逐个尝试主节点
        开启：客户端依次在各个主节点上设置键或续期，每个主节点单独计算响应超时。关闭：客户端并行联系所有主节点，一旦能得出结果就不再等待。`,
      recovery: `崩溃之后
        none（Redis 的默认行为）：主节点重启后立即处理客户端请求。wait：主节点静默一个 TTL，这需要运维人员来安排。fsync：无论“持久化”如何设置，主节点每次修改都先刷盘再回复。`,
      wallClock: `按墙上时钟过期
        开启（与 Redis 一致）：主节点的墙上时钟走到过期时间，键就过期。关闭：键按单调时钟过期，Redis 不支持这种方式。`,
    }),
  },
  values: asTyped('none', 'everysec', 'always', 'wait', 'fsync'),
  timers: { ...redisChinese.timers, silence: '重启后静默' },
  view: chineseView,
});
