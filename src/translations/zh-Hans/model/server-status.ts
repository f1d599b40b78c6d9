import { sitesOrServers } from '#model/strings/en-phrases.ts';
import type { serverStatusStrings } from '#model/strings/en-server-status.ts';
import { translate } from '#model/translation.ts';
import { nodeList } from '#translations/zh-Hans/zh-phrases.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof serverStatusStrings>('server-status', {
  up: (nodes) => zh`${nodeList(sitesOrServers(nodes))} 已恢复。`,
  down: (nodes) => zh`${nodeList(sitesOrServers(nodes))} 已宕机。`,
  paused: (nodes) => zh`${nodeList(sitesOrServers(nodes))} 已暂停。`,
  waitsForDisk: (nodes) => zh`${nodeList(nodes)} 正在等待磁盘。`,
  cutOff: (nodes) => zh`${nodeList(sitesOrServers(nodes))} 已被隔离。`,
});
