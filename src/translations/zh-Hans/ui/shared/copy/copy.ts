import { formatNumber } from '#base/english.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { copyStrings } from '#ui/shared/copy/strings/en.ts';

export const table = translate<typeof copyStrings>('copy', {
  copied: '链接已复制',
  notCopied: '链接未复制',
  without: {
    input: '此链接不包含你自己的文件或文本，请同时发送它们。',
    servers: '此链接包含文件中各服务器的名称和地址，但不包含文件本身。',
    warnings: '此链接包含文件中各服务器的名称和地址，但不包含部分指令未建模的警告。请同时发送该文件。',
  },
  manually: '浏览器不允许复制。请手动复制选中的文本。',
  thisComputer: '此链接指向你自己的电脑。其他人需要先打开自己的实验室，再把链接粘贴到页面上才能查看。',
  thisNetwork: (host) => zh`此链接只能在你的局域网内打开，且 ${host} 上的实验室必须保持运行。`,
  withoutQuery:
    '本页地址中的“?…”部分可能含有私密信息，所以链接省略了它。如果链接打不开，请把这部分加到“#”之前，或保存为网页。',
  long: (length, limit) =>
    zh`此链接有 ${formatNumber(length)} 个字符，有些程序会截断超过 ${formatNumber(limit)} 个字符的链接。`,
  save: '保存为网页',
  saving: '正在保存…',
  tooLarge: '此运行太大，无法保存为网页。请改为保存为文件。',
  hasPlacement: '保存的网页无法显示数据分布。请改为发送链接或文件。',
  noTemplate: '无法下载网页所需的实验室副本。请检查网络连接后重试，或把运行保存为文件。',
  handIn: {
    tooLarge: '本次运行太大，无法保存为网页。请重新开始，用更少的操作完成任务。',
    noTemplate: '无法生成网页。请检查网络连接后重试，或改为提交链接。',
  },
  notIncluded: '此文件不包含该内容',
  needsSite: '此文件只包含运行界面。手册、工具和其他页面需要完整的 Consensus Lab。',
  onlyCore:
    '此文件只能运行 Raft、Paxos、ZAB、两阶段提交和哈希环。请使用完整的 Consensus Lab，或索取包含全部主题的文件。',
  note: '给网页读者的留言（可选）',
  allSubjects: '在网页中包含全部主题和代码编辑器（文件大一倍）',
  saved: '保存的运行',
  backToSaved: '返回保存的运行',
  openSubject: '运行此主题的第一个场景',
  publish: '如何获得公开链接',
});
