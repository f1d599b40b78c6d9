import type { answerStrings } from '#app/narration/rounds/strings/en-why.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof answerStrings>('why-answers', {
  nothingYet: '目前还没有需要解释的内容。继续往下看，每一步的原因会显示在这里。',
  began: (client, at) => zh`${client} 在 ${at} ms 时发起这次操作。`,
  responded: (server, at) => zh`${server} 的响应在 ${at} ms 时送达。`,
  stoppedWaiting: (client, at) => zh`${at} ms 时，${client} 不再等待响应。`,
  requires: (statement) => `这条性质要求：${statement}`,
  retries: '客户端分不清节点是缓慢还是宕机，所以超时后会重发请求。',
  known: '客户端看不到节点的状态，只有收到响应才知道结果。',
  unknown: '请求丢失、响应丢失和操作尚未完成，在客户端看来没有区别。',
});
