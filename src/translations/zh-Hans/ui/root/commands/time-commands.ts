import { translate } from '#model/translation.ts';
import type { timeCommandStrings } from '#ui/root/commands/strings/time.ts';

export const table = translate<typeof timeCommandStrings>('timeCommands', {
  toggle: '播放或暂停',
  back: '上一个事件',
  on: '下一个事件',
  roundBack: '上一轮',
  roundOn: '下一轮',
  landmarkBack: '上一个关键事件',
  landmarkOn: '下一个关键事件',
  start: '回到开头',
  newest: '跳到最新事件',
  slower: '减速',
  faster: '加速',
});
