import { translate } from '#model/translation.ts';
import type { consulGlossary } from '#protocols/consul-lock/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { lockGlossaryChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-glossary.ts';

export const table = translate<typeof consulGlossary>(
  'consulGlossary',
  glossary({
    ...lockGlossaryChinese,
    会话: '客户端通过会话持有键。TTL 到期、健康检查失败或运维人员销毁会话时，会话就会结束。',
    TTL: '存活时间，即会话在续期之后至少能维持多久。Leader 实际会等待两倍的时间。',
    失效: '指会话结束，以一条日志条目的形式记录下来。',
    'lock-delay': '会话失效后的一段时间，在此期间任何客户端都不能获取该会话的键。',
    锁索引: '一个键被获取过的次数。只有键从不删除，它才能用作 fencing token，而“consul lock”命令会删除键。',
    修改索引: '最近一次修改某个键的那条日志条目的索引。',
    阻塞查询: '等到键发生变化或超时才返回的读请求，Consul 称之为 blocking query。',
    节点检查: '针对客户端所在机器的健康检查。检查失败，该客户端的会话就会结束。',
  }),
);
