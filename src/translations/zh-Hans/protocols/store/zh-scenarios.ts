import { scenarioTexts } from '#translations/texts.ts';

export const scenariosChinese = scenarioTexts({
  'one-request': `一个请求的完整路径
    一次写入经过负载均衡器和路由节点，在分片内完成复制。随后另一个用户把它读出来。`,
  'leader-crash': `有负载时 Leader 崩溃
    一个分片的请求要等待选举结束。没有请求失败，其他分片照常服务。`,
  'hot-key': `有热点键时从 3 个分片扩到 6 个
    系统一边处理请求，一边把键迁移到 3 个新分片。最热门的键所在的分片仍然过载。`,
  'retry-storm': `重试风暴
    Leader 有 1 s 处理得很慢。之后它虽已恢复正常，用户的重试却让它持续过载。`,
  'cold-cache': `冷缓存
    缓存重启后内容全无。分片处理不了未命中的请求，缓存也就无法继续回填。`,
  'lost-write': `同样的崩溃，有无共识的区别
    异步复制的主节点确认写入后崩溃，这次写入就丢了。换成 Raft 则不会丢。`,
  'unfenced-lock': `没有 fencing 校验的锁
    路由节点在持有锁期间暂停，之后覆盖了下一个持有者的更新。`,
  'restore-backup': `从备份恢复
    运维人员误删了所有键。较早的键靠备份找回，其余的靠归档日志找回。`,
});
