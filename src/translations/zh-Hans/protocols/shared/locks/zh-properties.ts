/** Texts for the properties of locks and the rules of the resource. */
import type { NodeId } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { englishFailures } from '#protocols/shared/locks/strings/en-properties.ts';
import type { DisturbanceKind } from '#protocols/shared/locks/verify/disturbances.ts';
import type { LockPropertyParams } from '#protocols/shared/locks/verify/properties.ts';
import { propertyTexts, titledTexts } from '#translations/texts.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

/** Each of these phrases goes between 在 and 后. */
export const chineseDisturbances: Record<DisturbanceKind, (node: NodeId | null) => string> = {
  'client-pause': (node) => zh`${node ?? '客户端'}暂停`,
  'server-pause': (node) => zh`${node ?? '锁服务节点'}暂停`,
  'server-crash': (node) => zh`${node ?? '锁服务节点'}崩溃`,
  'lost-write': (node) => zh`${node ?? '锁服务节点'}断电`,
  'clock-rate': (node) => (node === null ? '时钟漂移' : zh`${node} 发生时钟漂移`),
  'clock-jump': (node) => (node === null ? '时钟跳变' : zh`${node} 发生时钟跳变`),
  'client-clock-back': (node) => zh`${node ?? '客户端'}时钟回拨`,
  delay: () => '消息长时间延迟',
  'server-cut': () => '锁服务节点之间丢包',
  'client-cut': () => '客户端链路丢包',
  promotion: () => '故障切换',
  operator: () => '运维人员干预',
};

export const chineseConditions = {
  'no-lease': () => '在没有租约时',
  'too-few-replicas': () => '在 WAIT 要求的从节点个数超过实际个数时',
  'slow-disks': () => '在一次刷盘超过 100 ms 时',
  'leader-change': () => '在 Leader 更换时',
  ...Object.fromEntries(
    Object.entries(chineseDisturbances).map(([kind, text]) => [kind, (node: NodeId | null) => zh`在${text(node)}后`]),
  ),
};

export const chineseFailures = {
  NoLostUpdate: { what: ({ client }) => zh`${client} 覆盖了另一次更新。`, guarantee: '更新不丢失' },
  NoStaleWrite: { what: ({ client }) => zh`资源接受了旧持有者 ${client} 的写入。`, guarantee: '能拦住旧持有者的写入' },
  ResourceExclusive: {
    what: ({ client, other }) => zh`${client} 更新到一半时，${other} 使用了资源。`,
    guarantee: '独占访问',
  },
  OneHolder: {
    what: ({ client, lock, other }) => zh`${other} 和 ${client} 同时持有了 ${lock}。`,
    guarantee: '只有一个持有者',
  },
  BeliefInside: {
    what: ({ client, lock }) => zh`${client} 失去 ${lock} 时仍自认为持有它。`,
    guarantee: '持有者能及时察觉',
  },
  LeaseInside: { what: ({ client }) => zh`租约比 ${client} 预计的更早到期。`, guarantee: '双方的过期时间一致' },
  TokensRise: {
    what: ({ client, other }) => zh`${client} 的 fencing token 不比 ${other} 的大。`,
    guarantee: 'token 递增',
  },
  EndsRightly: { what: ({ client, lock }) => zh`${client} 提前失去了 ${lock}。`, guarantee: '租约持续到期满' },
  OneWake: { what: '一次释放唤醒了多个客户端。', guarantee: '只唤醒一个客户端' },
  DelayHeld: {
    what: ({ client, lock }) => zh`lock-delay 还没结束，${client} 就拿到了 ${lock}。`,
    guarantee: 'lock-delay 生效',
  },
  MajorityAlive: { what: ({ client }) => zh`还保留着 ${client} 的键的主节点太少。`, guarantee: '多数派保留这个键' },
  HandedOn: { what: ({ client }) => zh`锁无人使用，${client} 却等了太久。`, guarantee: '及时交接' },
} satisfies Translated<typeof englishFailures>;

const staleBelief = ({ client, lock, ended }: LockPropertyParams['BeliefInside']): string =>
  zh`${client} 自认为持有 ${lock}，但${ended === null ? '锁服务并没有把锁授予它' : `它的授权已在 ${ended} ms 时结束`}。`;

const twoHolders = ({ client, lock, other }: LockPropertyParams['OneHolder']): string =>
  zh`${other} 的授权仍然有效，${lock} 却又授予了 ${client}。`;

const unpromised = ({ because, node }: Pick<LockPropertyParams['StaleBelief'], 'because' | 'node'>): string =>
  zh`在${chineseDisturbances[because](node)}后，锁服务无法杜绝这种情况。`;

export const chineseProperties = propertyTexts<LockPropertyParams>(
  {
    NoLostUpdate: `更新不丢失
      资源接受的写入绝不会抹掉它先前接受的更新。`,
    NoStaleWrite: `没有过期写入
      资源一旦处理过较新持有者的请求，就不再接受较早持有者的写入。这需要 fencing token，或者把数据保存在锁服务里。`,
    ResourceExclusive: `同一时间只有一个客户端访问资源
      在一个持有者的读取和写入之间，资源不为其他持有者服务。被拒绝的请求不算在内。只有在没有故障的运行中才保证这一点。`,
    OneHolder: `锁服务只认一个持有者
      同一时间，锁服务只把锁授予一个排他持有者，或者只授予共享持有者。这并不意味着临界区里只有一个客户端，因为旧持有者可能仍自认为持有锁。`,
    BeliefInside: `客户端不会误以为仍持有锁
      只要客户端自认为持有锁，锁服务给它的授权就仍然有效。客户端暂停后或存在时钟漂移时，不保证这一点。`,
    LeaseInside: `客户端一侧的租约先到期
      客户端自己为锁设定的截止时间，绝不会晚于锁服务设定的过期时间。客户端暂停后或存在时钟漂移时，不保证这一点。`,
    StopsWhenLost: `得知锁丢失后不再写入
      客户端库一旦报告锁已丢失或存疑，客户端就不再凭这把锁发起写入。`,
    TokensRise: `fencing token 递增
      对同一把锁，每个持有者的 token 都比之前所有持有者的大，但读者之间可以共用同一个 token。`,
    EndsRightly: `锁不会提前丢失
      授权只在三种情况下结束：持有者释放、运维人员终止或租约过期。`,
    OneEntry: `每个请求只排一次队
      一个加锁请求无论发送多少次，在队列中都只占一项。`,
    Watched: `唤醒不丢失
      只要客户端还在等锁，就总有监听、在途消息或定时器会触发它再次检查锁。`,
    OneWake: `只唤醒一个写者
      每次释放锁，最多只通知一个等待排他锁的客户端。`,
    InLine: `按顺序授予锁
      客户端按加入队列的先后顺序拿到锁。`,
    HandedOn: `无人使用的锁会交接出去
      如果没有运行中的客户端在使用某把锁，且节点和网络都正常，那么租约过期后，很快就会有等待中的客户端拿到它。`,
    Granted: `锁已授予
      锁服务把锁授予某个客户端。`,
    HandedOver: `锁易主
      一个客户端的授权结束，另一个客户端拿到锁。`,
    Refused: `迟到的写入被拒绝
      较新的持有者已经访问过资源，所以资源拒绝了某次写入。`,
    StaleBelief: `客户端误以为仍持有锁
      客户端一旦暂停，任何锁服务都无法防止这种情况，所以只报告，不算违反。`,
    TwoHolders: `锁服务把一把锁授予两个客户端
      发生某些故障后，此服务不保证只有一个持有者，所以这种情况只报告，不算违反。`,
  },
  {
    NoLostUpdate: ({ client, lock, overwritten }) =>
      zh`${client} 的写入覆盖了列表 ${lock}，${list(overwritten)} 的更新丢失了。`,
    NoStaleWrite: ({ client, lock, token, other, later }) =>
      zh`资源已经处理过较新持有者 ${other} 的请求（token ${later}），却又接受了 ${client} 对 ${lock} 的写入（token ${token}）。`,
    ResourceExclusive: ({ client, lock, other, lasted }) =>
      zh`${client} 在首次读取的 ${lasted} ms 后再次访问 ${lock}，但这期间 ${other} 也访问过它。`,
    OneHolder: twoHolders,
    BeliefInside: staleBelief,
    LeaseInside: ({ client, lock, believed, promised }) =>
      zh`${client} 认为 ${lock} 可以用到 ${believed} ms，但${promised === null ? '在锁服务一侧，它的租约已经过期' : `锁服务的授权只到 ${promised} ms`}。`,
    StopsWhenLost: ({ client, lock, doubt }) =>
      zh`客户端库已报告 ${lock} ${doubt ? '可能丢失' : '丢失'}，${client} 却仍然写入。`,
    TokensRise: ({ client, lock, token, other, earlier }) =>
      zh`${client} 拿到 ${lock} 时的 token 是 ${token}，而较早的持有者 ${other} 的 token 是 ${earlier}。`,
    EndsRightly: ({ client, lock, why, by }) =>
      why === 'removed'
        ? zh`${by === null ? '另一个请求' : by === client ? zh`${by} 先前的一个请求` : by} 导致 ${client} 失去了锁 ${lock}。`
        : why === 'lost'
          ? zh`锁服务丢失了 ${client} 持有 ${lock} 的记录。`
          : zh`${client} 已按时为 ${lock} 续期，锁服务却让这次授权过期了。`,
    OneEntry: ({ client, lock }) => zh`${client} 的同一个请求在 ${lock} 的队列中占了两项。`,
    Watched: ({ client, since }) => zh`${client} 正在等锁，但从 ${since} ms 起，就没有任何监听、消息或定时器能唤醒它。`,
    OneWake: ({ lock, clients }) => zh`${lock} 的一次释放唤醒了 ${list(clients)}，但其中只有一个能拿到锁。`,
    InLine: ({ client, lock, other }) => zh`队列中 ${other} 排在前面，${client} 却先拿到了 ${lock}。`,
    HandedOn: ({ client, waited }) => zh`没有运行中的客户端在使用这把锁，${client} 却已经等了 ${waited} ms。`,
    Granted: ({ client, lock }) => zh`${client} 拿到了 ${lock}。`,
    HandedOver: ({ client, lock, other }) => zh`锁 ${lock} 从 ${other} 转到了 ${client} 手中。`,
    Refused: ({ client, lock }) => zh`资源拒绝了 ${client} 对 ${lock} 的写入。`,
    StaleBelief: (params) => staleBelief(params) + unpromised(params),
    TwoHolders: (params) => twoHolders(params) + unpromised(params),
  },
);

export const chineseRules = titledTexts({
  'stop-when-lost': `锁丢失后停止工作
    客户端库报告锁已丢失或存疑时，应用程序就停下来。客户端库不会打断正在运行的代码，所以应用程序必须自己检查，例如在 etcd 中监听 Session.Done()。关闭此规则后，应用程序会当锁还在自己手里，继续工作。`,
  'fence-writes': `拒绝带旧 token 的写入
    如果写入的 fencing token 小于资源见过的最大值，资源就拒绝写入。防护方式为“token”时适用。`,
  'fence-reads': `读取也更新最大 token
    读取时也把 token 传给资源。否则，旧持有者可能在新持有者读取之后、写入之前抢先写入。防护方式为“token”时适用。`,
  'persist-highest': `把最大 token 保存到磁盘
    资源先把最大 token 刷盘再回复，所以崩溃后仍能拒绝旧 token。防护方式为“token”时适用。`,
  'owner-check': `只有最近的读者可以写入
    资源把最近一个读者的授权记为所有者，凭其他授权发起的写入一律拒绝。防护方式为“owner”时适用。`,
  'version-check': `版本与读取时一致才写入
    如果列表在客户端读取之后发生过变化，资源就拒绝写入。防护方式为“version”时适用。`,
});
