import { formatNumber } from '#base/english.ts';
import { sentenceIn } from '#model/sentence.ts';
import type { NoEffect, StoreNotes } from '#protocols/store/node/notes.ts';
import { noteTexts } from '#translations/texts.ts';
import { CHINESE, zh } from '#translations/zh-Hans/zh-text.ts';

const seconds = (time: number): string => `${time / 1_000} s`;

const NO_BACKUP = {
  none: '它还没有做过备份。',
  gap: '它的磁盘被更换过，归档中缺少这个时刻之前的部分变更。',
  'too-early': '最早的备份也晚于这个时刻。',
  future: '这个时刻还没有到。',
} as const;

const NO_EFFECT: { readonly [reason in NoEffect]: string } = {
  'not-serving': '它不是 Leader，而只有 Leader 才处理调用。等它成为 Leader，减速才会生效。',
  'no-service-time': '处理时间为 0，所以它处理调用不花时间。',
  asynchronous: '异步复制的主节点不等刷盘就确认写入。',
  'no-writes': '工作负载中只有读请求，而且它们不经过日志，所以不需要刷盘。',
  'no-transfers': '这里只有 Raft 和主从复制支持 Leader 转移。',
  'not-the-leader': '它不是 Leader，所以无法发起 Leader 转移。',
  'leads-already': '它已经是 Leader。',
  'transfer-pending': '上一次转移还没有结束。',
  'no-successor': '它没有连上任何可以接任的副本。',
  'transfer-timed-out': '没有副本按时接任，所以它放弃了转移，继续处理调用。',
};

export const notesChinese = noteTexts<StoreNotes>({
  'routes-call': ({ id, key, shard, to }, node) => zh`${node} 把 ${id} 发给 ${to}
    键 ${key} 属于分片 ${shard}。`,
  'resends-call': ({ id, to }, node) => zh`${node} 把 ${id} 重发给 ${to}
    上一次调用超时了，或者目标节点无法处理该调用。`,
  'router-budget-spent': ({ count }, node) => zh`${node} 不重发 ${formatNumber(count)} 个已超时的调用
    重试预算已经用完，所以它继续等待响应。`,
  'drops-expired-requests': ({ count }, node) => zh`${node} 丢弃 ${formatNumber(count)} 个请求
    截止时间已过，没有用户还在等待响应。`,
  'redirects-call': ({ id, leader }, node) => zh`${node} 拒绝 ${id}
    它目前没有以 Leader 的身份提供服务，${leader === null ? '也不知道谁是 Leader' : zh`于是让路由节点去找 ${leader}`}。`,
  'drops-duplicate-call': ({ id }, node) => zh`${node} 忽略重复的 ${id}
    先到的那次调用还在等待处理，之后会得到响应。`,
  'reads-own-copy': ({ id, key }, node) => zh`${node} 为 ${id} 读取 ${key}
    它用本地数据响应，这些数据可能缺少最新的写入。`,
  'read-awaits-round': ({ id, key }, node) => zh`${node} 为 ${id} 确认自己仍是 Leader
    等多数派确认了新一轮心跳，它才读取 ${key}。`,
  'reads-after-round': ({ id, key }, node) => zh`${node} 为 ${id} 读取 ${key}
    多数派已确认，读请求到达之后它仍是 Leader。`,
  'reads-by-lease': ({ id, key }, node) => zh`${node} 为 ${id} 读取 ${key}
    租约还没到期，所以只要时钟正常，就不可能已经选出别的 Leader。`,
  'disk-latency-set': ({ latency }, node) => zh`${node} 的磁盘速度改变
    从现在起，刷盘一次需要 ${latency} ms。`,
  'command-without-effect': ({ text, reason }, node) => zh`“${text.trim().replace(/\s+/g, ' ')}”对 ${node} 不起作用
    ${NO_EFFECT[reason]}`,
  'proposes-batch': ({ count }, node) => zh`${node} 提议 ${formatNumber(count)} 个调用
    它把收集到的调用合并成一个条目，写入分片的日志。`,
  'answers-batch': ({ count }, node) => zh`${node} 响应 ${formatNumber(count)} 个调用
    它已应用相应的日志条目。`,
  'cache-hit': ({ id, key }, node) => zh`${node} 响应 ${id}
    它有 ${key} 的缓存项，而且还没有过期。`,
  'cache-miss': ({ id, key }, node) => zh`${node} 无法响应 ${id}
    它没有 ${key} 的有效缓存项，路由节点只能去查询分片。`,
  'cache-flushed': ({ count }, node) => zh`${node} 清空全部 ${formatNumber(count)} 个缓存项
    监控节点恢复或删除了键，这些缓存项可能已经过时。`,
  'stores-chunk': ({ id, key, wasStored }, node) => zh`${node} ${wasStored ? '复用' : '保存'}了 ${id} 的一个数据块
    ${wasStored ? zh`分片上已经有 ${key}，所以只增加了一个引用。` : zh`分片上此前还没有 ${key}。`}`,
  'chunk-missing': ({ id, key, chunk }, node) => zh`${node} 无法响应 ${id}
    文件 ${key} 包含 ${chunk}，但哪个分片上都没有这个数据块。`,
  'write-fenced': ({ id, key }, node) => zh`${node} 从头重做 ${id}
    该请求已不再持有 ${key} 的锁，所以分片拒绝了它的写入。`,
  'suspects-node': ({ node: other, silence }, node) => zh`${node} 判定 ${other} 已宕机
    已有 ${Math.round(silence)} ms 没收到响应。该节点也可能只是暂停了，或者网络不通。`,
  'hears-node-again': ({ node: other }, node) => zh`${node} 判定 ${other} 已恢复
    该节点回复了 ping。`,
  'begins-move': ({ before, after }, node) => zh`${node} 开始迁移键
    ${before} 个分片上的键将重新分布到 ${after} 个分片上。`,
  'moves-keys': ({ count, shard, target }, node) => zh`${node} 把 ${formatNumber(count)} 个键迁移到 ${target}
    分片 ${shard} 已不再处理这些键的请求。`,
  'ends-move': ({ after }, node) => zh`${node} 完成了键的迁移
    新的布局有 ${after} 个分片。`,
  'ignores-old-primary': ({ id, shard }, node) => zh`${node} 忽略对“${id}”的确认
    确认来自 ${shard} 的旧主节点，而下一任主节点可能没有这条命令。`,
  'queues-command': ({ text }, node) => zh`${node} 稍后再执行“${text.trim().replace(/\s+/g, ' ')}”
    它一次只执行一条命令，而之前的命令还没有完成。`,
  'monitor-busy': ({ count }, node) => zh`${node} 忽略这条命令
    它已有 ${count} 条命令要执行。只要有分片没有 Leader，命令就无法完成。`,
  'restarts-backup': (_, node) => zh`${node} 重新开始备份
    某个分片被复制后，它的主节点已重启或被替换，因此可能缺少部分变更。`,
  'ends-backup': ({ count, time }, node) => zh`${node} 完成了备份
    备份的是系统在 ${seconds(time)} 时的数据，共 ${formatNumber(count)} 个键。`,
  'archives-log': ({ count, time }, node) => zh`${node} 归档 ${formatNumber(count)} 项变更
    现在可以把系统恢复到不晚于 ${seconds(time)} 的任意时刻。`,
  'begins-restore': ({ count, time }, node) => zh`${node} 开始恢复系统
    它把系统在 ${seconds(time)} 时的 ${formatNumber(count)} 个键，发给现在负责这些键的分片。`,
  'ends-restore': ({ time }, node) => zh`${node} 已恢复系统
    ${seconds(time)} 之后的变更已全部撤销。`,
  'no-usable-backup': ({ reason }, node) => zh`${node} 无法恢复系统
    ${NO_BACKUP[reason]}`,
  'deletes-keys': ({ pattern }, node) => zh`${node} 删除了${pattern === '*' ? '所有键' : pattern}
    删除操作已复制到每个副本，只有备份才能挽回。`,
  'too-few-spares': ({ count }, node) => zh`${node} 无法添加这些分片
    备用分片还剩 ${count} 个。`,
  'monitor-rejects-command': ({ text, why }, node) => zh`${node} 无法执行这条命令
    “${text.replaceAll('\n', ' ')}”：${sentenceIn(why, CHINESE)}。`,
});
