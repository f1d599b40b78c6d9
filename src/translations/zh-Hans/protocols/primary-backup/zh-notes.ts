import { sentenceIn } from '#model/sentence.ts';
import type { ClientNotes, ServerNotes } from '#protocols/primary-backup/node/notes.ts';
import type { PrimaryBackupRule } from '#protocols/primary-backup/node/rules.ts';
import type { Product } from '#protocols/primary-backup/node/settings.ts';
import { allOn, noteTexts } from '#translations/texts.ts';
import { CHINESE, list, zh } from '#translations/zh-Hans/zh-text.ts';

const REACHED = { received: '收到该条目', synced: '将该条目刷盘', applied: '应用该条目' };

const EARLY = {
  timeout: '等待已超时，客户端收到的是普通的成功响应。',
  degraded: '半同步复制目前已关闭，客户端收到的是普通的成功响应。',
  cancelled: '等待已取消，但写入已在本地提交，所以客户端收到成功响应。',
};

const ERRORS: { readonly [why: string]: string } = {
  WriteConcernTimeout: 'wtimeout 已到，确认这次写入的从节点数量仍然不足。',
  Interrupted: '等待已取消。',
  'connection lost': '节点关闭了客户端的会话。',
  UNBLOCKED: '等待期间，该节点失去了主节点身份。',
  InterruptedDueToReplStateChange: '写入还在等待时，该节点失去了主节点身份。',
};

const COPY_REASONS = {
  diverged: '应用了主节点没有的条目',
  'log-removed': '需要的条目已不在日志中',
  empty: '没有数据',
  'no-position': '重启后不知道自己的日志位置',
  rebuild: '正由运维人员重建',
};

const ERROR_1236 = '复制因错误 1236 而停止。';

const DIVERGED: { readonly [product in Product]?: string } = {
  postgres: 'PostgreSQL 会在日志中报告：新时间线在当前恢复点之前就已分叉。',
  mariadb: ERROR_1236,
};

const REMOVED: { readonly [product in Product]?: string } = {
  postgres: 'PostgreSQL 会在日志中报告：请求的 WAL 日志段已被删除。',
  mysql: ERROR_1236,
  mariadb: ERROR_1236,
};

const REWIND_FAILED =
  '它自己的日志已追溯不到双方共有的最后一个条目，所以 pg_rewind 报错“could not find previous WAL record”并退出。';

const DISCARDS = {
  rollback: '主节点没有这些条目，所以从节点退回到双方共有的最后一个条目。',
  'full-copy': '主节点发来的全量数据中没有这些条目。',
  promotion: '这些条目已收到但尚未应用，提升时就被丢掉了。',
  'relay-log': '这些条目尚未应用，而 MariaDB 启动复制时会删除中继日志。',
  restart: '这些条目当时还在等待从节点确认，而该节点重启后成了从节点。',
};

export const INAPPLICABLE = {
  'is-primary': '这条命令用于从节点，但该节点是主节点。',
  'is-replica': '这条命令用于主节点，但该节点是从节点。',
  'is-monitor': '该节点是监控节点，不保存数据。',
  'no-source': '它不知道还能跟随哪个节点。请指定一个，例如“follow n2”。',
  'no-wait': '该节点上没有正在等待的写入。',
  'not-stopped': '运维人员并没有断开这个从节点。',
  'is-leaving': '该节点正在关闭，或正在执行计划内切换。',
  'no-switchover': '该节点没有在执行计划内切换。',
  'not-connected': '要接任的从节点没有连接到这个主节点。',
};

const PROMOTERS = { operator: '运维人员提升了它。', monitor: '监控节点选中了它。', election: '它赢得了选举。' };

const STEP_DOWNS = {
  'new-epoch': (epoch: number) => zh`它得知 epoch ${epoch} 已经开始。`,
  'no-majority': () => '整整一个选举超时内，它都没有收到多数派的消息。',
  operator: () => '运维人员让它改为跟随其他节点。',
  switchover: () => '有从节点已应用完它的全部日志，可以接任。',
};

const RESTARTS = {
  primary: (epoch: number) => zh`它认为自己仍是 epoch ${epoch} 的主节点。`,
  replica: () => '它以从节点身份启动。',
  monitor: () => '它开始等待主节点的心跳。',
};

const LEAVING = { shutdown: '关闭', switchover: '计划内切换' };

const firstFive = (items: readonly string[], unit: string): string =>
  zh`${list(items.slice(0, 5))}${items.length > 5 ? zh`，以及另外 ${items.length - 5} ${unit}` : ''}`;

export const notesChinese = noteTexts<ServerNotes & ClientNotes, PrimaryBackupRule>({
  restarted: (
    { role, epoch, last, hasLog },
    node,
  ) => zh`${node} 重启${role === 'monitor' ? '' : last === 0 ? '，没有任何数据' : zh`，数据截至条目 ${last}`}
    ${RESTARTS[role](epoch)}${hasLog || role === 'monitor' ? '' : '它的磁盘上没有日志，所以只保留了上次快照中的内容。'}`,
  'write-logged': ({ index, command, replicas, level, fsync }, node, off) => zh`${node} 把 ${command} 记为条目 ${index}
    ${
      replicas > 0 && allOn(off, 'wait-for-replicas')
        ? zh`等 ${replicas} 个从节点${REACHED[level]}后，它才确认这次写入。`
        : zh`它不等待任何从节点，${fsync ? '只等自己刷盘' : '也不等自己刷盘'}。`
    }`,
  'write-acknowledged': ({ index, replicas, level, early }, node) => zh`${node} 向客户端确认条目 ${index}
    ${early === null ? '' : EARLY[early]}在有资格确认这次写入的从节点中，${replicas === 0 ? '还没有一个确认过它' : zh`有 ${replicas} 个已${REACHED[level]}`}。`,
  'write-error': ({ index, why }, node) => zh`${node} 对条目 ${index} 返回错误
    ${ERRORS[why] ?? `${why}。`}报错并不会撤销写入，所以结果未知。`,
  'wait-continues': ({ index }, node) => zh`${node} 继续等待条目 ${index} 的确认
    语句已经超时，但这个超时对正在等待从节点的提交不起作用。`,
  'cancel-ignored': ({ index }, node) => zh`${node} 继续等待条目 ${index} 的确认
    在 MySQL 中，KILL QUERY 不会让提交停止等待从节点。`,
  'wait-returns': ({ index, replicas, required }, node) => zh`${node} 对 WAIT 返回 ${replicas}
    客户端要求 ${required} 个从节点收到截至条目 ${index} 的全部内容。WAIT 只报告个数，从不撤销写入。`,
  'semi-sync-off': ({ timedOut }, node) => zh`${node} 退化为异步复制
    ${timedOut ? '有一次写入等待从节点超时。' : '已连接的从节点不够。'}在从节点追上之前，它不等从节点就确认写入。`,
  'semi-sync-on': (_, node) => zh`${node} 恢复半同步复制
    已有足够多的从节点追上，所以写入重新开始等待从节点确认。`,
  'too-few-replicas': ({ replicas, required }, node) => zh`${node} 以 NOREPLICAS 拒绝写入
    它需要 ${required} 个最近有响应的从节点，目前有 ${replicas} 个。`,
  'not-primary': ({ client, primary }, node) => zh`${node} 拒绝 ${client} 的请求
    它不是主节点${primary === null ? '，目前也没有连上主节点' : zh`。据它所知，主节点是 ${primary}`}。`,
  'no-lease': ({ client }, node) => zh`${node} 不处理 ${client} 的请求
    它没有监控节点授予的有效租约，此时主节点可能已经换成了其他节点。`,
  'read-served': ({ client, index, hidden, role }, node) => zh`${node} 回复 ${client} 的读请求
    这次读取能看到截至条目 ${index} 的日志${hidden === 0 ? '' : zh`，看不到该节点上此后的 ${hidden} 条日志`}。${role === 'replica' ? '从节点可能落后于主节点。' : ''}`,
  'read-waits': ({ client, majority }, node) => zh`${node} 推迟处理 ${client} 的读请求
    ${majority ? '它还不能确定多数派已有这次读取所需的数据。' : '该客户端写过或读过的内容，它还没有全部应用。'}`,
  'read-refused': ({ client }, node) => zh`${node} 以 MASTERDOWN 拒绝 ${client} 的读请求
    它没有连接到主节点，而且 replica-serve-stale-data 已关闭。`,
  received: ({ from, last }, node) => zh`${node} 收到截至条目 ${last} 的日志
    新条目来自 ${from}。`,
  synced: ({ index }, node) => zh`${node} 把日志刷盘至条目 ${index}
    现在即使该节点断电，这些条目也不会丢失。`,
  applied: ({ index }, node) => zh`${node} 把日志应用至条目 ${index}
    现在可以在这个从节点上读到这些条目的结果了。`,
  'replica-lost': ({ replica, timedOut }, node) => zh`${node} 与 ${replica} 的连接断开
    ${timedOut ? '从节点太久没有响应。' : '连接已关闭。'}${replica} 不再算作已连接的从节点。`,
  'primary-lost': ({ primary, timedOut }, node) => zh`${node} 与 ${primary} 的连接断开
    ${timedOut ? '主节点太久没有响应。' : '连接已关闭。'}
    ${node} 会尝试重新连接。`,
  follows: ({ primary, epoch }, node) => zh`${node} 现在认为 ${primary} 是主节点
    它处于 epoch ${epoch}。`,
  'sends-log': ({ to, after, entries, bytes }, node, off) => zh`${node} 让 ${to} 接着条目 ${after} 继续复制
    ${allOn(off, 'check-divergence') ? '双方的日志到此为止完全一致。' : '它没有检查双方的日志是否一致。'}这次发送 ${entries} 条日志（${bytes} 字节）。`,
  'sends-snapshot': ({ to, index, bytes, why }, node) => zh`${node} 向 ${to} 发送全量数据
    该从节点${COPY_REASONS[why]}。快照标注的位置是条目 ${index}，全量数据共 ${bytes} 字节。`,
  'caught-up': ({ from, by, bytes, last }, node) => zh`${node} 通过${by === 'log' ? '日志' : '全量同步'}追上 ${from}
    它收到了 ${bytes} 字节，日志现在止于条目 ${last}。`,
  'cannot-follow': ({ primary, why, product }, node) => zh`${node} 无法跟随 ${primary}
    ${why === 'rewind-failed' ? REWIND_FAILED : zh`它${COPY_REASONS[why]}。${(why === 'diverged' ? DIVERGED : REMOVED)[product] ?? ''}`}
    它会保持现状，直到运维人员用“${why === 'diverged' && product === 'postgres' ? 'rewind' : 'rebuild'}”修复。`,
  'entries-discarded': ({ after, commands, how }, node) => zh`${node} 丢弃位置 ${after} 之后的条目
    ${DISCARDS[how]}${commands.length === 0 ? '' : zh`其中包括 ${firstFive(commands, '条命令')}。`}`,
  'keeps-extra-writes': ({ primary, keys }, node) => zh`${node} 跟随 ${primary}，但保留了多出的写入
    从节点上有主节点没有的事务时，MySQL 不会报错。两个副本现在不一致的键有：${firstFive(keys, '个')}。`,
  'written-at-replica': ({ client, command }, node) => zh`${node} 接受 ${client} 的 ${command}
    它是从节点，但 read_only 为 OFF。主节点不会收到这次写入。`,
  'apply-fails': ({ index, key, exists }, node) => zh`${node} 在条目 ${index} 处停止应用日志
    ${exists ? zh`该条目要插入 ${key}，但游离写入已经创建了这一行（错误 1062）。` : zh`该条目要修改 ${key}，但游离写入已经删除了这一行（错误 1032）。`}
    可以执行“rebuild”，或者先修复这一行再执行“resume-apply”。`,
  'read-only': ({ client }, node) => zh`${node} 拒绝 ${client} 的写入
    它是主节点，但运维人员给它设置了 read_only。`,
  'option-not-saved': ({ key }, node) => zh`${node} 修改 ${key}，重启后失效
    新值没有写入它的配置文件。`,
  'shutdown-logged': ({ index }, node) => zh`${node} 把关闭检查点记为条目 ${index}
    PostgreSQL 主节点每次停止时都会这样做。如果提升的从节点没有这个条目，该节点就要先执行“rewind”才能跟随它。`,
  'waits-to-leave': ({ kind, timeout }, node) => zh`${node} 开始${LEAVING[kind]}
    它不再接受写入，并等待从节点追上${timeout === null ? '' : zh`，最多等 ${timeout / 1_000} s`}。`,
  'request-postponed': ({ client, kind }, node) => zh`${node} 暂不处理 ${client} 的请求
    该节点正在${kind === 'shutdown' ? '关闭' : '执行计划内切换'}。请求没有执行，所以客户端可以重发。`,
  'switchover-aborted': ({ timedOut, isMonitorSilent }, node) => zh`${node} 放弃计划内切换
    ${timedOut ? (isMonitorSilent ? '监控节点没有及时响应。' : '从节点没能及时追上。') : '运维人员中止了切换。'}${node} 仍是主节点，并重新开始接受写入。`,
  'hands-over': ({ to }, node) => zh`${node} 请 ${to} 接任
    ${node} 已经退位，所以两者不会同时接受写入。`,
  'checks-monitor': ({ monitor }, node) => zh`${node} 退位前先等待 ${monitor} 响应
    接任者需要向监控节点申请 epoch，所以它先确认监控节点有响应。在此期间它不接受写入。`,
  'requests-epoch': ({ monitor, epoch }, node) => zh`${node} 向 ${monitor} 申请 epoch ${epoch}
    它不能直接接任，因为监控节点可能已经另选了主节点。`,
  'grants-epoch': ({ to, epoch }, node) => zh`${node} 把 epoch ${epoch} 交给 ${to}
    旧主节点已经退位，而 ${to} 有它的全部日志，所以不需要投票。`,
  'epoch-shared': ({ first, second, epoch }, node) => zh`${node} 发现 epoch ${epoch} 有两个主节点
    ${first} 和 ${second} 都自称是主节点，只有更新的 epoch 才能让它们退位。`,
  'withholds-lease': ({ to }, node) => zh`${node} 暂不向 ${to} 授予租约
    上一个主节点的租约可能仍然有效。`,
  'shuts-down': ({ behind, isSaved }, node) => zh`${node} 关闭
    ${isSaved ? '它已把所有数据刷盘。' : '它没有写快照。'}${behind.length === 0 ? '' : zh`${list(behind)} 还没有向它确认收到了全部日志。`}`,
  'log-trimmed': ({ index }, node) => zh`${node} 只保留条目 ${index} 之后的日志
    从节点如果需要更早的条目，就无法再通过日志追上。`,
  'snapshot-saved': ({ index }, node) => zh`${node} 保存截至条目 ${index} 的数据
    重启时会加载这份数据。`,
  promoted: ({ epoch, last, by }, node) => zh`${node} 成为 epoch ${epoch} 的主节点
    ${PROMOTERS[by]}它接着条目 ${last} 继续写日志，并用一个空条目标记新的 epoch。`,
  'steps-down': ({ epoch, why }, node) => zh`${node} 退位
    ${STEP_DOWNS[why](epoch)}`,
  'suspects-primary': (
    { primary, quorum },
    node,
  ) => zh`${node} ${primary === null ? '找不到主节点' : zh`怀疑 ${primary} 已故障`}
    它没有按时收到主节点的消息，但分不清是节点崩溃了，还是链路变慢或中断了。
    发起故障切换之前，它先检查自己能否连上 ${quorum} 个数据库节点。`,
  'starts-failover': ({ epoch, quorum }, node) => zh`${node} 发起 epoch ${epoch} 的故障切换
    它需要知道 ${quorum} 个数据库节点的日志位置。`,
  votes: ({ to, epoch, last }, node, off) => zh`${node} 进入 epoch ${epoch}
    它告诉 ${to} 自己的日志止于条目 ${last}${allOn(off, 'reject-old-epoch') ? '，并且不再接受旧主节点发来的任何内容' : ''}。`,
  'refuses-vote': ({ to, why }, node) => zh`${node} 不同意 ${to} 发起的故障切换
    ${why === 'has-primary' ? '在它看来，主节点工作正常。' : '它已经处于该 epoch 或更新的 epoch。'}`,
  'awaits-pinned-entry': ({ index, voters }, node) => zh`${node} 不能提升 ${voters.join('、')}
    那样会撤销它自己写在条目 ${index} 中的命令，所以它等待拥有该条目的节点。`,
  'chooses-primary': (
    { chosen, epoch, last, votes },
    node,
    off,
  ) => zh`${node} 选择 ${chosen} 担任 epoch ${epoch} 的主节点
    ${allOn(off, 'promote-most-advanced') ? zh`在投票的 ${votes} 个节点中，没有谁的日志比 ${chosen} 更新。` : '它直接选了最先投票的节点。'}${chosen} 的日志止于条目 ${last}。`,
  'command-done': ({ command }, node) => zh`${node} 执行“${command}”
    这是运维人员直接发给该节点的命令。`,
  'command-inapplicable': ({ command, why }, node) => zh`${node} 无法执行“${command}”
    ${INAPPLICABLE[why]}`,
  'command-invalid': ({ command, why }, node) => zh`${node} 无法执行这条命令
    “${command.replaceAll('\n', ' ')}”：${sentenceIn(why, CHINESE)}。`,
  'client-looks-for-primary': ({ to }, node) => zh`${node} 向 ${to} 询问谁是主节点
    它只把操作发给自称是主节点的节点。`,
  'client-switches': ({ to, epoch }, node) => zh`${node} 连接到 ${to}
    该节点自称是 epoch ${epoch} 的主节点。`,
  'client-disconnected': ({ from, seq, isWrite }, node) => zh`${node} 与 ${from} 的连接断开
    操作 ${seq} 没有收到响应。${isWrite ? '这次写入可能已经执行，所以客户端不会重发。' : '该操作不会修改任何数据。'}`,
  'client-cancels': ({ to }, node) => zh`${node} ${to === null ? '没有可取消的操作' : zh`请求 ${to} 取消等待`}
    ${to === null ? '没有节点在处理它的操作。' : '取消只是不再等待从节点，并不会撤销写入。'}`,
});
