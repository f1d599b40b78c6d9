import type { summaryStrings } from '#app/play/summary/strings/en.ts';
import { roughDuration } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof summaryStrings>('summary', {
  headline: {
    neverStopped: '写入从未中断。',
    noLeader: '还没有 Leader。',
    stillStopped: (from) => zh`写入在 ${from} 时中断，至今没有恢复。`,
    noWrites: '没有写入得到确认。',
    noWait: '没有写入需要等待。',
  },
  details: {
    earlierOutages: (count, totalMs) => zh`此前写入还中断过 ${count} 次，共 ${roughDuration(totalMs)}。`,
    unserved: (client, ms) => zh`${client} 等待了 ${roughDuration(ms)}，仍未成功。`,
    lost: (count) => (count === 0 ? '已确认的写入都没有丢失。' : zh`有 ${count} 个已确认的写入丢失了。`),
    violated: '这次运行违反了性质。',
  },
  cluster: {
    servers: (count) => zh`${count} 个节点`,
    timeout: (ms) => zh`超时 ${roughDuration(ms)}`,
    roundTrips: (pairs) => zh`往返时间 ${pairs.join('、')}`,
    latency: (range) => zh`单向延迟 ${range} ms`,
  },
  headings: { from: '开始', to: '结束', cause: '发生了什么', leader: 'Leader', writes: '写入', writeTime: '写入耗时' },
  causes: {
    start: '集群启动',
    elected: (leader) => zh`${leader} 当选`,
    resumes: (leader) => zh`${leader} 又能提交了`,
    deposed: (leader) => zh`${leader} 无法再提交`,
    quorumLost: '不再有多数派',
    quorumBack: '多数派恢复',
    flapping: (count) => zh`${count} 次失去 Leader`,
    crash: (names) => zh`${list(names)} 崩溃`,
    siteDown: (names) => zh`${list(names)} 宕机`,
    powerFailure: (names) => zh`${list(names)} 断电`,
    restart: (names) => zh`${list(names)} 重启`,
    pause: (names) => zh`${list(names)} 暂停`,
    resume: (names) => zh`${list(names)} 恢复运行`,
    cutOff: (names) => zh`${list(names)} 被隔离`,
    split: (groups) => zh`网络分裂为 ${groups.map((group) => list(group)).join(' | ')}`,
    cut: (links) => zh`${list(links)} 链路中断`,
    mend: (links) => zh`${list(links)} 链路恢复`,
    linkCount: (count, isCut) => zh`${count} 条链路${isCut ? '中断' : '恢复'}`,
    heal: '网络恢复',
    diskStuck: (names) => zh`${list(names)} 的磁盘卡住`,
    diskSlow: (names, ms) => zh`${list(names)} 的磁盘变慢，每次刷盘 ${roughDuration(ms)}`,
    diskRestored: (names) => zh`${list(names)} 的磁盘恢复正常`,
    server: (names) => zh`${list(names)} 启动`,
  },
  leader: { none: '无', several: '多个' },
  writes: {
    possible: '可以写入',
    starting: '尚不能写入',
    stopped: (ms) => zh`中断 ${roughDuration(ms)}`,
    stillStopped: '已中断',
    stoppedOften: (count, totalMs) => zh`中断 ${count} 次，共 ${roughDuration(totalMs)}`,
    withoutQuorum: (stopped) => zh`${stopped}：没有多数派`,
  },
  writeTime: {
    through: (ms, server) => zh`${roughDuration(ms)}（经由 ${server}）`,
    waited: (client, ms) => zh`${client} 等待了 ${roughDuration(ms)}`,
    unserved: (client, ms) => zh`${client} 等待了 ${roughDuration(ms)}，仍未成功`,
  },
  method: '以上是模拟时间。',
});
