import { translate } from '#model/translation.ts';
import type { latestActionStrings } from '#protocols/shared/kit/strings/en-latest-action.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof latestActionStrings>('latest-action', {
  crash: (node) => zh`${node} 崩溃`,
  pause: (node) => zh`${node} 暂停`,
  restart: (node) => zh`${node} 重启`,
  resume: (node) => zh`${node} 恢复运行`,
  isolate: (node) => zh`${node} 被隔离`,
  command: (command) => `执行“${command}”`,
  repair: '修复',
  fault: '上一次故障',
  other: '上一次操作',
});
