/** Spacing and lists in Chinese text. */
import type { Language } from '#model/language.ts';

const HAN = /\p{Script=Han}/u;
const FULL_WIDTH_PUNCTUATION = /[，。、：；？！（）《》“”‘’—]/;

/**
 * A tag for templates. Chinese puts a space next to Latin letters and digits, but not next to Chinese characters or
 * punctuation, so the space around a parameter depends on its value. The text inside a parameter is never changed.
 */
export function zh(literals: TemplateStringsArray, ...values: readonly unknown[]): string {
  return values.reduce<string>(
    (text, value, index) => join(join(text, String(value)), literals[index + 1]!),
    literals[0]!,
  );
}

function join(left: string, right: string): string {
  const before = left.replace(/ +$/, '');
  const after = right.replace(/^ +/, '');
  const seam = [before.at(-1), after.at(0)];
  if (!seam.every((side): side is string => side !== undefined && side !== '\n')) return left + right;
  const chineseSides = seam.filter((side) => HAN.test(side)).length;
  if (chineseSides === 2 || seam.some((side) => FULL_WIDTH_PUNCTUATION.test(side))) return before + after;
  return chineseSides === 1 ? `${before} ${after}` : left + right;
}

/** Quotes a user's value if it is Chinese, because no space would separate it from the rest of the sentence. */
export function quoteChinese(value: string): string {
  return HAN.test(value) ? `“${value}”` : value;
}

type Items = readonly (string | number)[];

/** 'n1、n2、n3', for names and numbers. */
export function list(items: Items, none = '无'): string {
  return items.length === 0 ? none : items.join('、');
}

/** '崩溃、丢包和网络分区', or with '或'. An empty list gives ''. */
export function joinList(items: Items, conjunction: '和' | '或' = '和'): string {
  return items.length < 2 ? items.join() : zh`${items.slice(0, -1).join('、')}${conjunction}${items.at(-1)}`;
}

/** For `sentenceIn`. */
export const CHINESE = 'zh-Hans' as Language;
