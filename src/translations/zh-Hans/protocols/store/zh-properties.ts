import type { AnswerParams, AnswerProperty, Cause, Problem } from '#protocols/store/verify/findings.ts';
import { propertyTexts } from '#translations/texts.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const LOSSES: { readonly [cause in Cause]?: string } = {
  'restored-backup': '从备份恢复时撤销了这次写入',
  'deleted-keys': '运维人员删除了这个键',
};

const state = (write: string | null): string => (write === null ? '没有值' : zh`是 ${write} 写入的值`);

const PROBLEMS: { readonly [problem in Problem]: (params: AnswerParams) => string } = {
  'stale-read': ({ id, key, value, newer }) =>
    zh`读请求 ${id} ${value === null ? zh`没有读到 ${key} 的值` : zh`从 ${key} 读到了 ${value} 写入的值`}，但在它开始之前，更新的数据（来自写入 ${newer}）就已经可见。`,
  'lost-write': ({ id, key, cause }) =>
    zh`写入 ${id}（键 ${key}）已经确认，但${(cause && LOSSES[cause]) ?? '分片现在提供的数据中没有这次写入'}。`,
  'lost-update': ({ id, key }) => zh`请求 ${id} 读取 ${key} 之后，别的请求写入了新值，但新值又被 ${id} 覆盖了。`,
  'write-out-of-order': ({ key, value, newer }) =>
    zh`在键 ${key} 上，写入 ${value} 排在了写入 ${newer} 之前，但前者开始时，后者就已经可见。`,
  'applied-twice': ({ key, value }) => zh`对 ${key} 的写入 ${value} 应用了两次，产生了两个不同的版本。`,
  'unknown-value': ({ id, key }) => zh`请求 ${id} 返回的结果，无法用对 ${key} 的任何一次写入来解释。`,
  'refused-write-applied': ({ key, value }) => zh`对 ${key} 的写入 ${value} 已被拒绝，却有读请求读到了它的值。`,
  'chunk-missing': ({ id, key, chunk }) => zh`读请求 ${id} 失败，因为文件 ${key} 的 ${chunk} 已不存在。`,
  'wrong-chunks': ({ id, key, value }) => zh`请求 ${id} 从 ${key} 读到的数据块，与 ${value} 当初写入的不一致。`,
  'dangling-reference': ({ key, value, chunk }) =>
    zh`${value} 写入的文件 ${key} 包含 ${chunk}，但分片的引用计数中已没有这个引用。`,
  'wrong-restore': ({ key, value, newer }) =>
    zh`恢复之后，${key} ${state(value)}，但在恢复的目标时刻，它${state(newer)}。`,
  'skewed-restore': ({ key, value }) =>
    zh`恢复保留了写入 ${value}（键 ${key}），却没有保留另一个分片上更早的一次写入，而那次写入在 ${value} 开始时就已经可见。`,
};

const describe = (params: AnswerParams): string => PROBLEMS[params.problem](params);

export const propertiesChinese = propertyTexts<{ [name in AnswerProperty]: AnswerParams }>(
  {
    AcknowledgedWritesSurvive: `已确认的写入不丢失
      写入一旦确认，分片上的这个键就绝不会退回到更旧的值，无论有没有人读取。`,
    NoStaleReads: `没有过期读
      一个值一旦得到确认或被读到过，此后开始的读请求就绝不会返回比它更旧的值。`,
    NoLostUpdates: `更新不丢失
      “读-改-写”请求的读和写之间不会插入其他写入，而且该请求的写入不会丢失。`,
    ValidResponses: `响应有效
      每个值都来自某次写入：这次写入只生效一次，符合实际的时间顺序，并且没有被拒绝。`,
    FilesReadBackIntact: `文件能完好读出
      开启去重时，读请求能找到文件写入时的所有数据块。`,
    NoDanglingReferences: `没有悬空引用
      包含某个数据块的文件都会计入它的引用计数。中途失败的请求可能让计数偏高，但绝不会偏低。`,
    RestoredStateExisted: `恢复出的状态真实存在过
      恢复之后，每个键都是它在某一时刻的值，而且所有分片对应同一个时刻。`,
  },
  {
    AcknowledgedWritesSurvive: describe,
    NoStaleReads: describe,
    NoLostUpdates: describe,
    ValidResponses: describe,
    FilesReadBackIntact: describe,
    NoDanglingReferences: describe,
    RestoredStateExisted: describe,
  },
);

export const failuresChinese = {
  AcknowledgedWritesSurvive: { what: '有已确认的写入丢失了。', guarantee: '持久性' },
  NoStaleReads: { what: '有读请求读到了旧值。', guarantee: '读到最新的值' },
  NoLostUpdates: { what: '有更新丢失了。', guarantee: '更新的原子性' },
  ValidResponses: { what: '响应之间互相矛盾。', guarantee: '写入有统一的顺序' },
  FilesReadBackIntact: { what: '有文件无法读出。', guarantee: '文件完好' },
  NoDanglingReferences: { what: '有文件丢失了对数据块的引用。', guarantee: '文件完好' },
  RestoredStateExisted: { what: '恢复出了从未存在过的状态。', guarantee: '备份的一致性' },
};

export const conditionsChinese = {
  'asynchronous-replication': () => '在使用异步复制时',
  'cached-reads': () => '在由缓存响应读请求时',
  'no-fencing': () => '在锁没有 fencing 校验时',
  'restored-backup': () => '在从备份恢复之后',
  'deleted-keys': () => '在运维人员删除键之后',
  'skewed-clocks': () => '在各节点的时钟不一致时',
  'faults-or-overload': () => '在发生故障或过载时',
  'no-deduplication': () => '在未开启去重时',
  'no-locks': () => '在不加锁时',
  'no-updates': () => '在工作负载没有“读-改-写”请求时',
  'duplicated-messages': () => '在网络重复发送消息时',
  'reads-from-any-copy': () => '在任意副本都能响应读请求时',
};
