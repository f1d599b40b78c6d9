import { translate } from '#model/translation.ts';
import type { chubbyGlossary } from '#protocols/chubby/strings/glossary.ts';
import { glossary } from '#translations/zh-Hans/protocols/shared/kit/zh-glossary.ts';
import { lockGlossaryChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-glossary.ts';

export const table = translate<typeof chubbyGlossary>(
  'chubbyGlossary',
  glossary({
    ...lockGlossaryChinese,
    cell: '组成一个 Chubby 服务的全部副本，通常是 5 个。它们用 Multi-Paxos 复制同一个数据库。',
    Master: '为所有客户端提供服务的那个副本，也就是 Multi-Paxos 的 Leader。',
    'Master 租约': '多数派承诺不选出其他 Master 的一段时间。在此期间，Master 可以独自处理读请求。',
    会话: '客户端与 cell 之间的关系，只要租约不断续期就一直存在。客户端的锁和缓存都依赖于会话。',
    KeepAlive: '客户端为延长租约而发送的请求。Master 会先挂起这个请求，并在响应中捎带事件。',
    本地租约: '客户端自己对租约的估计，按设计应当比 Master 一侧的租约先到期。',
    危险期: '即 jeopardy。客户端的本地租约已经过期，因而不知道会话是否仍然有效，就处于危险期。',
    宽限期: '处于危险期的客户端等待 Master 的时长，超过后就放弃会话。',
    epoch: '标识一任 Master 的数字，每换一任就递增。这里就是该副本当选 Leader 时的提案编号。',
    故障切换: '新 Master 接管保存在数据库中的会话和锁。',
    'lock-delay': '如果持有者还没释放锁，会话就结束了，锁会在一段时间内不可获取。这段时间就是 lock-delay。',
    sequencer: '锁的名称、模式和世代号。持有者把它作为 fencing token 传给资源。',
    '世代号, 锁世代号': '一把锁从空闲变为被持有的次数。',
    '失效通知, 缓存失效': 'Master 要求客户端从缓存中丢弃某个文件的指令。缓存的文件从不更新，只会丢弃。',
    句柄: '对已打开文件的引用。它标明了文件和客户端的权限，还可以订阅事件。',
    ACL: '访问控制列表，规定谁能读取文件，谁能写入和加锁，以及谁能修改 ACL。',
    临时文件: '不再有客户端打开时就会被删除的文件，用来表明客户端还活着。',
    TryAcquire: '拿不到锁就直接失败、不会等待的加锁请求。',
    CheckSequencer: '询问 Master：某把锁是否仍有人持有，且模式和世代号与 sequencer 一致。',
  }),
);
