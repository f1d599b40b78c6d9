import type { stepStrings } from '#app/play/compare/strings/en-steps.ts';
import { roughDuration } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { requestText } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof stepStrings>('compared-steps', {
  request: (client, command) => zh`${client} ${requestText(command)}`,
  outcomes: { ok: '成功', fail: '失败', unknown: '结果未知', waiting: '尚无响应' },
  returned: (value) => (value ? zh`返回 ${value}` : '没有返回值'),
  took: (time) => `历时 ${roughDuration(time)}`,
  stopped: (id, status) => `${id}（${status === 'down' ? '已宕机' : '已暂停'}）`,
  asked: (servers) => `发给 ${servers.length > 3 ? `${servers.length} 个节点` : servers.join('、')}`,
  sentLeaderless: '发送时没有可用的 Leader',
  leader: (id) => (id === null ? '没有 Leader' : `Leader：${id}`),
  violates: (titles) => `这次运行违反了${titles.map((title) => `“${title}”`).join('、')}。`,
  afterRound: (name) => `在“${name}”一轮之后`,
});
