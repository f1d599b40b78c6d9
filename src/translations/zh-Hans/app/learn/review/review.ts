import type { reviewStrings } from '#app/learn/review/strings/en.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof reviewStrings>('review', {
  decisions: {
    vote: {
      given: (node, { candidate, term }) => zh`${candidate} 在任期 ${term} 向 ${node} 拉票。`,
      ask: (node) => zh`${node} 会投票给它吗？`,
      options: { grants: '会', term: '不会：任期过旧', voted: '不会：已投过票', log: '不会：日志落后' },
    },
    commit: {
      given: (node, { index }) =>
        zh`Leader ${node} 即将统计条目 ${index} 的副本数。保存了这个条目的节点已达到 Quorum。`,
      ask: (node) => zh`${node} 现在会提交它吗？`,
      options: { commits: '会', waits: '不会' },
    },
    append: {
      given: (node, { from, prevLogIndex }) =>
        zh`${from} 向 ${node} 发送 AppendEntries，要在索引 ${prevLogIndex} 之后追加条目。`,
      ask: (node) => zh`${node} 会接受吗？`,
      options: { accepts: '会', short: '不会：日志太短', conflict: '不会：条目不一致' },
    },
    accept: {
      given: (node, { from, ballot, value }, strings) =>
        zh`${from} 以提案编号 ${strings.epochText(ballot)} 请求 ${node} 接受 ${value}。`,
      ask: (node) => zh`${node} 会接受吗？`,
      options: { votes: '会', refuses: '不会' },
    },
    value: {
      given: (node, { promises, earlier }) =>
        zh`${node} 即将凭 ${list(promises)} 的承诺完成第一阶段。到目前为止，${earlier.length === 0 ? '还没有 Acceptor' : list(earlier)} 投过票。`,
      ask: (node) => zh`${node} 可以自由选择提议的值吗？`,
      options: { own: '可以', reported: '不可以' },
    },
    sync: {
      given: (node, { learner, peerZxid, min, max }, strings) =>
        zh`${learner} 的事务历史截至 ${strings.slotText!(peerZxid)}。Leader ${node} 的日志中保留着 ${strings.slotText!(min)} 到 ${strings.slotText!(max)}。`,
      ask: (node) => zh`${node} 会用哪种方式同步它？`,
      options: { diff: 'DIFF', trunc: 'TRUNC', snap: 'SNAP' },
    },
  },
  leader: {
    given: '当前没有运行中的 Leader。圆环表示各节点选举定时器的剩余时间。',
    ask: '哪个节点会成为下一任 Leader？',
    outcome: (node) => ({
      title: zh`${node} 当选 Leader。`,
      text: zh`${node} 的选举定时器最先到期，并且得到了足够多的选票。`,
    }),
  },
  entry: {
    given: (node, index) => zh`${node} 已把客户端的请求追加到日志中，成为条目 ${index}。`,
    ask: (node) => zh`${node} 会在本任期提交它吗？`,
    commits: '会',
    stepsDown: '不会',
  },
  transaction: {
    given: (yes, no) => zh`${list(yes)} 投了赞成票${no.length === 0 ? '' : zh`，${list(no)} 投了反对票`}。`,
    ask: (node) => zh`${node} 接下来会怎么做？`,
    commits: '提交',
    aborts: '中止',
    waits: '询问并等待',
  },
  answer: {
    deletedAll: (rows) => zh`数据库原有 ${rows} 行数据，一个客户端在主节点上把它们全删了。`,
    unanswered: (command) => `${command}（未确认）`,
    given: (writes) => zh`之前的请求依次是：${writes.join('，')}。`,
    ask: (client, command, server) => zh`${client} 向 ${server} 发送了“${command}”，结果会是什么？`,
    outcome: (client, result) => zh`${client} 得到的结果是 ${result}。`,
    linearizable: '到目前为止的结果是线性一致的：换成单机系统，也可能返回这些结果。',
    notLinearizable: '这个结果不满足线性一致性：换成单机系统，返回之前那些结果之后，就不可能再返回这个结果。',
  },
  pick: {
    given: (balancer, latest) => zh`${balancer} 使用轮询，最近依次选了 ${list(latest)}。`,
    ask: '下一个请求会发给哪个节点？',
  },
  route: {
    given: (first, key, shard, second) =>
      zh`${first} 把键“${key}”的请求发给了分片 ${shard}。现在 ${second} 也收到了同一个键的请求。`,
    ask: (router) => zh`${router} 会把请求发给哪个分片？`,
  },
  cache: {
    given: (key, readers) =>
      `路由节点向缓存查询“${key}”。${readers === 0 ? '还没有用户' : '已经有别的用户'}请求过这个键。`,
    ask: '这次读取会到达分片吗？',
    hit: '不会，缓存直接返回',
    miss: '会',
  },
  files: {
    inserted: (file, offset, fixedSize) =>
      zh`取一个已保存的文件，在偏移量 ${offset} 处插入一个字节，得到 ${file}。${fixedSize === null ? '系统使用内容定义分块' : zh`每个数据块为 ${fixedSize} 字节`}。`,
    howMany: (total) => zh`它的 ${total} 个数据块中，有几个需要上传？`,
    down: (redundancy, servers) => zh`文件的冗余方式是 ${redundancy}，现在 ${list(servers)} 已宕机。`,
    canRead: (client) => zh`${client} 的读取会成功吗？`,
    ok: '会',
    fail: '不会',
  },
  property: {
    given: '下一个事件会违反以下性质之一。',
    ask: '是哪一条？',
    outcome: (property) => `违反了性质“${property}”。`,
  },
  rulesOff: (titles) => `已关闭的规则：${titles.join('；')}。`,
  setting: (title, value) => `${title}：${value}。`,
  watch: '先逐轮查看运行过程，随后会有一道题。',
  next: (left) => zh`下一题（还剩 ${left} 题）`,
  back: '返回课程',
  noQuestion: {
    title: '无法根据这个场景出题。',
    detail: '请换一个场景，其中要有选举、事务，或者先写两次再读取的操作。',
  },
  notLoaded: (why) => ({ title: '题目加载失败。', detail: `请检查网络连接，然后刷新页面。（${why}）` }),
});
