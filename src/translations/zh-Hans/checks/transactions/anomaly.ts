import type { anomalyStrings } from '#checks/transactions/strings/strings.ts';
import { translate } from '#model/translation.ts';
import { zh } from '#translations/zh-Hans/zh-text.ts';

type Said = (who: readonly string[], key: string, values: readonly string[]) => string;

const CYCLES = {
  G0: '写依赖环',
  G1c: '循环信息流',
  'G-single-item': '读偏斜',
  'G-nonadjacent-item': '含不相邻反依赖的环',
  'G2-item': '反依赖环',
};

const cycleTitles = Object.entries(CYCLES).flatMap(([name, title]): [string, string][] => [
  [name, title],
  [`${name}-process`, `${title}，涉及进程内顺序`],
  [`${name}-realtime`, `${title}，涉及实时顺序`],
]);

const ORDER: Record<'process' | 'realtime', Said> = {
  process: ([a, b]) => zh`在同一进程中，${a} 结束后 ${b} 才开始`,
  realtime: ([a, b]) => zh`${a} 结束后 ${b} 才开始`,
};
const unread: Said = ([a, b], key, [, next]) => zh`${a} 读取 ${key} 时没有读到 ${b} 追加的 ${next}`;

export const table = translate<typeof anomalyStrings>('anomaly', {
  nil: 'nil',
  undecided: { unrelated: '没有事务观察到其他事务的结果', limit: '查找依赖环时达到了搜索上限' },
  titles: {
    ...Object.fromEntries(cycleTitles),
    'duplicate-elements': '列表中有重复元素',
    'cyclic-versions': '版本顺序成环',
    'garbage-read': '读到从未写入的值',
    'incompatible-order': '各次读到的元素顺序不一致',
    'dirty-update': '基于已中止的写入做更新',
    G1a: '读到已中止的写入',
    G1b: '读到中间值',
    'future-read': '读到本事务之后才写入的值',
    internal: '事务自相矛盾',
    'lost-update': '更新丢失',
    'no-serial-order': '任何顺序都无法解释全部读取结果',
    'no-serial-order-realtime': '任何实时顺序都无法解释全部读取结果',
  },
  evidence: {
    'duplicate-elements': ([a], key, [list, twice]) => zh`${a} 读到 ${key} = ${list}，其中 ${twice} 出现了不止一次`,
    'cyclic-versions': (who, key, values) =>
      values.length === 1
        ? zh`${who[0]} 先读到 ${key} = ${values[0]}，之后自己才写入这个值`
        : who.length === 1
          ? zh`${who[0]} 向 ${key} 先追加 ${values[0]}，再追加 ${values[1]}，但两者出现的顺序正好相反`
          : `${who.map((one, at) => zh`${one} 读到 ${key} = ${values.at(at - 1)} 后写入 ${values[at]}`).join('，')}：无论版本怎样排序，都不可能出现这种情况`,
    'garbage-read': ([a], key, values) =>
      zh`${a} 读到 ${key} = ${values[0]}，但没有事务向 ${key} 写入过 ${values.at(-1)}`,
    'incompatible-order': ([a, b], key, [one, other]) =>
      zh`${a} 读到 ${key} = ${one}，${b} 读到 ${other}：两者都不是对方的前缀`,
    'dirty-update': ([a, b], key, [aborted, next]) =>
      zh`${a} 已中止，但它向 ${key} 追加的 ${aborted} 留了下来，${b} 又在其后追加了 ${next}`,
    G1a: ([a, b], key, values) => zh`${a} 读到 ${key} = ${values[0]}，但写入 ${values.at(-1)} 的 ${b} 已中止`,
    G1b: ([a, b], key, values) =>
      zh`${a} 读到 ${key} = ${values[0]}，但 ${b} 写入 ${values.at(-1)} 之后又写了一次 ${key}`,
    'future-read': ([a], key, [list, value]) => zh`${a} 读到 ${key} = ${list}，之后才追加 ${value}`,
    internal: ([a], key, [found, expected]) =>
      zh`${a} 读到 ${key} = ${found}，但按它自己之前的读写，应该是 ${expected}`,
    'no-serial-order': () => '无论事务怎样排序，都无法解释它们读到的全部结果',
    'no-serial-order-realtime': ([a]) => zh`任何符合实际时间先后的顺序，都无法解释到 ${a} 结束为止读到的全部结果`,
    'lost-update': ([a, b], key, [value]) =>
      zh`${a} 和 ${b} 读到的 ${key} 最新值都是 ${value}，随后又都写了这个键：其中一个没有看到另一个的更新`,
  },
  steps: {
    'list-append': {
      ww: ([a, b], key, [old, next]) => zh`${a} 向 ${key} 追加 ${old} 之后，${b} 追加了 ${next}`,
      wr: ([a, b], key, [value]) => zh`${b} 读到了 ${a} 向 ${key} 追加的 ${value}`,
      rw: unread,
      rwProcess: unread,
      rwRealtime: unread,
      ...ORDER,
    },
    'rw-register': {
      ww: ([a, b], key, [old, next]) => zh`${b} 用 ${next} 覆盖了 ${a} 写入的 ${key} = ${old}`,
      wr: ([a, b], key, [value]) => zh`${b} 读到了 ${a} 写入的 ${key} = ${value}`,
      rw: ([a, b], key, [old, next]) => zh`${a} 读到 ${key} = ${old}，而 ${b} 用 ${next} 覆盖了这个值`,
      rwProcess: ([a, b], key, [old, next]) =>
        zh`${a} 读到 ${key} = ${old}，而 ${b} 写入 ${next} 之前，同一进程已经观察到 ${old}`,
      rwRealtime: ([a, b], key, [old, next]) =>
        zh`${a} 读到 ${key} = ${old}，而写入 ${next} 的 ${b} 开始之前，已有事务观察到 ${old}`,
      ...ORDER,
    },
  },
});
