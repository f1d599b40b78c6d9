import type { siteFaultStrings } from '#app/play/faults/strings/en.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof siteFaultStrings>('site-faults', {
  labels: {
    crash: (a) => zh`让 ${a} 的所有节点崩溃（未刷盘的写入丢失）`,
    restart: (a) => zh`重启 ${a} 的节点`,
    isolate: (a) => zh`隔离 ${a} 与其他站点`,
    rejoin: (a) => zh`重新连接 ${a} 到集群`,
    slowDisk: (a) => zh`让磁盘变慢：${a}…`,
    restoreDisk: (a) => zh`恢复磁盘：${a}`,
    cutBoth: (a, b) => zh`双向切断 ${a} – ${b}`,
    cutOne: (a, b) => zh`只切断 ${a} → ${b}`,
    cutOther: (a, b) => zh`只切断 ${b} → ${a}`,
    mend: (a, b) => zh`恢复链路 ${a} – ${b}`,
    slowDown: (a, b) => zh`让 ${a} – ${b} 变慢`,
    restoreSpeed: (a, b) => zh`恢复速度：${a} – ${b}`,
    holdLink: (a, b) => zh`扣留 ${a} 与 ${b} 之间的所有消息`,
    releaseLink: (a, b) => zh`放行 ${a} 与 ${b} 之间的消息`,
  },
  short: {
    crash: '崩溃',
    restart: '重启',
    isolate: '隔离',
    rejoin: '重新连接',
    slowDisk: '让磁盘变慢',
    restoreDisk: '恢复磁盘',
    cutBoth: '切断',
    mend: '恢复',
    slowDown: '变慢',
    restoreSpeed: '恢复速度',
    holdLink: '扣留',
    releaseLink: '放行',
  },
});
