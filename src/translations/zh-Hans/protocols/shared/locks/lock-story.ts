import type { NodeId } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import type { lockStoryStrings } from '#protocols/shared/locks/strings/en-story.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const access = (write: boolean): string => (write ? '写入' : '读取');
const carrying = (token: number | null): string => (token === null ? '' : `（fencing token 为 ${token}）`);

/** `cause` is a whole clause without a full stop, or null if it is not known. */
const therefore = (client: NodeId, cause: string | null, effect: string): string =>
  cause === null ? zh`${client} ${effect}。` : zh`${cause}，所以 ${client} ${effect}。`;

const ENDINGS = { lost: '不能再依赖这把锁', refused: '得知请求被拒绝', timeout: '的操作超时' };

export const table = translate<typeof lockStoryStrings>('lockStory', {
  names: {
    request: '请求加锁',
    granted: '授予锁',
    busy: '锁被占用',
    queued: '排队',
    waiting: '等待',
    woken: '通知',
    acquired: '拿到锁',
    twoHolders: '两个持有者',
    doubt: '存疑',
    confirmed: '已确认',
    lost: '锁丢失',
    read: '读取',
    writeSent: '发出写入',
    write: '写入',
    lostUpdate: '更新丢失',
    refused: '拒绝',
    done: '完成',
    failed: '失败',
    unlock: '解锁',
    released: '已释放',
    expiry: '过期',
    renewal: '续期',
    delay: 'lock-delay',
    operator: '运维操作',
    failover: '故障切换',
  },
  holderRole: (locks) => zh`自认为持有 ${list(locks)} 的客户端`,
  resourceRole: '保存资源的节点',
  leader: 'Leader',
  master: '主节点',

  outlook: {
    grants: '锁服务可以授予锁。',
    majorityGrants: (servers) => zh`${nodeList(servers)} 构成多数派，仍然可以授予锁。`,
    noMajority: (need, size) => zh`锁服务节点凑不齐多数派（${size} 个中的 ${need} 个），新的加锁请求都无法成功。`,
    noServer: (title) => zh`${title}没有在运行，新的加锁请求都无法成功。`,
    mayHang: (servers) =>
      zh`多数派还在，但连着 ${nodeList(servers, 'or')} 的客户端可能一直等下去，从而失去租约或错过通知。`,
    twoMasters: (masters) => zh`${nodeList(masters)} 都在充当主节点。`,
    cutOff: (clients) => zh`${nodeList(clients)} 与锁服务断开，拿不到新的锁。`,
    expires: (client, lock, hasDelay) =>
      zh`${client} 无法续期，租约过期${hasDelay ? '且 lock-delay 结束' : ''}后其他客户端就能拿到 ${lock}。`,
    delayed: (locks) =>
      zh`lock-delay 结束之前，任何客户端都拿不到${locks.length === 1 ? locks[0]! : `其中的 ${locks.length} 把锁`}。`,
    noLease: (client, lock) => zh`${client} 持有的 ${lock} 没有租约，不会过期。`,
    noResource: (server) => zh`没有客户端能访问 ${server} 上的资源，新的更新都无法成功。`,
  },

  asks: (clients, lock, isShared) => zh`${nodeList(clients)} 请求${isShared ? zh`${lock} 的共享锁` : zh`锁 ${lock}`}。`,
  acquires: (client, { lock, mode, token }, startsWork) =>
    zh`${client} 现在自认为持有 ${lock}${mode === 'shared' ? '的共享锁' : ''}${carrying(token)}${startsWork ? '，并开始更新资源' : ''}。`,
  alsoHolds: (rivals, lock) => zh`${nodeList(rivals)} 也仍自认为持有 ${lock}。`,
  whyToken: 'fencing token 是一个随着锁每次易主而递增的数字，资源靠它识别旧持有者。',
  whyNoToken: '响应只能反映发出那一刻的情况，而且这种锁没有 fencing token。',
  doubts: (client, lock, cause) => therefore(client, cause, zh`不再确定自己是否持有 ${lock}`),
  isSure: (client, lock) => zh`${client} 得知会话仍然有效，继续使用 ${lock}。`,
  loses: (client, lock, cause) => therefore(client, cause, zh`不再依赖锁 ${lock}`),
  ignoresLoss: (client, lock, isDoubt) =>
    zh`${client} 的客户端库报告 ${lock} ${isDoubt ? '可能已' : '已经'}丢失，应用程序却还在继续使用。`,
  holdsBack: (client, lock) => zh`${client} 已完成工作，但要等弄清自己是否持有 ${lock} 后再写入。`,
  sendsWrite: (client, token, isSure) =>
    isSure
      ? zh`${client} 仍自认为持有锁，于是发出写入${carrying(token)}。`
      : zh`${client} 检查锁时还没察觉异常，所以照样发出写入${carrying(token)}。`,
  cannotReachResource: (client, resource, write) =>
    zh`${client} 向 ${resource} 上的资源发出${access(write)}请求，但无法送达。`,

  fences: (node, client, token) =>
    zh`${node} 上的资源处理了 ${client} 的读取，并${token === null ? zh`把 ${client} 记为所有者` : `记下 token ${token}`}。`,
  accepts: (node, client, overwritten) =>
    zh`${node} 上的资源接受了 ${client} 的写入${overwritten.length === 0 ? '' : zh`，${nodeList(overwritten)} 写入的内容因此被抹掉`}。`,
  staleToken: (node, client, write, token, highest) =>
    zh`${node} 上的资源已经见过 token ${highest}，所以拒绝了 ${client} 带 token ${token} 的${access(write)}。`,
  otherOwner: (node, client, write) =>
    zh`${node} 上的资源拒绝了 ${client} 的${access(write)}，因为后来又有别的持有者读取过。`,
  otherVersion: (node, client) => zh`${node} 上的资源拒绝了 ${client} 的写入，因为数据在 ${client} 读取之后已经变了。`,
  notTheHolder: (node, client, write, lock) =>
    zh`${node} 拒绝了 ${client} 的${access(write)}，因为锁服务已不再把 ${client} 视为 ${lock} 的持有者。`,

  succeeds: (client, unlocks) => zh`${client} 得知写入成功${unlocks === null ? '' : zh`，随即解锁 ${unlocks}`}。`,
  abandons: (client, { why, written }, cause) => {
    const effect = written === 'no' ? '放弃这次更新' : '只好放弃，但不知道写入是否已生效';
    return cause === null ? zh`${client} ${ENDINGS[why]}，${effect}。` : therefore(client, cause, effect);
  },
  stopsWaiting: (client, { lock, why }, cause) =>
    why === 'timeout'
      ? zh`${client} 等待 ${lock} 的时间太长，于是放弃。`
      : therefore(client, cause, zh`没能拿到 ${lock}，只好放弃`),
  cannotBegin: (client, { lock, why }) =>
    ({
      held: zh`${client} 的请求失败，因为它必须先解锁 ${lock}。`,
      'not-held': zh`${client} 并未持有 ${lock}，无法解锁。`,
      'no-resource': zh`${client} 的请求失败，因为没有节点保存资源。`,
    })[why],
  unlocks: (client, lock) => zh`${client} 解锁 ${lock}。`,
  hasUnlocked: (client) => zh`${client} 已完成解锁。`,

  opens: (client, file) => zh`${client} 已打开 ${file}。`,
  hasSession: (client, timeout) => zh`${client} 建立了新会话，超时时间为 ${timeout} ms。`,
  revokes: (client, holder, lock) => zh`${client} 已请求 ${holder} 放弃 ${lock}。`,
  evicts: (client, holder, lock) => zh`${client} 已强制 ${holder} 失去 ${lock}。`,

  sessionEnded: (client) => zh`锁服务报告 ${client} 的会话已经结束`,
  sessionSilent: (client) => zh`${client} 的会话太久没有得到确认`,
  abandonsSession: (client, cause) => therefore(client, cause, '将建立新会话'),
  takesOver: (node, count, kind, isRenewed) =>
    zh`新 Leader ${node} 接管了 ${count} 个${kind === 'lease' ? '租约' : '会话'}，${isRenewed ? '并重新开始计时' : '但没有重新计时'}。`,
});
