import { translate } from '#model/translation.ts';
import type { navigationStrings } from '#ui/root/navigation/strings/en.ts';

export const table = translate<typeof navigationStrings>('navigation', {
  site: '站点导航',
  search: '搜索或提问…',
  backToRun: '返回运行',
  menu: '菜单',
  language: '语言',
  theme: '外观',
  themes: { system: '跟随系统', light: '浅色', dark: '深色' },
  motion: '动画',
  motions: { system: '跟随系统', reduced: '减弱', full: '完整' },
  toggles: {
    guides: '显示场景讲解',
    keys: '单键快捷键',
    skipQuiet: '跳过空闲时间',
    foldHeartbeats: '用细线表示心跳',
    stopAtViolation: '违反性质时暂停',
  },
});
