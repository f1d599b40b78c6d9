import type { Right } from '#protocols/chubby/node/messages.ts';
import type { ChubbyRule, NoteParams } from '#protocols/chubby/node/notes.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { joinList, list, zh } from '#translations/zh-Hans/zh-text.ts';
import { EVENTS, REFUSALS } from './zh-phrases.ts';

/** The contents of a file, for use after 内容为 in a sentence. */
export const shown = (contents: string | null): string => (contents === null ? '空' : `“${contents}”`);

const BLOCKS = {
  'fail-over': () => '还有会话既没有确认故障切换事件，也没有过期。',
  held: (file: string) => zh`${file} 由另一个会话持有。调用会阻塞在 Master 上，直到可以获取这把锁。`,
  'lock-delay': (file: string) => zh`${file} 在 lock-delay 结束前不可获取。`,
};

export const RIGHT_TO: { readonly [right in Right]: (file: string) => string } = {
  read: (file) => zh`读取 ${file}`,
  write: (file) => zh`写入和锁定 ${file}`,
  acl: (file) => zh`修改 ${file} 的 ACL`,
};

const RIGHTS: { readonly [right: string]: string } = { read: '读取', write: '写入', acl: '修改 ACL' };

const IMPOSSIBLE = {
  open: (file: string) => zh`它已经打开了 ${file}，必须先关闭。`,
  close: (file: string) => zh`它没有 ${file} 的句柄。`,
  sequencer: (file: string) => zh`它并未持有 ${file}。`,
};

const sequencer = (file: string, shared: boolean, generation: number): string =>
  `sequencer 的内容是：${file}，${shared ? '共享' : '排他'}，世代号 ${generation}。`;

export const chineseNotes = noteTexts<NoteParams, ChubbyRule>({
  'becomes-master': ({ sessions, lease, waits }, node) => zh`${node} 成为 Master
    ${sessions === 0 ? '它已把自己的 epoch 写入数据库。数据库中没有会话。' : `它从数据库恢复了 ${sessions} 个会话，租期为 ${lease} ms，${waits ? '这是前任 Master 可能授予的最长租期' : '但前任 Master 授予的租期可能更长'}。`}
    ${sessions === 0 ? '' : waits ? '要等所有会话都确认了故障切换事件或已过期，它才会处理调用。' : '它不知道客户端缓存了什么，却立即开始处理调用。'}`,
  'fail-over-complete': (_, node) => zh`${node} 恢复处理调用
    所有会话都已确认故障切换事件，或者已经结束。`,
  'ceases-as-master': (_, node) => zh`${node} 不再是 Master
    它得知了更大的提案编号，于是丢弃手中的租约、KeepAlive 和阻塞中的调用。`,
  'master-lease-over': (_, node) => zh`${node} 没有 Master 租约
    它最近的心跳没有得到多数派确认，所以不能认定自己仍是 Master。它不再延长租约，也不再处理读请求。`,
  'master-lease-back': ({ lease }, node) => zh`${node} 重新获得 Master 租约
    ${lease === null ? '租约只是短暂失效，所以只有在故障切换后正在重连的客户端才会获得更多时间。' : zh`客户端在此期间无法续期，所以每个会话都从现在起获得 ${lease} ms 的租期。`}`,
  'not-master': ({ client, lapsed }, node) => zh`${node} 不回复 ${client}
    ${lapsed ? '它的 Master 租约已过期。' : '它不是 Master。'}`,
  'other-epoch': ({ client, older }, node) => zh`${node} 拒绝 ${client} 的请求
    这个请求是发给${older ? '更早' : '更晚'}的某一任 Master 的。${node} 在响应中给出自己的 epoch。`,
  'old-call': ({ client }, node) => zh`${node} 忽略 ${client} 的请求
    它已经收到过这个请求，或者更晚发出的请求。`,
  'session-created': ({ client, session }, node) => zh`${node} 为 ${client} 创建会话
    ${session} 保存在数据库中，所以故障切换后仍然存在。`,
  'keepalive-held': ({ client }, node) => zh`${node} 挂起 ${client} 的 KeepAlive
    它会等到租约快过期时再回复；如果有事件要通知 ${client}，就立即回复。`,
  'lease-extended': ({ client, lease, events, shortened }, node) => zh`${node} 回复 ${client} 的 KeepAlive
    租约将在 ${lease} ms 后到期${shortened ? zh`，早于 ${node} 之前保证的时间` : ''}。${events === 0 ? '' : `响应中捎带了 ${events} 个事件。`}`,
  'ends-session': ({ client, why }, node) => zh`${node} 提议结束 ${client} 的会话
    ${why === 'expired' ? '租约已过期。' : '这是运维人员要求的。'}cell 提交该提案后，会话持有的锁就会释放。`,
  'session-is-over': ({ client }, node) => zh`${node} 拒绝 ${client} 的请求
    这个请求所属的会话已经结束或正在结束。`,
  'lock-delayed': ({ file, delay }, node) => zh`${node} 让 ${file} 在 ${delay} ms 内不可获取
    持有者还没释放锁，会话就结束了，所以它可能还有请求在传输中。`,
  'lock-delay-over': ({ file }, node) => zh`${node} 提议重新开放 ${file}
    这把锁的 lock-delay 已结束。`,
  'call-blocked': ({ client, file, why }, node) => zh`${node} 阻塞 ${client} 的调用
    ${BLOCKS[why](file)}`,
  'lock-granted': ({ client, file, generation, shared }, node) => zh`${node} 把 ${file} 授予 ${client}
    ${sequencer(file, shared, generation)}锁每次从空闲变为被持有，世代号都会递增。`,
  'lock-released': ({ client, file, held }, node) => zh`${node} 确认 ${client} 释放 ${file} 的请求
    ${held ? '正常释放不会触发 lock-delay。' : '该客户端的会话并未持有这把锁，所以没有任何变化。'}`,
  'file-read': ({ client, file, contents, cachable }, node) => zh`${node} 为 ${client} 读取 ${file}
    文件内容为${shown(contents)}。${cachable ? zh`${node} 记下 ${client} 可能缓存了这个文件。` : zh`文件即将修改，所以 ${client} 不能缓存它。`}`,
  'write-waits': ({ client, file, caches }, node) => zh`${node} 阻塞 ${client} 的修改
    ${list(caches)} 可能缓存了 ${file}。要等每条失效通知都得到确认，或者对应的会话结束，修改才能继续。`,
  'file-written': ({ client, file, contents }, node, off) => zh`${node} 确认 ${client} 的写入
    ${file} 现在的内容为${shown(contents)}。${allOn(off, 'invalidate-before-write') ? '' : '这次写入没有等待缓存失效。'}`,
  'call-refused': ({ client, file, why, handle }, node) => zh`${node} 拒绝 ${client} 的调用
    ${REFUSALS[why](file, handle)}`,
  'file-deleted': ({ client, file }, node) => zh`${node} 确认 ${client} 已删除 ${file}
    即使以后创建了同名文件，原文件的句柄也仍然无效。`,
  'acl-changed': ({ client, file, right, clients }, node) => zh`${node} 确认 ${client} 为 ${file} 设置的新 ACL
    ${clients === null ? '任何客户端都可以' : clients.length === 0 ? '任何客户端都不能' : zh`只有 ${list(clients)} 可以`}${RIGHT_TO[right](file)}。已打开的句柄保留原有权限。`,
  'handle-opened': (
    { client, file, created, ephemeral, rights, events },
    node,
  ) => zh`${node} 为 ${client} ${created ? '创建并打开' : '打开'} ${file}
    句柄${rights.length === 0 ? '没有任何' : zh`具有${joinList(rights.map((right) => RIGHTS[right] ?? right))}的`}权限${events ? '，并订阅了事件' : ''}。${node} 只把句柄保存在内存中。
    ${ephemeral ? zh`${file} 是临时文件，一旦没有客户端打开或锁定它，就会被删除。` : ''}`,
  'handle-closed': ({ client, file }, node) => zh`${node} 关闭 ${client} 持有的 ${file} 句柄
    它不会再为这个句柄产生事件。`,
  'handle-recreated': ({ client, file }, node) => zh`${node} 重建 ${client} 持有的 ${file} 句柄
    这个句柄是之前的 Master 打开的。句柄本身就标明了文件和权限。`,
  'handle-stays-closed': ({ client, file }, node) => zh`${node} 不为 ${client} 重建 ${file} 的句柄
    ${client} 已经关闭了这个句柄，而这个数据包是在关闭之前发出的。`,
  'keeps-ephemerals': ({ files, delay }, node) => zh`${node} 把 ${list(files)} 至少保留 ${delay} ms
    数据库不记录哪些客户端打开了临时文件。客户端需要在这段时间内刷新自己的句柄。`,
  'refresh-time-over': (_, node) => zh`${node} 不再等待句柄刷新
    故障切换完成后，凡是没有客户端打开或锁定的临时文件，它都会删除。`,
  'deletes-ephemeral': ({ file }, node) => zh`${node} 提议删除 ${file}
    这是临时文件，而 ${node} 没有它的任何句柄记录。`,
  'ephemeral-deleted': ({ file }, node) => zh`${node} 已删除临时文件 ${file}
    文件的内容和 ACL 都已不存在。`,
  'event-raised': ({ clients, kind, file }, node) => zh`${node} 有事件要通知 ${list(clients)}
    ${EVENTS[kind](file)}
    事件会随 KeepAlive 的响应送达。`,
  'sequencer-checked': (
    { client, file, generation, shared, valid },
    node,
  ) => zh`${node} 回复 ${client}：sequencer ${valid ? '有效' : '无效'}
    ${sequencer(file, shared, generation)}当前${valid ? '确实有' : '没有'}客户端以该模式和世代号持有这把锁。`,

  'asks-about-sequencer': ({ client, file, generation }, node) => zh`${node} 向 cell 校验 ${client} 的 sequencer
    ${sequencer(file, false, generation)}在 Master 回复之前，${node} 不处理任何请求。`,
  'check-pending': ({ client, full }, node) => zh`${node} 丢弃 ${client} 的请求
    ${full ? '等待 Master 回复的请求太多了。' : '同一个请求已经在等待 Master 回复。'}`,
  'sequencer-judged': (
    { client, file, generation, valid },
    node,
  ) => zh`${node} 得知 ${client} 的 sequencer ${valid ? '有效' : '无效'}
    ${valid ? zh`Master 回复时，有客户端正以世代号 ${generation} 持有 ${file}。` : zh`已经没有客户端以世代号 ${generation} 持有 ${file}，所以不执行这个请求。`}`,

  'seeks-master': (_, node) => zh`${node} 向所有副本询问谁是 Master
    它不知道 Master 是谁，或者响应迟迟没有到达。`,
  'finds-master': ({ master }, node) => zh`${node} 得知 ${master} 是 Master
    此后它的请求都带上这任 Master 的 epoch。`,
  'local-lease': (
    { lease, left },
    node,
    off,
  ) => zh`${node} ${left > 0 ? `认为会话在 ${left} ms 内有效` : '没能靠这次响应延长本地租约'}
    Master 授予了 ${lease} ms。${allOn(off, 'client-lease-shorter') ? zh`${node} 扣除了 KeepAlive 的往返时间，还为 Master 时钟可能偏快留出了余量。` : zh`${node} 从现在起按完整的租期计时，没有考虑响应在途中花掉的时间。`}`,
  'in-jeopardy': ({ grace }, node) => zh`${node} 的会话进入危险期
    本地租约已过期，它无法判断 Master 是否已经结束了会话，于是清空缓存，并阻塞自己的调用。
    在 ${grace} ms 的宽限期内，它会不断尝试联系 Master。`,
  'ignores-lease-end': (_, node) => zh`${node} 没有租约仍继续运行
    本地租约已过期，它却还在使用自己的锁和缓存。`,
  'safe-again': (_, node) => zh`${node} 的会话恢复安全
    Master 在宽限期内回复了。应用程序只是多等了一会儿。`,
  'session-expired': ({ why }, node) => zh`${node} 的会话已过期
    ${why === 'grace' ? '宽限期内没有 Master 延长它的租约。' : 'Master 已经结束了这个会话。'}${node} 放弃自己的锁和缓存，并申请新会话。`,
  'cache-invalidated': ({ file }, node) => zh`${node} ${file === null ? '清空缓存' : zh`从缓存中丢弃 ${file}`}
    ${file === null ? 'Master 已更换，可能漏掉了一些失效通知。' : '这个文件即将被修改或删除。'}客户端会在下一个 KeepAlive 中确认。`,
  'cache-hit': ({ file, contents }, node) => zh`${node} 从缓存中读取 ${file}
    缓存的内容为${shown(contents)}。这次读取不发送任何消息。`,
  'file-received': ({ file, contents, cached }, node) => zh`${node} 已读取 ${file}
    文件内容为${shown(contents)}。${cached ? '它在缓存中保留了一份。' : '文件正在修改，所以它没有缓存。'}`,
  'call-abandoned': ({ file, op, write, why }, node) => zh`${node} 放弃“${op} ${file}”
    ${why === 'expired' ? '它的会话已过期，' : '操作已超时，'}${write ? '结果未知' : '此次调用失败'}。`,
  'call-impossible': ({ file, op }, node) => zh`${node} 无法执行这条命令
    ${IMPOSSIBLE[op](file)}`,
  'sequencer-given': ({ file, shared, generation }, node) => zh`${node} 从客户端库取得 sequencer
    ${sequencer(file, shared, generation)}任何节点收到它，都可以询问 Master 它是否仍然有效。`,
  'event-received': ({ kind, file }, node) => zh`${node} 收到事件
    ${EVENTS[kind](file)}`,
});
