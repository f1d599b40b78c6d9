import { translate } from '#model/translation.ts';
import type { NoteParams, RowRule } from '#protocols/row-lock/node/notes.ts';
import type { rowStrings } from '#protocols/row-lock/strings/en.ts';
import { asTyped, noteTexts, scenarioTexts, titledTexts } from '#translations/texts.ts';
import { commonScenariosChinese } from '#translations/zh-Hans/protocols/shared/locks/zh-scenarios.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import { chineseView } from './zh-view.ts';

const notes = noteTexts<NoteParams, RowRule>({
  'row-taken': ({ client, lock, token, from, blind }, node) => zh`${node} 把 ${lock} 这一行分配给 ${client}
    ${from === null ? '这一行原本是空闲的。' : blind ? zh`更新不带条件，所以覆盖了原所有者 ${from}。` : zh`${from} 的租约被视为已过期。`}现在 token 为 ${token}。`,
  'row-busy': ({ client, lock, owner }, node) => zh`${node} 没有把 ${lock} 分配给 ${client}
    这一行属于 ${owner}，所以更新的条件不成立。`,
  'take-outdated': ({ client, lock }, node) => zh`${node} 忽略对 ${lock} 的迟到请求
    ${client} 已不再等待这个请求，可能永远不会释放这一行。为了识别这种情况，这里的数据库会记录每个客户端最近结束的一次尝试。`,
  'row-selected': ({ client, lock, owner }, node) => zh`${node} 向 ${client} 返回 ${lock} 这一行
    这一行${owner === null ? '是空闲的' : zh`属于 ${owner}`}。不过在响应送达之前，情况可能就变了。`,
  'row-renewed': ({ client, lock, version, own }, node) => zh`${node} 为 ${client} 续期 ${lock}
    ${own ? `这一行现在是版本 ${version}。` : zh`${client} 的授权已经结束，但更新语句不检查这一点，又让它成了所有者。`}`,
  'renewal-refused': ({ client, lock }, node) => zh`${node} 没有为 ${client} 续期 ${lock}
    这一行的所有者和 token 已经与请求对不上了。`,
  'row-released': ({ client, lock, owner, deleted }, node) => zh`${node} 释放 ${lock}
    ${client} 释放了这把锁${owner === client ? '' : zh`，但这一行其实属于 ${owner}`}。${deleted ? '这一行连同 token 一起被删除。' : '这一行和其中的 token 都会保留。'}`,
  'release-refused': ({ client, lock }, node) => zh`${node} 没有改动 ${lock} 这一行
    ${client} 要释放的那次授权与这一行的记录对不上。`,
  'row-freed': ({ lock, owner, why }, node) => zh`${node} 释放 ${lock}
    ${why === 'operator' ? zh`运维人员收回了 ${owner} 的锁，${owner} 不会收到通知。` : zh`这把锁绑定在 ${owner} 的连接上，而连接已经关闭。`}`,
  'commits-flushed': (_, node) => zh`${node} 把最近的提交刷盘
    这些提交早已确认，但在此之前一旦崩溃就会丢失。`,
  'watches-version': ({ lock, version, lease }, node) => zh`${node} 开始为 ${lock} 的租约计时
    如果 ${lease} ms 后这一行仍是版本 ${version}，就说明持有者没有续期。`,
  'row-unchanged': ({ lock, version, lease }, node) => zh`${node} 尝试从持有者手中接管 ${lock}
    这一行的版本一直是 ${version}，已有 ${lease} ms 没变过。只有版本仍然不变，这次更新才会成功。`,
  'stamp-passed': ({ lock, until, clock }, node) => zh`${node} 尝试从持有者手中接管 ${lock}
    持有者写下的过期时间是 ${until} ms，而 ${node} 的时钟读数是 ${clock} ms。这两个时间来自不同的时钟。`,
});

export const table = translate<typeof rowStrings>('row', {
  name: '数据库锁',
  system: '数据库锁',
  promise: '锁就是单个数据库中的一行，通过条件更新来获取。它的安全性和可用性与这个数据库相同。',
  survives: [
    '持有者崩溃：租约过期后，等待中的客户端会拿到锁',
    '各个时钟的读数不一致，前提是走得一样快',
    '数据库重启，前提是使用同步提交',
  ],
  fails: [
    '持有者暂停的时间超过租期：只有资源能拒绝它的写入',
    '工作耗时超过租期又不续期，除非应用程序自己停下来',
    '数据库宕机：所有客户端都无法获取锁或续期',
    '公平性：等待的客户端各自轮询，谁都可能抢到锁',
    '租约按数据库的时钟过期时，该时钟发生跳变：租约会提前或推迟结束',
  ],
  differences: [
    '使用 PostgreSQL 15.18 和 psycopg2 2.9 时，咨询锁的持有者要到执行下一条语句才会发现数据库重启过。这里它会立即发现。',
    'PostgreSQL 丢失异步提交的时间范围最长是 `wal_writer_delay` 的三倍，默认为 600 ms。这里最长是 200 ms。',
  ],
  rules: titledTexts({
    'conditional-take': `用一条语句完成加锁
      一次条件更新既检查该行是否空闲，又将其占用。关闭此规则后，客户端先读取该行，再用第二条语句更新。`,
    'token-rises': `保留行及其 token
      释放锁时保留该行，这样下一个持有者就能拿到更大的 token。关闭此规则后，释放锁会删除该行。`,
    'renew-own-term': `只为自己的授权续期
      只有行中的所有者和 token 仍与请求一致，续期才会修改该行。`,
    'relative-lease': `为租约计时，而不是比较时钟
      如果某一行在整整一个租期内都没有变化，等待中的客户端就接管它。关闭此规则后，客户端会拿持有者的时间戳和自己的时钟比较。过期方式为“unchanged”时适用。`,
    'release-own': `只释放自己的授权
      只有行中的所有者和 token 仍与请求一致，才会释放该行。`,
    'same-transaction': `在写入事务中检查锁
      如果数据也在同一个数据库中，每个事务都会一并检查锁所在的行。防护方式为“transaction”时适用。`,
  }),
  properties: {},
  notes,
  scenarios: {
    ...commonScenariosChinese,
    ...scenarioTexts({
      'late-packet': `没有暂停，写入也会迟到
        c1 的写入在网络中被延迟，随后 c1 崩溃。等 c2 用过锁之后，这次写入才送达。`,
      'writes-fenced-only': `只有写入带 token
        c2 已经读取但还没写入，所以资源没见过它的 token，接受了 c1 的写入。`,
      'forgotten-token': `资源忘记了最大 token
        c1 暂停期间，资源重启了，之后又会接受旧的 token。`,
      'no-version-check': `写入时不校验版本
        如果列表在读取之后变过，资源本可以拒绝写入，但这里它不做校验。`,
      'late-starter': `迟到的读取挡住了持有者
        资源会记录最后读取的是哪个客户端。c1 的读请求在租约过期后才送达，结果资源拒绝了真正的持有者 c2 的写入。`,
      'look-then-write': `先检查，再写入
        两个客户端都发现该行空闲，于是都写入了自己的名字。`,
      'no-expiry': `没有租约的锁
        持有者崩溃后，该行一直被占用。只能由运维人员用 end-session c1 来释放。`,
      'lock-of-a-connection': `随连接关闭而释放的锁
        持有者崩溃后，数据库一发现连接断开就释放锁。`,
      'renew-deadline': `Kubernetes 的续期时限
        租期为 1500 ms，续期时限为 1000 ms，重试周期为 200 ms。c1 遇到网络分区，早在 c2 接管该行之前就停了下来。`,
      'work-outlasts-lease': `工作耗时超过租期
        没有发生故障，也没有客户端暂停。只是任务耗时超过了租期，又从不续期，所以 c1 还没做完，c2 就开始工作了。`,
      'skewed-clock': `时钟快了两秒
        c2 拿 c1 的时间戳和自己的时钟比较，抢走了 c1 刚刚拿到的锁。`,
      'old-term-renews': `旧持有者续期
        c2 接管该行之后，c1 才恢复运行。它一续期，又成了所有者。`,
      'late-unlock': `旧持有者解锁
        c2 接管该行之后，c1 才恢复运行。它一解锁，就把 c2 的锁释放了。`,
      'deleted-row': `删除行会重置 token
        第三个持有者拿到的是 token 1，所以它虽然持有锁，却被资源拒绝了。`,
      'check-outside-transaction': `数据在同一个库，却不检查锁
        写入事务本可以检查锁所在的行，那样就不需要 token 了，但这里它不做检查。`,
    }),
  },
  settings: titledTexts({
    expiry: `过期方式
      持有者没有响应时，锁在什么条件下失效。unchanged：等待中的客户端发现版本在整整一个租期内都没变。database-clock：数据库的时钟超过了租约过期时间。connection：持有者的连接关闭。never：锁永不过期。`,
    lease: `租期
      不续期时，锁能保持多久。DynamoDB 锁客户端的示例用的是 10 s，Kubernetes 用的是 15 s。`,
    renewEvery: `续期间隔
      持有者每隔多久为租约续期一次。0 表示从不续期，这也是 ShedLock 的默认行为。DynamoDB 锁客户端的示例用的是 3 s；Kubernetes 按其重试周期，每 2 s 续期一次。`,
    renewDeadline: `续期时限
      持有者连续这么久都没能续期，就停止使用锁。Kubernetes 用的是 10 s。无论如何，持有者最迟也会在租约即将结束时停止；设为 0 时，就只有这一个时限。`,
    poll: `轮询间隔
      等待中的客户端每隔多久尝试一次加锁。Kubernetes 每 2 s 轮询一次。`,
    synchronousCommit: `同步提交
      开启：对行的每次修改都先刷盘再回复。关闭：与 PostgreSQL 一样，最多延迟 200 ms 才刷盘。在此之前的任何崩溃都会丢失这次修改，所以两个客户端可能拿到相同的 token。`,
  }),
  values: asTyped('unchanged', 'database-clock', 'connection', 'never'),
  timers: { poll: '下次轮询', unchanged: '持有者的租约', renew: '锁续期', lease: '锁租约', flush: '下次刷盘' },
  view: chineseView,
});
