/** The Redlock debate: a paraphrase of each side's position, and what the runs show. */
import type { debate as englishDebate } from '#app/tool-pages/lock-services/strings/en-debate.ts';
import type { Translated } from '#model/translation.ts';

export const debate = {
  token: {
    question: '锁需要 fencing token 吗？',
    kleppmann: '只要正确性依赖于锁，就需要。Redlock 不产生递增的数字，而要生成这样的数字就得靠共识。',
    sanfilippo: '资源既然能比较 token，也就能校验唯一的值，而 Redlock 提供了这样的值。很多资源则什么都校验不了。',
    shows: 'token 和所有者校验都能保护数据。两者都没有时，本页的每种服务都会丢失更新。关键在于资源是否校验写入。',
  },
  'slow-answers': {
    question: '如果响应还在途中，客户端就暂停了呢？',
    kleppmann: '客户端在键过期后才读到响应，自认为持有锁，而锁此时已归另一个客户端。',
    sanfilippo: '客户端收到响应后会再检查一次时钟，发现有效期已过。',
    shows: '就公开发表的算法而言，Sanfilippo 是对的。如果不再次检查时钟，Kleppmann 描述的问题确实会出现。',
  },
  pause: {
    question: '如果检查完时钟之后才暂停呢？',
    kleppmann: '那么客户端就会在锁过期之后写入。',
    sanfilippo: '所有会过期的锁都是如此，不只是 Redlock。',
    shows: '两人都对。换成 ZooKeeper，同样的暂停也会造成同样的后果。',
  },
  'clock-jump': {
    question: '如果某个节点的时钟跳变呢？',
    kleppmann: '该节点上的键会提前过期，第二个客户端就能得到多数派的同意。',
    sanfilippo: '时钟应当平滑调整，绝不能跳变。他也同意 Redis 应该用单调时钟判断键是否过期。',
    shows: '像真实的 Redis 那样按墙上时钟过期，会有两个客户端持有锁。改用单调时钟，就只有一个。',
  },
  delay: {
    question: 'Redlock 要求消息延迟有上限吗？',
    kleppmann: '是的，Redlock 假设系统是同步的。',
    sanfilippo: '不，Redlock 只假设各个时钟的快慢大致相同。',
    shows:
      '到锁服务节点的链路再慢，也不会出现第二个持有者，但时钟走得太快就会。无论用哪种服务，写入都可能在发往资源的途中延迟，到得太晚。',
  },
  verdict: {
    question: '该用哪种锁？',
    kleppmann:
      '如果锁只是为了避免重复工作，用单个 Redis 节点即可。如果正确性依赖于锁，就用共识加 fencing token。这两种情况都不适合用 Redlock。',
    sanfilippo: '从这些论据得不出这个结论。应该实际测试 Redlock，比如用 Jepsen。',
    shows:
      '关键不在于选哪种服务。持有者暂停时，只要资源会校验写入，单个 Redis 节点也不会丢失任何更新；如果资源不校验，用 etcd 也会丢失更新。',
  },
} satisfies Translated<typeof englishDebate>;
