import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';
import type { chunksStrings } from '#ui/run/panels/kinds/chunks/strings/en.ts';

export const table = translate<typeof chunksStrings>('chunks', {
  files: '文件',
  noFiles: '还没有文件。',
  metadata: '元数据',
  upload: '上传',
  chunksOf: (name) => zh`${name} 的数据块`,
  legend: '图例',
  states: {
    stored: '已存储',
    shared: '此前已存储',
    pending: '传输中',
    corrupt: '已损坏',
    missing: '缺失',
    garbage: '垃圾',
  },
});
