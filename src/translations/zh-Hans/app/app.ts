import type { appStrings } from '#app/strings/en.ts';
import { formatNumber } from '#base/english.ts';
import type { Plain } from '#model/protocol.ts';
import { translate } from '#model/translation.ts';
import { list, zh } from '#translations/zh-Hans/zh-text.ts';

const resultText = (result: Plain = null): string =>
  result === null ? '空值' : `“${typeof result === 'string' ? result : JSON.stringify(result)}”`;

export const table = translate<typeof appStrings>('app', {
  continued: '回到原场景',
  reset: { type: '连接断开', label: '连接断开' },
  clientMessages: {
    ClientRequest: '请求',
    ClientReply: '响应',
    RegisterClient: '会话请求',
    ClientRegistered: '会话响应',
    ResourceRead: '读请求',
    ResourceValue: '读响应',
    ResourceWrite: '写请求',
    ResourceWritten: '写入确认',
    ResourceRefused: '拒绝响应',
  },
  oneMessage: (name) => name,
  request: (client, number) => zh`${client} 的请求 #${number}`,
  sentence: (text) => (/[。？?]$/.test(text) ? text : `${text}。`),
  commonProperties: {
    linearizability: {
      title: '线性一致性',
      violation: '找不到一种操作顺序，既符合实际的时间先后，又能解释客户端得到的结果。',
    },
    'sequential-consistency': {
      title: '顺序一致性',
      violation: '找不到一种操作顺序，既保持各客户端自己的操作次序，又能解释客户端得到的结果。',
    },
    durability: { title: '已确认的写入不会丢失', violation: '有已确认的写入丢失了。' },
    'non-blocking': { title: '参与者不会阻塞', violation: '有参与者阻塞了。' },
    'no-error': { title: '节点不会抛出错误', violation: '有节点抛出了错误。' },
  },
  audit: {
    title: '集群通过客户端的验收',
    violation: ({ check, client, server, command, result, expected, other }) => {
      if (check === 'agrees') return zh`留给集群足够的恢复时间后，${other} 与 ${server} 的数据仍不一致。`;
      const sent = zh`留给集群足够的恢复时间后，${client} 向 ${server} 发送了“${command}”`;
      return {
        succeeds: `${sent}，但请求没有成功。`,
        stays: `${sent}，但该节点没有处理这个请求。`,
        matches: zh`${sent}，得到${resultText(result)}，而通过 ${other} 读到的是${resultText(expected)}。`,
        returns: `${sent}，得到${resultText(result)}，而按已确认的写入应得到${resultText(expected)}。`,
      }[check];
    },
  },
  problems: {
    host: '节点已改在本页面中运行，不再使用 Worker',
    hostDetail: (why) => zh`原因是${why}。没有丢失任何内容，运行会从同一个事件继续。`,
    hostWhy: {
      absent: '此浏览器不支持 Worker',
      forbidden: '此页面框架不允许使用 Worker',
      start: '有 Worker 加载失败',
      build: '有 Worker 来自实验室的其他版本，刷新页面即可更新',
      crash: '有 Worker 出错',
      timeout: '有 Worker 没有响应',
      stopped: '有 Worker 被终止',
    },
    choice: (what) => zh`现在无法执行“${what}”`,
    unreadParts: {
      title: '链接中有一部分无法读取',
      detail: (parts) =>
        `实验室无法使用${list(parts.map((part) => `“${part}”`))}，因此当前内容可能与发送者看到的不同。请检查链接是否复制完整。如果它来自较新的版本，可以刷新页面或升级实验室。`,
    },
    noStop: '后面没有关键事件了。',
    noStopDetail: (events) =>
      zh`接下来的 ${formatNumber(events)} 个事件中没有新情况。可以试试发送命令、切断链路或让节点崩溃。`,
    limit: '事件数已达上限',
    limitDetail: (moments) =>
      zh`一次运行最多包含 ${formatNumber(moments)} 个事件。可以退回到之前的位置再继续，或重新开始本场景。`,
    stored: '内存已达上限',
    storedDetail: (megabytes) =>
      zh`一次运行最多保存 ${megabytes} MB 的状态，而每一步都会保存对应节点的完整状态。请减小状态，或重新开始本场景。`,
    code: '实验室出现内部错误',
    part: '部分页面加载失败',
    download: '实验室的一个文件下载失败。请检查网络连接后重试。',
    language: '无法加载此语言',
    plugin: '无法打开此协议',
    unknownScenario: (protocol, name) => zh`${protocol} 没有名为“${name}”的场景。`,
    unknownExample: (name, known) => zh`没有名为“${name}”的示例。现有的示例是 ${list(known)}。`,
    unknownStep: (name, count) => zh`本教程没有步骤“${name}”，只有第 1 到第 ${count} 步。`,
    link: '打开此链接时出现问题',
    plan: '此场景的计划无法运行',
    file: '打开此文件时出现问题',
    tooLarge: (megabytes) => zh`文件超过 ${megabytes} MB，请截取一部分再打开`,
    tooLargeUnpacked: (megabytes) => zh`文件解压后超过 ${megabytes} MB，请只打开其中一部分`,
    badGzip: '无法解压这个 gzip 文件，它可能不完整或已损坏，请重新复制，或尝试用 gunzip 解压',
    packed: (format) => zh`文件是用 ${format} 打包的，请先解压`,
    notText: (line) => zh`第 ${line} 行：不是 UTF-8 文本，请将文件保存为 UTF-8 编码`,
    nulCharacters:
      '文件中含有 NUL 字符，说明它是二进制文件，或是没有字节顺序标记的 UTF-16 文件，请将它保存为 UTF-8 编码',
  },
});
