import { translate } from '#model/translation.ts';
import type { multiPrimaryErrorStrings } from '#protocols/multi-primary/strings/errors.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

export const table = translate<typeof multiPrimaryErrorStrings>('multiPrimaryError', {
  usage: {
    get: '需要一个键，例如 get x',
    put: '需要一个键和一个值，例如 put x 1',
    delete: '需要一个键，例如 delete x',
    increment: '需要一个键，后面可以跟数量，例如 increment tickets 5',
    decrement: '需要一个键，后面可以跟数量，例如 decrement tickets 2',
    add: '需要一个键和一个元素，例如 add cart milk',
    remove: '需要一个键和一个元素，例如 remove cart milk',
  },
  notAnAmount: (word, max) => zh`“${word}”不是有效的数量，请使用 1 到 ${max} 之间的整数`,
  tooManyElements: (key, most) => zh`计划在集合“${key}”中使用了超过 ${most} 个不同的元素，请把它们分到多个集合中`,
  noStartingDisks: '多主复制的节点启动时磁盘是空的，请在计划中用请求写入初始值',
});
