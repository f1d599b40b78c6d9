import type { traceStrings } from '#app/tool-pages/traces/strings/en.ts';
import { shorten, zoneText } from '#app/tool-pages/traces/note-format.ts';
import { formatNumber } from '#base/english.ts';
import type { TraceProblem } from '#checks/traces/trace-error.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

const LISTED = 9;

function list(items: readonly string[]): string {
  const listed = items.slice(0, LISTED).join('、');
  return items.length > LISTED ? zh`${listed} 等 ${formatNumber(items.length)} 个` : listed;
}

function problemText(wrong: TraceProblem): string {
  switch (wrong.kind) {
    case 'no-expression':
      return `内置的正则表达式都匹配不到这个文件中的事件${wrong.offer === undefined ? '' : zh`。如果 ${list(wrong.offer.names)} 是节点，请使用表达式 ${wrong.offer.expression}`}`;
    case 'bad-expression':
      return `${wrong.which === 'lines' ? '匹配事件' : '分隔各次执行'}的表达式无效：${wrong.why}`;
    case 'missing-group':
      return `表达式缺少分组 (?<${wrong.group}>…)，event 和 host 两个分组都必须有`;
    case 'no-events':
      return '这个文件中没有事件';
    case 'empty-match':
      return zh`第 ${wrong.line} 行：表达式匹配到了空字符串`;
    case 'same-execution':
      return wrong.name === '' ? '有两次执行都没有名称' : `有两次执行都叫“${wrong.name}”`;
    case 'bad-clock':
      return zh`第 ${wrong.line} 行：${shorten(wrong.clock)} 不是向量时钟，它必须是值为整数的对象，例如 {"a": 1, "b": 2}`;
    case 'no-own-time':
      return zh`第 ${wrong.line} 行：“${shorten(wrong.host)}”的时钟中没有它自己的分量`;
    case 'own-times':
      return wrong.found < wrong.due
        ? zh`第 ${wrong.line} 行：“${wrong.host}”在本地时间 ${wrong.found} 有两个事件`
        : zh`第 ${wrong.line} 行：“${wrong.host}”的本地时间跳到了 ${wrong.found}，缺少时间为 ${wrong.due} 的事件`;
    case 'unknown-host':
      return zh`第 ${wrong.line} 行：“${wrong.host}”的时钟引用了“${wrong.other}”，但这里没有后者的事件；如果“${wrong.other}”另有日志，请把这些文件一起打开`;
    case 'unknown-event':
      return zh`第 ${wrong.line} 行：“${wrong.host}”的时钟引用了“${wrong.other}”的事件 ${wrong.time}，但后者只有 ${wrong.count} 个事件`;
    case 'circle':
      return '向量时钟自相矛盾：有些事件的因果关系成环';
    case 'bad-line':
      return zh`无法解析第 ${wrong.line} 行：${shorten(wrong.why)}`;
    case 'no-states':
      return '这个文件中没有状态';
    case 'bad-state':
      return zh`状态 ${wrong.state} 不是从变量映射到值的对象`;
    case 'too-deep':
      return zh`值的嵌套超过了 ${wrong.limit} 层`;
    case 'no-logs':
      return '这些文件都不是日志；操作历史、运行记录和计划文件请逐个打开';
    case 'not-a-log':
      return '这是状态轨迹，不能与其他文件合并，请单独打开';
    case 'too-many':
      return zh`事件超过了 ${formatNumber(wrong.limit)} 个，请截取一部分再打开`;
    case 'too-many-lines':
      return zh`内容超过了 ${formatNumber(wrong.limit)} 行，请截取一部分再打开`;
    case 'too-long':
      return zh`内容超过了 ${formatNumber(wrong.limit)} 个字符，请截取一部分再打开`;
    case 'too-slow':
      return wrong.known
        ? zh`读取超过 ${wrong.seconds} 秒，已停止，请截取文件的一部分再试`
        : zh`表达式匹配超过 ${wrong.seconds} 秒，已停止；请让表达式以 ^ 开头，尽量用 [^ ]* 代替 .*，并避免 (a+)+ 这样的嵌套重复`;
    case 'failed':
      return `读取失败：${shorten(wrong.why)}`;
    case 'unguarded':
      return '文件自带正则表达式，一旦匹配耗时过长，本页面无法将其中断；请确认文件可信后再继续';
  }
}

function noteText(note: TraceNote): string {
  switch (note.kind) {
    case 'hosts-from-paths':
      return `节点名取自${note.hosts.every(([host, path]) => host === path) ? '标题或文件名' : '路径'}：${list(note.hosts.map(([host, path]) => (path === '' || path === host ? host : `${host}（${path}）`)))}`;
    case 'same-names':
      return zh`有多个文件都叫 ${note.name}，已给它们编号；打开它们所在的文件夹，就可以改用文件夹名`;
    case 'same-member':
      return zh`${list(note.parts)} 是成员 ${note.id} 先后写的日志，已合并显示为 ${note.host}`;
    case 'host-field':
      return `节点名取自字段“${note.field}”`;
    case 'host-column':
      return `节点名取自每条消息的开头：${list(note.hosts)}`;
    case 'joined-logs':
      return `已按各行中的 ID 和时间戳重新开始的位置把文本分给各节点：${list(note.hosts)}${note.rest === null ? '' : zh`。无法确定节点的行归在 ${note.rest} 下`}`;
    case 'possible-hosts':
      return zh`所有行都归到了同一个节点。如果 ${list(note.names)} 是节点，请使用表达式 ${note.expression}`;
    case 'clock-first':
      return zh`这里假定与 GoVector 一样，每个事件的文本在其向量时钟的下一行。如果在上一行，请使用表达式 ${note.expression}`;
    case 'by-time':
      return '日志已按时间戳合并，这里假定各节点的时钟一致';
    case 'no-time':
      return '没有找到时间戳，所以日志按读入的顺序排列';
    case 'hosts-without-time':
      return zh`没有找到 ${list(note.hosts)} 的时间戳，所以无法确定这些行与其他行的先后`;
    case 'no-zone':
      return note.offsetMinutes === null
        ? '时间戳不带时区，已假定它们都在同一时区'
        : `不带时区的时间戳已按 ${zoneText(note.offsetMinutes)} 处理`;
    case 'unread-zones':
      return zh`${list(note.names)} 的时区偏移有歧义或未知，日志的排序可能有几个小时的偏差；${note.offsetMinutes === null ? '已假定所有时间戳都在同一时区' : `这些时间戳已按 ${zoneText(note.offsetMinutes)} 处理`}。请把时区名换成 -08:00 这样的偏移量`;
    case 'whole-seconds':
      return '部分时间戳只精确到秒，因此无法确定同一秒内不同节点的日志行的先后顺序';
    case 'no-year':
      return '部分时间戳不带年份，已假定它们相差不超过 6 个月';
    case 'no-date':
      return '部分时间戳没有可识别的日期，已假定它们相差不超过 12 小时';
    case 'clock-back':
      return zh`${note.host} 的时间戳在第 ${note.line} 行出现倒退，该节点的日志仍按原有顺序排列`;
    case 'continued':
      return zh`${formatNumber(note.count)} 个续行${note.count === 1 ? '' : '（如堆栈信息）'}已并入前面的事件`;
    case 'unmatched': {
      const where = zh`${note.path === '' ? '' : zh`${note.path} 的`}第 ${note.line} 行`;
      return zh`有 ${formatNumber(note.count)} 行不符合日志格式，已略过（${note.count === 1 ? where : zh`第一处是${where}`}）`;
    }
    case 'not-utf8':
      return '无法按 UTF-8 解码的字节显示为 \ufffd';
    case 'packed-files':
      return `已略过损坏、过大或不是普通 gzip 格式的压缩文件：${list(note.paths)}`;
    case 'skipped-files':
      return `已略过空文件和不像日志的文件：${list(note.paths)}`;
  }
}

export const table = translate<typeof traceStrings>('trace', {
  wrong: (wrong, path) => `${path === undefined ? '' : `${path}：`}${problemText(wrong)}。`,
  note: (note) => `${noteText(note)}。`,
  files: (count) => zh`${formatNumber(count)} 个文件`,
});
