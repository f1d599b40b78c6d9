/** Texts for the lock chart. */
import type { Millis, NodeId } from '#model/protocol.ts';
import type { Translated } from '#model/translation.ts';
import type { Ending, Refusal } from '#protocols/shared/locks/node/claims.ts';
import type { Mode } from '#protocols/shared/locks/node/commands.ts';
import type { PictureStrings } from '#protocols/shared/locks/strings/en-picture.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { writerOf } from '#protocols/shared/locks/strings/list.ts';
import { chineseDisturbances } from './zh-properties.ts';

const time = (millis: Millis): string =>
  Math.abs(millis) < 1_000 ? `${Math.round(millis)} ms` : `${Math.round(millis) / 1_000} s`;
const untilText = (until: Millis | null): string => (until === null ? '' : `（到 ${time(until)} 为止）`);
const during = (from: Millis, to: Millis | null): string =>
  to === null ? `从 ${time(from)} 起` : `从 ${time(from)} 到 ${time(to)}`;
const lockIn = (lock: string, mode: Mode): string => (mode === 'shared' ? `${lock} 的共享锁` : lock);
const withToken = (token: number | null): string => (token === null ? '' : `（token ${token}）`);
const serviceName = (server: NodeId | null): string => server ?? '锁服务';
const naming = (label: string, lock: string | null): string => (lock === null ? label : `${label} ${lock}`);

const ENDINGS: Record<Ending, string> = {
  released: '释放',
  expired: '过期',
  operator: '被运维人员终止',
  removed: '被另一个请求移除',
  lost: '因锁服务丢失记录而失效',
};

const ACCESSES = { read: '读取', write: '写入' };
const STATES = { cut: '与锁服务隔离', paused: '处于暂停状态', down: '处于宕机状态' };

function whyRefused(client: NodeId, token: number | null, refusal: Refusal): string {
  if (refusal.check === 'token') return `它的 token ${token} 比 ${refusal.highest} 旧`;
  if (refusal.check === 'version') return `它读到的是版本 ${refusal.read}，而列表已是版本 ${refusal.version}`;
  return refusal.check === 'owner' ? '它不是记录中的所有者' : zh`${client} 并未持有锁`;
}

export const chinesePicture = {
  title: '锁',
  none: '–',
  time,
  summary: {
    noLock: '还没有客户端请求过锁。',
    free: (lock) => zh`没有客户端持有 ${lock}。`,
    released: (client, lock, servers) => zh`${client} 已释放 ${lock}，但这次释放还没有在 ${list(servers)} 上生效。`,
    woken: (clients) => zh`这次交接唤醒了 ${list(clients)}。`,
    sentence: (beliefs, service) => `${beliefs.join('，')}；${service.join('，')}。`,
    nobodyBelieves: (lock) => zh`没有客户端自认为持有 ${lock}`,
    believes: ({ client, lock, mode, until }) => zh`${client} 自认为持有 ${lockIn(lock, mode)}${untilText(until)}`,
    paused: ({ client, lock, mode }) => zh`${client} 已暂停，仍自认为持有 ${lockIn(lock, mode)}`,
    unsure: ({ client, lock }) => zh`${client} 不确定自己是否持有 ${lock}`,
    readers: (clients, lock) => zh`${list(clients)} 自认为持有 ${lock} 的共享锁`,
    promised: (server, clients, until) => zh`${serviceName(server)} 已把锁授予 ${list(clients)}${untilText(until)}`,
    given: (server, clients, at) =>
      zh`${serviceName(server)} ${at === null ? '已' : `已在 ${time(at)} 时`}把锁授予 ${list(clients)}`,
    ended: (client, end) =>
      end === null ? zh`锁并未授予 ${client}` : zh`${client} 的授权已在 ${time(end.at)} 时${ENDINGS[end.why]}`,
    first: (client, lock) => zh`${client} 排在队首，所以持有 ${lock}。`,
    refused: (keeper, { client, kind, token }, refusal) =>
      zh`${serviceName(keeper)} 拒绝了 ${client} 的${ACCESSES[kind]}：${whyRefused(client, token, refusal)}。`,
    overwrote: ({ client, token }, victims, erased) =>
      zh`${client} 的写入${withToken(token)}覆盖了 ${list(victims)} 的更新${withToken(victims.length === 1 ? erased : null)}。`,
    failed: (at, sentence) => zh`${time(at)} 时：${sentence}`,
    wrongResult: '客户端得到的结果违反了一致性保证。',
    down: (clients) => `已宕机：${list(clients)}。`,
    waiting: (clients) => `等待中：${list(clients)}。`,
    other: (lock, clients) => zh`锁 ${lock} 已授予 ${list(clients)}。`,
  },
  rows: {
    server: '服务器',
    clock: '时钟',
    keepAlives: 'KeepAlive',
    granted: (lock) => naming('持有', lock),
    believed: (lock) => naming('自认为持有', lock),
    read: (lock) => naming('读取', lock),
    write: (lock) => naming('写入', lock),
  },
  labels: {
    granted: ({ lock, mode, token }) =>
      `${lock}${mode === 'shared' ? '，共享' : ''}${token === null ? '' : `，token ${token}`}`,
    token: (token) => `#${token}`,
    doubt: '不确定',
    stale: '无授权',
    waiting: '等待中',
    paused: '已暂停',
    down: '宕机',
    cut: '被隔离',
    rate: (rate) => zh`以 ${rate} 倍速运行`,
    offset: (offset) => zh`${offset > 0 ? '快' : '慢'}了 ${time(Math.abs(offset))}`,
    refused: '被拒绝',
    overwrote: (clients) => zh`覆盖了 ${list(clients)}`,
    conflict: '双方都自认为持有锁',
  },
  texts: {
    granted: ({ client, lock, mode, token, until }, from, end) =>
      zh`${during(from, end?.at ?? null)}，${lockIn(lock, mode)} 授予 ${client}${withToken(token)}` +
      (end !== null ? `；授权已${ENDINGS[end.why]}` : until === null ? '' : `，有效期至 ${time(until)}`),
    believed: ({ client, lock, until }, from, to) =>
      zh`${during(from, to)}，${client} 自认为持有 ${lock}${until === null ? '' : `；它的定时器将在 ${time(until)} 时到期`}`,
    doubt: ({ client, lock }, from, to) => zh`${during(from, to)}，${client} 不确定自己是否持有 ${lock}`,
    stale: ({ client, lock }, from, to) => zh`${during(from, to)}，${client} 没有授权，却自认为持有 ${lock}`,
    margin: (client, margin) => zh`${client} 的定时器比授权早 ${time(margin)} 到期`,
    period: ({ node, kind, lock, from, to }) =>
      zh`${during(from, to)}，${node} ${kind === 'waiting' ? zh`在等待 ${lock}` : STATES[kind]}`,
    clock: (node, state, from) => zh`${during(from, null)}，${node} 的时钟${state}`,
    conflict: (clients, lock, from, to) => zh`${during(from, to)}，${list(clients)} 都自认为持有 ${lock}`,
    renewed: (at) => zh`在 ${time(at)} 时续期`,
    access: ({ kind, client, lock, token, at, accepted, stale, overwritten }) =>
      zh`${client} 在 ${time(at)} 时${ACCESSES[kind]} ${lock}${withToken(token)}${stale ? '，当时没有授权' : ''}：` +
      zh`${accepted ? '已接受' : '已拒绝'}${overwritten.length === 0 ? '' : zh`，覆盖了 ${list(overwritten.map(writerOf))} 的更新`}`,
  },
  legend: {
    granted: '已授予',
    believed: '自认为持有',
    coming: '剩余时间',
    renewed: '续期',
    margin: '余量',
    doubt: '不确定',
    stale: '无授权',
    closed: '不可用',
    request: '在途请求',
    'keep-alive': '等待响应的 KeepAlive',
    reply: '带租约的响应',
    unanswered: '尚未在响应中获得租约',
    undelivered: '未收到的响应',
    'latest-master': '最新的 epoch',
    'earlier-master': '较早的 epoch',
    accepted: '已接受',
    refused: '已拒绝',
    harmful: '覆盖了更新',
  },
  holders: {
    title: '锁的持有情况',
    columns: ['客户端', '自认为持有', '持有', 'token', '余量'],
    empty: '没有客户端。',
  },
  held: (lock, mode, doubt) => `${lock}${mode === 'shared' ? '（共享）' : ''}${doubt ? '（不确定）' : ''}`,
  nothing: '无',
  queue: {
    title: (lock, ordered) => (ordered ? zh`${lock} 的队列` : zh`对 ${lock} 的请求（无队列）`),
    token: (token) => `token ${token}`,
    shared: (label) => (label === '' ? '读者' : `${label}，读者`),
    empty: '队列为空',
    state: (client, held, watched) =>
      (client === null ? '' : `${client} `) +
      (held !== null ? zh`持有 ${held}` : watched.length === 0 ? '等待中' : zh`监听 ${list(watched)}`),
    text: (client, label, holds, watches) =>
      zh`${client}${label === '' ? '' : `（${label}）`} ${holds ? '持有锁' : '正在等待'}` +
      watches.map(({ on, at }) => zh`，并通过 ${at} 监听 ${on}`).join(''),
  },
  list: {
    title: (lock, server) => zh`${server === null ? '锁服务中' : zh`${server} 上`}的资源 ${lock}`,
    value: '值',
    empty: '空',
    highest: '最大 token',
    owner: '所有者',
    version: '版本',
    operation: ({ client, kind }) => zh`${client} ${ACCESSES[kind]}`,
  },
  counts: {
    title: '统计',
    grants: '授权次数',
    overlaps: '客户端持锁重叠次数',
    staleAccepted: '接受的过期写入',
    staleRefused: '拒绝的过期写入',
    wakeups: '每次释放唤醒的客户端',
    messages: '每个加锁周期的消息数',
    handOver: '最近交接耗时',
  },
  limits: {
    title: '此服务不保证的性质',
    never: (property) => `不保证“${property}”。`,
    anyFault: (property) => `只在没有故障时保证“${property}”。`,
    after: (property, kinds) =>
      zh`在${joinList(
        kinds.map((kind) => chineseDisturbances[kind](null)),
        '或',
      )}后，不保证“${property}”。`,
    met: (property, at, { kind, node }) =>
      zh`“${property}”在 ${time(at)} 时不成立。在${chineseDisturbances[kind](node)}后，这条性质本来就没有保证，所以不算违反。`,
  },
} satisfies Translated<PictureStrings>;
