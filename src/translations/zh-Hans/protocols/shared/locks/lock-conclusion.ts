import { roughDuration as duration } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { withCause } from '#model/wording.ts';
import type { lockConclusionStrings } from '#protocols/shared/locks/strings/en-conclusion.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseDisturbances } from './zh-properties.ts';

const SILENCES = { crashed: '在它崩溃后', paused: '在它暂停期间', cut: '在它断开期间', outage: '在锁服务不可用期间' };
const WRONG_ENDS = {
  expired: '，尽管它已按时续约。',
  removed: '，因为另一个请求删除了它的锁。',
  lost: '，因为锁服务忘记了它持有这把锁。',
};
const CHECKS = { token: 'fencing', owner: '所有者检查', version: '版本检查', transaction: '持锁检查' };
const STATUSES = { up: '', down: '已宕机，但仍', paused: '已暂停，但仍' };
const ACCESSES = { read: '读取', write: '写入' };

const because = (causes: readonly string[]): string =>
  causes.length === 0 ? '' : zh`，因为${causes.reduce((all, next) => zh`${all}，而且${next}`)}`;

export const table = translate<typeof lockConclusionStrings>('lock-conclusion', {
  noLock: '还没有客户端请求过锁。',
  recovered: '锁服务又可以授予锁了。',
  free: (lock) => zh`现在没有客户端持有 ${lock}。`,
  holds: ({ client, lock, mode, token }, status) =>
    zh`${client} ${STATUSES[status]}持有 ${lock}${mode === 'shared' ? '的共享锁' : ''}${token === null ? '' : `，fencing token 为 ${token}`}。`,
  grantOrder: (lock, clients, tokens, isPartial) =>
    zh`锁 ${lock} ${isPartial ? '最近' : ''}依次授予 ${clients.join('、')}，${tokens.length === 0 ? '没有 fencing token' : `fencing token 分别为 ${tokens.join('、')}`}。`,
  unused: ({ client, lock }) => zh`${client} 没有在使用 ${lock}，但它的授权还没有结束。`,
  revived: ({ client, lock }) => zh`锁服务又把 ${client} 记为 ${lock} 的持有者。`,
  holdTogether: (clients, lock, areReaders) =>
    zh`${nodeList(clients)} 同时持有 ${lock}${areReaders ? '的共享锁' : ''}。`,
  mistaken: (client, lock, holder) =>
    zh`${client} 仍自认为持有 ${lock}，但${holder === null ? '它已经失去了锁' : zh`锁属于 ${holder}`}。`,
  grantedTwice: ({ client, lock, other }, cause) =>
    zh`${cause === null ? '' : zh`在${chineseDisturbances[cause.kind](cause.node)}后，`}${other} 还持有 ${lock}，锁却又授予了 ${client}。`,
  overlapped: (first, second, lock) => zh`${first} 和 ${second} 曾同时自认为持有 ${lock}。`,
  delayCut: (client, lock, after, delay) =>
    zh`${duration(delay)} 的 lock-delay 才过了 ${duration(after)}，新 Leader 就把 ${lock} 给了 ${client}。`,
  endedEarly: (client, lock, { kind, node }) =>
    zh`在${chineseDisturbances[kind](node)}后，${client} 提前失去了 ${lock}。`,
  disconnected: (client, lock) => zh`${client} 持有的 ${lock} 随连接断开而释放了。`,
  failedCheck: (client, lock, silence) =>
    zh`${client} 的节点健康检查${silence === null ? '' : SILENCES[silence]}失败了，因此失去了 ${lock}。`,
  lostLock: {
    expired: (client, lock, silence) =>
      zh`${client} 对 ${lock} 的租约${silence === null ? '' : SILENCES[silence]}过期了。`,
    operator: (client, lock) => zh`${client} 持有的 ${lock} 被强制收回了。`,
    removed: (client, lock) => zh`另一个请求删除了 ${client} 持有的锁 ${lock}。`,
    lost: (client, lock) => zh`锁服务忘记了 ${client} 持有 ${lock}。`,
  },
  lostWrongly: (client, lock, why) => withCause(zh`${client} 失去了 ${lock}`, WRONG_ENDS[why]),
  harms: {
    BeliefInside: ({ client, lock }) => zh`${client} 在并不持有锁 ${lock} 时仍依赖它。`,
    LeaseInside: ({ client, lock }) => withCause(zh`${client} 可能失去 ${lock} 而不自知`, '，因为它高估了租约的时长。'),
    TokensRise: ({ client }) =>
      withCause('fencing 可能放行原持有者的写入', zh`，因为 ${client} 没有拿到更大的 token。`),
    OneEntry: ({ client, lock }) =>
      withCause(zh`${client} 可能会等待它自己`, zh`，因为它在 ${lock} 的队列中排了两次。`),
    Watched: ({ client }) => withCause(zh`${client} 可能永远等下去`, '，因为锁空出来时它收不到通知。'),
    OneWake: ({ lock }) => zh`等待 ${lock} 的客户端被白白唤醒了。`,
    HandedOn: ({ client }) => withCause(zh`${client} 迟迟拿不到锁`, '，尽管没有运行中的客户端在使用它。'),
    DelayHeld: ({ client, lock }) => zh`原持有者可能还在使用 ${lock}，${client} 就拿到了它。`,
    NoOlderView: ({ client, server }) =>
      withCause(zh`${client} 可能看到锁的状态倒退`, zh`，因为 ${server} 用较旧的数据为它服务。`),
    LeaderKnows: ({ client }) => zh`${client} 依赖了一个尚未开始工作的 Leader。`,
    OwnSession: ({ client, owner }) => zh`${client} 接管了 ${owner} 的会话，连同该会话持有的锁。`,
    EventBeforeData: ({ client }) => withCause(zh`${client} 可能依据过时的信息行动`, '，因为给它的通知来得太晚。'),
    StopsWhenLost: ({ client, lock }) =>
      withCause(zh`${client} 危及了资源`, zh`，因为它在不能再依赖 ${lock} 时仍然写入。`),
    RevisionRises: ({ node }) => withCause('各节点对锁的看法可能不一致', zh`，因为 ${node} 的数据与日志不符。`),
    HolderTold: ({ client, lock }) => withCause(zh`${client} 仍在依赖 ${lock}`, '，因为它没有收到失去锁的通知。'),
    HolderExists: ({ lock }) => withCause(zh`锁 ${lock} 可能永远被占用`, '，因为持有者的会话结束后它仍然存在。'),
    SameKeys: ({ node, other, lock }) => zh`${node} 和 ${other} 对锁 ${lock} 的状态看法不一致。`,
    PromptInvalidation: ({ client, file }) =>
      withCause(zh`对 ${file} 的写入被耽搁了`, zh`，因为 ${client} 的缓存没有及时失效。`),
    NoKeyLeft: ({ client, lock }) =>
      withCause(zh`${client} 对 ${lock} 的请求被拒绝`, '，因为一次已放弃的尝试留下了它的键。'),
    CacheTrue: ({ client, file }) => zh`${client} 缓存的 ${file} 是旧值。`,
  },

  waited: (client, lock, time, causes) => zh`${client} 等了 ${duration(time)} 才拿到 ${lock}${because(causes)}。`,
  gaveUp: (client, lock, time, causes) =>
    zh`${client} 等了 ${duration(time)} 后放弃了 ${lock}${causes.map((cause) => `，${cause}`).join('')}。`,
  stillWaits: (client, lock, time, causes) =>
    zh`${client} ${time < 1_000 ? '' : `已等了 ${duration(time)}，`}仍在等待 ${lock}${because(causes)}。`,
  ownsUntold: (client, lock, causes) => zh`${lock} 已归 ${client} 所有，但它没有收到通知${because(causes)}。`,
  causes: {
    paused: (isNow, client) => `${client} ${isNow ? '' : '当时'}处于暂停状态`,
    cut: (isNow, client) => `${client} ${isNow ? '' : '当时'}与锁服务断开`,
    outage: (isNow) => `锁服务${isNow ? '' : '当时'}不可用`,
    noMajority: (isNow) => `锁服务的节点${isNow ? '' : '当时'}凑不成多数派`,
    hung: (server) => zh`它连接的 ${server} 没有响应`,
    election: '节点要先选出 Leader',
    holder: (client, status, isNow) => zh`${client} ${isNow ? '' : '当时'}${STATUSES[status]}持有这把锁`,
    expiry: (client, silence) =>
      zh`要等${silence === 'crashed' ? '已崩溃的持有者' : silence === 'paused' ? '已暂停的持有者' : ''} ${client} 的租约过期`,
    nodeCheck: (client, silence) =>
      zh`要等${silence === 'crashed' ? '已崩溃的持有者' : silence === 'paused' ? '已暂停的持有者' : ''} ${client} 的节点健康检查失败`,
    revived: (client) => zh`锁服务忘记了 ${client} 的授权已经结束`,
    lockDelay: '之后还有 lock-delay',
  },

  stored: (writers) =>
    zh`${nodeList(writers)} 更新了资源${writers.length > new Set(writers).size ? `，共 ${writers.length} 次` : ''}，没有更新丢失。`,
  lostUpdate: (victim, eraser, isLate, total) =>
    zh`${victim} 的更新丢失了：${eraser === null ? '它已不在资源的磁盘上' : zh`${eraser} ${isLate ? '在失去锁之后' : '用旧副本'}覆盖了它`}。${total > 1 ? `共有 ${total} 次更新丢失。` : ''}`,
  fenced: (check, { client, kind }) =>
    zh`${CHECKS[check]}起了作用：${client} 迟到的${ACCESSES[kind]}被拒绝，没有更新丢失。`,
  refused: ({ client, kind }) => zh`${client} 并没有失去锁，资源却拒绝了它的${ACCESSES[kind]}。`,
  abandoned: {
    crashed: (client) => zh`${client} 的更新还没写入，它就崩溃了。`,
    lost: (client) => zh`${client} 不能再依赖它的锁，于是放弃了更新。`,
    timeout: (client) => zh`${client} 的更新还没写入就超时了。`,
  },
  read: (client, file, value) =>
    zh`${client} 最后一次${value === '' ? zh`读取 ${file} 时没有读到内容` : `读到 ${file} = ${value}`}。`,
  fileDeleted: (file) => zh`已经没有客户端打开临时文件 ${file}，所以它被删除了。`,

  questions: {
    resume: '它还会破坏资源吗？',
    repair: '锁会怎么样？',
    pause: '它会一直持有锁吗？',
    crash: '锁会一直被占着吗？',
    promote: '之后谁持有锁？',
  },
  harmed: '会。资源没有拦住那次写入。',
});
