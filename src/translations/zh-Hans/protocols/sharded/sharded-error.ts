import { translate } from '#model/translation.ts';
import type { shardedErrorStrings } from '#protocols/sharded/strings/errors.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof shardedErrorStrings>('shardedError', {
  usage: (op, usage) => zh`“${op}”的参数不对，应写成 ${usage}`,
  notAGroup: (word, usage) => zh`“${word}”不是该存储系统的副本组（g1、g2 等），应写成 ${usage}`,
  notAShard: (word, usage) => zh`“${word}”不是分片编号，应写成 ${usage}`,
  notACommand: (word, known) => zh`“${word}”不是命令，可用的命令有：${list(known)}`,
  noDisks: '该存储系统不支持预设磁盘内容，请从空磁盘启动，再由客户端写入数据',
  tooFewServers: (needed, servers, names) =>
    zh`${names.name('ownServers')} 至少需要 ${needed} 个节点，每个副本组和控制器各一个，但集群只有 ${servers} 个。请增加节点、减少副本组，或关闭这项设置`,
});
