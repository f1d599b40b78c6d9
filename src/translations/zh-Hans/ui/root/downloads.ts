import { translate } from '#model/translation.ts';
import type { downloadStrings } from '#ui/root/strings/downloads.ts';

export const table = translate<typeof downloadStrings>('downloads', {
  unreachable: '网络已断开，或实验室的网站无法访问。请不要关闭此标签页，已加载的部分仍可使用。',
  updated: '网站上的实验室已有新版本，在新标签页中继续即可使用。此标签页保持不变。',
  restored: '实验室的网站现在可以访问。请重试，或在新标签页中继续。',
  reachable: '在新标签页中继续即可加载缺少的部分。此标签页保持不变。',
  offlineReady: '已可离线使用',
  newTab: '在新标签页中继续',
});
