import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { LIMITS } from '#model/world.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { attachedStrings } from '#ui/run/attach/strings/en.ts';

const LIMIT = {
  events: zh`事件数已达上限（${formatNumber(LIMITS.moments)} 个）`,
  packets: zh`在途消息数已达上限（${formatNumber(LIMITS.packets)} 条）`,
  text: '程序输出量已达上限',
};

export const table = translate<typeof attachedStrings>('attachedPage', {
  connecting: '正在连接你的程序…',
  noRun: '此地址上没有正在运行的程序。请用“npx consensus-lab attach ./your-program”启动，再打开它输出的地址。',
  subject: (processes, workload) => zh`${processes} 个进程 · ${workload}`,
  bar: '接入的程序',
  states: {
    live: ['实时', '暂停时，网络和程序都会停下。'],
    stopped: ['已停止', '网络和程序都已停下。可以逐个事件查看，或点击“播放”。'],
    violated: ['未通过', '此事件违反了某条性质。可以后退查看原因，或继续运行。'],
    verdicts: {
      pass: (properties) => ['通过', `以下性质成立：${properties}。`],
      fail: (violation) => ['未通过', violation],
      undecided: (why) => ['无法判定', `${why}。`],
    },
    past: (isGoing, seconds) => [
      '回看中',
      isGoing ? zh`程序仍在运行，比当前画面超前 ${seconds.toFixed(1)} s。` : '程序停在最新的事件处。',
    ],
    earlierBranch: ['较早的分支', '此分支记录的是重跑之前的过程，只能查看。'],
    rerun: (reached, until) => ['正在重跑', zh`正在向新进程重放相同的消息：事件 ${reached}/${until}。`],
    lost: ['未连接', '实验室没有响应，正在重新连接…你仍然可以查看和保存目前为止的运行。'],
    ended: (end) => [
      '已结束',
      end === 'closed'
        ? '实验室已退出。只要不关闭本页面，就仍然可以查看和保存本次运行。'
        : zh`本次运行的${LIMIT[end]}。你可以查看、保存，或重跑到较早的事件。`,
    ],
    recording: ['已保存的运行', '你可以查看本次运行，但其中的程序并未接入。要继续运行，请执行：'],
  },
  rerunCommand: (program) => `consensus-lab attach --rerun FILE ${program}`,
  toPresent: '回到当前',
  stop: '停止程序',
  rerunHere: '重跑到此处',
  rerunHint: '用新进程重放到此事件为止，之后的事件会保留为一个分支。',
  save: '保存运行',
  clients: {
    label: '客户端',
    idle: '客户端已停止',
    running: '客户端运行中',
    finishing: '故障已结束，客户端正在收尾',
    finished: '客户端已完成',
    on: '启动客户端',
    off: '停止客户端',
    finish: '收尾',
    finishHint: '结束所有故障，留出时间让节点达成一致；如果工作负载最后还有一轮读取，也一并执行',
  },
  standing: { label: '当前的故障', end: (fault) => `结束“${fault}”` },
  offer: {
    title: '要重跑到此事件吗？',
    text: (seq, seconds) =>
      zh`程序已经运行到事件 ${seq} 之后。要在该事件处操作，实验室需要向新进程重放相同的消息，大约耗时 ${seconds} s。之后的事件会保留为只读分支。`,
    what: '操作：',
    now: '现在执行',
    rerun: '重跑后执行',
  },
  divergence: {
    title: (seq) => zh`重跑在事件 ${seq} 处出现分歧。`,
    text: (node) =>
      zh`${node} 的输出与之前不同。程序依赖随机数或精确的时序时，就可能出现这种情况。重跑已停在该事件，没有再执行任何操作。`,
    recorded: '之前',
    instead: '现在',
    nothing: '无',
    goOn: '从该处继续',
  },
  latestInput: (node, seq) => zh`${node} 最后收到的消息（事件 ${seq}）`,
  process: {
    title: '进程',
    inside: '内部状态',
    unseen: '实验室看不到程序的内存、文件、定时器和时钟。程序的日志在“程序”标签页中。',
  },
  request: { text: '客户端只发送一次请求，然后等待响应，直到超时。', server: '发给', anyServer: '第一个程序' },
  help: {
    text: '你可以使用鼠标、触摸屏或键盘。每个故障都会记录下来，显示在时间线上。',
    travel: '在时间线上点击或拖动，可以跳到任意时刻。实时运行时，如果回到较早的时刻操作，实验室会启动新进程重跑。',
  },
  linkHint: '此链接包含完整的运行过程，需要在已启动“npx consensus-lab serve”的机器上打开。',
});
