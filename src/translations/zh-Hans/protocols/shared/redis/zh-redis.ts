/** The notes, settings and timers of both Redis-based locks. */
import type { NodeId } from '#model/protocol.ts';
import { showLockValue } from '#protocols/shared/redis/strings/lock-value.ts';
import type { Failure, KeyNotes, LibraryNotes } from '#protocols/shared/redis/node/notes.ts';
import { noteTexts, titledTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

type Count = { readonly agreed: number; readonly of: number };

const agreement = ({ agreed, of }: Count): string =>
  of === 1 ? '主节点接受了请求。' : `${of} 个主节点中有 ${agreed} 个接受了请求。`;

const reckoning = ({ elapsed, drift, validity }: Omit<LibraryNotes['lock-extended'], 'lock'>): string =>
  elapsed === null
    ? `客户端不再检查时钟，直接认为锁从现在起还能用 ${validity} ms。`
    : `客户端从 TTL 中减去已用掉的 ${elapsed} ms 和为时钟漂移预留的 ${drift} ms，还剩 ${validity} ms。`;

const ownerOf = (holder: NodeId, client: NodeId): string => (holder === client ? zh`${holder} 的另一次尝试` : holder);

const FAILURES: Record<Failure, (count: Count) => string> = {
  refused: ({ of }) => (of === 1 ? '主节点拒绝了请求。' : '拒绝请求的主节点太多，剩下的即使都接受也不够了。'),
  timeout: ({ agreed, of }) =>
    of === 1 ? '没有及时收到响应。' : `请求超时，此时 ${of} 个主节点中只有 ${agreed} 个接受了请求。`,
  late: (count) => `${agreement(count)}但按客户端的时钟，有效期已经耗尽。`,
  replica: () => '它联系的是从节点。',
};

const notes = noteTexts<KeyNotes & LibraryNotes>({
  'key-set': ({ client, lock, value, ttl, replaced }, node) => zh`${node} 为 ${client} 设置键 ${lock}
    ${replaced === null ? '这个键原先不存在。' : zh`命令不带条件，所以覆盖了 ${replaced} 的键。`}键的值为 ${showLockValue(value)}，${ttl === null ? '还没有过期时间' : `${ttl} ms 后过期`}。`,
  'key-exists': ({ client, lock, holder }, node) => zh`${node} 没有为 ${client} 设置 ${lock}
    这个键已经存在，是 ${holder} ${holder === client ? '在先前的一次尝试中' : ''}设置的。`,
  'key-extended': ({ client, lock, holder, ttl }, node) => zh`${node} 为键 ${lock} 续期
    键的值与 ${client} 发来的一致${holder === client ? '' : zh`，不过这个键其实是 ${holder} 设置的`}。续期后，它将在 ${ttl} ms 后过期。`,
  'key-deleted': ({ client, lock, holder, own, compared }, node) => zh`${node} 删除键 ${lock}
    ${own ? zh`这个键是 ${client} 设置的，现在由它释放。` : zh`这个键属于 ${ownerOf(holder, client)}。${compared ? zh`所有尝试用的值都相同，所以它看起来像是 ${client} 的键。` : zh`${client} 的命令不比较键的值。`}`}`,
  'key-left-alone': (
    { client, lock, holder, extend },
    node,
  ) => zh`${node} 没有为 ${client} ${extend ? '续期' : '删除'} ${lock}
    ${holder === null ? '这个键不存在。' : zh`键的值不一致，现在的值属于 ${ownerOf(holder, client)}。`}`,
  'key-expired': ({ lock, holder, wallClock }, node) => zh`键 ${lock} 在 ${node} 上过期
    ${wallClock ? zh`${node} 的墙上时钟已经走到键的过期时间。` : zh`${node} 的定时器已经走完整个 TTL。`}设置这个键的 ${holder} 不会收到通知。`,
  'key-removed': ({ lock, holder }, node) => zh`${node} 删除键 ${lock}
    这是运维人员的操作。设置这个键的 ${holder} 不会收到通知。`,

  'try-begins': ({ lock, value, servers, clock, inTurn }, node) => zh`${node} 尝试设置键 ${lock}
    此时它的时钟读数为 ${clock} ms。它把值 ${showLockValue(value)} ${inTurn ? '依次发给' : '发给'} ${list(servers)}。`,
  'asks-next': ({ lock, last, done, next }, node) => zh`${node} 接着向 ${next} 请求 ${lock}
    ${last} ${done === null ? '没有及时回复' : done ? '接受了请求' : '拒绝了请求'}。客户端试完所有主节点后才做判断。`,
  'try-succeeds': (params, node) => zh`${node} 认定已获取 ${params.lock}
    ${agreement(params)}${reckoning(params)}`,
  'try-fails': (params, node) => zh`${node} 这次没能获取 ${params.lock}
    ${FAILURES[params.why](params)}这次尝试是 ${params.elapsed} ms 前开始的。`,
  'clears-try': ({ lock, unlocks }, node) =>
    unlocks
      ? zh`${node} 在试过的每个节点上解锁 ${lock}
        没有回复的节点也可能已经设置了这个键。`
      : zh`${node} 不清理自己留下的键 ${lock}
        这次尝试设置的键都会一直保留到过期。`,
  'retries-later': ({ lock, min, max }, node) => zh`${node} 稍后再尝试获取 ${lock}
    它${min === max ? `和所有客户端一样，固定等待 ${min} ms` : `随机等待 ${min}–${max} ms`}。键消失时，Redis 不会通知它。`,
  'expiry-follows': ({ lock }, node) => zh`${node} 用第二条命令设置 ${lock} 的过期时间
    如果这条命令没有送达，键就永远不会过期。`,
  'lock-extended': (params, node) => zh`${node} 认定 ${params.lock} 已续期
    ${agreement(params)}${reckoning(params)}`,
  'extension-fails': (params, node) => zh`${node} 没能为 ${params.lock} 续期
    ${FAILURES[params.why](params)}${params.why === 'refused' ? '锁已丢失。' : '原有效期不变。'}`,
  'validity-over': ({ lock, stops }, node) => zh`${node} 的锁 ${lock} 已过有效期
    ${stops ? '从现在起，键随时可能过期。' : '但它仍继续使用这把锁。'}`,
});

const settings = titledTexts({
  ttl: `TTL
    键在设置或续期后能存活多久。Redis 文档中的示例用的是 10 s 和 30 s。`,
  extendEvery: `续期间隔
    持有者在获取锁或续期之后，隔多久再续期。0 表示从不续期。Redis 把这件事交给客户端库决定。`,
  answerTimeout: `响应超时
    客户端等待节点回复的最长时间。TTL 为 10 s 时，Redis 文档建议取 5–50 ms；这里的消息要慢一些。`,
  retryDelay: `重试延迟
    一次尝试失败后，客户端平均等待多久。Redis 把这件事交给客户端库决定。`,
  drift: `时钟漂移余量
    客户端从 TTL 中按这个比例扣除一段时间，再多扣 2 ms，这部分时间不计入锁的有效期。客户端库通常取 1%；这里检查性质时，允许两个时钟各有 1% 的误差。`,
  persistence: `持久化
    none（Redis 的默认配置）：不开启 AOF，而快照间隔太长，来不及保存锁，所以崩溃会丢失所有键。everysec：开启 AOF，每秒刷盘一次，所以只有断电才会丢失键。always：每次修改都先刷盘再回复。`,
});

const timers = {
  expire: '键过期',
  fsync: '下次刷盘',
  answers: '响应超时',
  retry: '下次尝试',
  extend: '锁续期',
  validity: '锁有效期',
};

export const redisChinese = { notes, settings, timers };
