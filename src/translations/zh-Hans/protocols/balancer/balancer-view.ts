import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import type { balancerViewStrings } from '#protocols/balancer/strings/view.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof balancerViewStrings>('balancer-view', {
  roles: { balancer: '负载均衡器', server: '节点' },
  algorithms: { 'least-connections': '最少连接', 'two-choices': '随机二选一' },
  probes: {
    Connect: '连接',
    Accept: '接受',
    HealthCheck: '健康检查',
    HealthReport: '健康报告',
    LoadQuery: '负载查询',
    LoadReport: '负载报告',
  },
  fields: { algorithm: '算法', received: '已收到', open: '未完成的请求', waiting: '等待连接' },
  opinions: { up: '在线', 'marked-down': '已标记下线', ejected: '已摘除', draining: '排空中', disabled: '已停用' },
  opinionOf: (server, opinion) => zh`${server} ${opinion}`,
  opinionBy: (balancer, opinion) => zh`在 ${balancer} 上${opinion}`,
  backend: (opinion, weight, open) => zh`${opinion}，权重 ${weight}，${open} 个未完成`,
  statuses: { paused: '已暂停', down: '已崩溃' },
  past: {
    down: (from, to) => zh`${from} s 时崩溃，${to} s 时恢复`,
    paused: (from, to) => zh`${from} 至 ${to} s 曾暂停`,
    'marked-down': (from, to) => zh`${from} 至 ${to} s 曾被标记下线`,
  },
  weight: (weight) => zh`权重 ${weight}`,
  backup: '备用',
  fails: (percent) => (percent === 100 ? '全部失败' : zh`${percent}% 失败`),
  reported: (load) => zh`上次报告的负载：${load}`,
  queues: '队列',
  row: (server, working, waiting, received, tags) =>
    [zh`${server}：${working} 个处理中，${waiting} 个排队，已收到 ${received} 个`, ...tags].join('，'),
  summary: {
    wasted: (servers) => zh`${list(servers)} 还在处理发送方已不再等待的请求（图中为空心）。`,
    failed: (failed, ended) =>
      ended === 1
        ? '最近一秒只有一个请求结束，而且失败了。'
        : failed === ended
          ? zh`最近一秒结束的 ${formatNumber(ended)} 个请求全部失败。`
          : zh`最近一秒结束的 ${formatNumber(ended)} 个请求中，有 ${formatNumber(failed)} 个失败。`,
    behind: (client, time) =>
      zh`${client} 比计划落后了 ${formatNumber(time)} ms。如果从发送时算起，延迟就不包含这段等待。`,
    atBalancers: (count) => zh`有 ${formatNumber(count)} 个请求在负载均衡器上等待空闲连接。`,
    longest: (server, length) => zh`${server} 的队列最长，有 ${formatNumber(length)} 个请求。`,
    empty: '没有请求在排队。',
  },
  chart: { title: '请求', unit: '/s', begun: '施加的负载', sent: '发送（含重试）', ok: '成功' },
});
