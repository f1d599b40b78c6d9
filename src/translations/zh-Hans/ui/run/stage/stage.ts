import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { stageStrings } from '#ui/run/stage/strings/en.ts';

export const table = translate<typeof stageStrings>('stage', {
  stage: '节点与消息。用方向键在节点、消息和链路之间移动，按 Shift+F10 打开操作菜单。',
  hint: {
    mouse: '点击节点或消息即可操作，画一条线即可制造网络分区。',
    touch: '轻点节点或消息即可操作，画一条线即可制造网络分区。',
    crash: '选择要让哪个节点崩溃。',
    partition: '在节点之间画一条线，或选择要隔离的节点。',
  },
  state: { down: '已宕机', paused: '已暂停', unborn: '未启动' },
  node: (id, ...parts) => [zh`节点 ${id}`, ...parts.filter((part) => part !== null)].join('，'),
  clientWord: '客户端',
  client: (id, state, waiting, queue, holds) =>
    [
      zh`客户端 ${id}`,
      ...(state === null ? [] : [state]),
      ...(holds === undefined ? [] : [holds]),
      waiting === null ? '空闲' : zh`正在等待 ${waiting}`,
      ...queue.map((command) => zh`然后是 ${command}`),
    ].join('，'),
  status: { down: '已崩溃', stopped: '已停机', paused: '已暂停' },
  clock: (rate) => zh`时钟速率 ×${rate}`,
  progress: { waiting: '等待中', held: '等待 Leader', due: '尚未发送', idle: '空闲', fail: '失败', unknown: '无响应' },
  timeLeft: (millis) => zh`${millis} ms 后超时`,
  queued: (count) => zh`+${count} 排队中`,
  heldMessage: (words) => `${words}（已扣留）`,
  lostMessage: (words) => `${words}（已丢失）`,
  moreFaults: (count) => zh`· 另有 ${count} 项`,
  connectionLost: '连接断开',
  value: (text, state) =>
    state === 'pending' ? `${text}（待定）` : state === 'wrong' || state === 'excused' ? `${text}（错误）` : text,
  valuesOf: (node, values) => `${node}：${values}`,
  counter: {
    units: {
      vote: (count) => zh`${count} 票`,
      promise: (count) => zh`${count} 个承诺`,
      lock: (count) => zh`${count} 把锁`,
      server: (count) => `${count} 个节点`,
      ack: (count) => zh`${count} 个确认`,
      reply: (count) => zh`${count} 个响应`,
    },
    syncing: (count) => zh`${count} 个正在落盘`,
    amongOld: (have) => `${have}（旧）`,
    amongNew: (have) => `${have}（新）`,
    needed: (count) => zh`需要 ${count}`,
    enough: '已足够',
    name: (node, have, needed) => zh`${node} 现有 ${have}，${needed}`,
  },
  side: {
    count: (have, of) => `${have}/${of}`,
    countUp: (have, of) => zh`${have}/${of} 运行中`,
    servers: ' 个节点',
    majority: ' · 多数派',
    minority: ' · 不足多数派',
    none: '没有节点',
  },
  lost: (count) => zh`丢失 ${count} 条`,
  message: (type, from, to, held) => zh`${from} 发给 ${to} 的 ${type} 消息${held ? '，已扣留' : ''}`,
  reset: (from, to, held) => zh`通知 ${to}：与 ${from} 的连接已断开${held ? '，通知已扣留' : ''}`,
  link: (a, b, conditions) => [zh`${a} 与 ${b} 之间的链路`, ...conditions].join('，'),
  conditions: {
    cut: '已切断',
    cutOneWay: (from, to) => zh`${from} 到 ${to} 已切断`,
    held: '已扣留',
    slow: (min, max) => (min === max ? `${min} ms` : `${min}–${max} ms`),
    lossy: (percent) => zh`丢包 ${percent}%`,
  },
  crowd: (more) => zh`另有 ${formatNumber(more)} 条在途消息`,
  groups: (sizes) => zh`网络分区 ${sizes}`,
  draft: {
    cut: (a, b) => zh`切断 ${a} – ${b}`,
    mend: (a, b) => zh`恢复 ${a} – ${b}`,
    cutOneWay: (from, to) => zh`只切断 ${from} → ${to}`,
    mendOneWay: (from, to) => zh`只恢复 ${from} → ${to}`,
    cutMany: (links) => zh`切断 ${links} 条链路`,
    partition: (groups) => zh`网络分区 ${groups}`,
    start: '按 Esc 取消',
  },
});
