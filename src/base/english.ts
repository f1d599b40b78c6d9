/**
 * Plurals, lists and numbers for English texts. These do not use `Intl`, because its output depends on the runtime's
 * locale data, and the pure layers must produce the same text on every machine.
 */

/** The word that agrees with `count`: `plural(2, 'key')` is 'keys', and `plural(1, 'is', 'are')` is 'is'. */
export function plural(count: number, one: string, other = `${one}s`): string {
  return count === 1 ? one : other;
}

/** A count with its noun, such as '1 key' or '3000 keys'. */
export function quantity(count: number, one: string, other?: string): string {
  return `${count} ${plural(count, one, other)}`;
}

/** Like `quantity`, with thousands separators: '3,000 keys'. */
export function groupedQuantity(count: number, one: string, other?: string): string {
  return `${formatNumber(count)} ${plural(count, one, other)}`;
}

/** '1,234.568': thousands separators and at most three decimals, like `toLocaleString('en')` below 10^21. */
export function formatNumber(value: number): string {
  const sign = value < 0 || Object.is(value, -0) ? '-' : '';
  const size = Math.abs(value);
  if (size === Infinity) return `${sign}∞`;
  const [whole = '', fraction] = String(size % 1 > 0 ? roundToThousandths(size) : size).split('.');
  return `${sign}${whole.replace(/\B(?=(?:\d{3})+$)/g, ',')}${fraction === undefined ? '' : `.${fraction}`}`;
}

/** Shifts the decimal point as text, because 1.0005 * 1000 is slightly less than 1000.5. */
function roundToThousandths(value: number): number {
  const [digits, exponent] = value.toExponential().split('e');
  return Math.round(Number(`${digits}e${Number(exponent) + 3}`)) / 1_000;
}

/** '17%', '2.5%' or '<0.1%' for a share from 0 to 1. Trailing zeros are dropped. Chinese writes percentages the same way. */
export function percent(share: number, decimals = share < 0.1 ? 1 : 0): string {
  const scale = 10 ** decimals;
  const rounded = Math.round(share * (100 * scale)) / scale;
  return rounded === 0 && share > 0 ? `<${1 / scale}%` : `${rounded}%`;
}

/** 'a, b and c', or 'a, b or c'. An empty list gives ''. */
export function joinList(items: readonly (string | number)[], conjunction: 'and' | 'or' = 'and'): string {
  return items.length < 2 ? items.join() : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;
}

/** '640 ms' or '1.7 s'. */
export function roughDuration(millis: number): string {
  return millis < 1_000 ? `${millis} ms` : `${Math.round(millis / 100) / 10} s`;
}

/** '1500 ms' or '15 s'. */
export function exactDuration(millis: number): string {
  return millis > 0 && millis % 1_000 === 0 ? `${millis / 1_000} s` : `${millis} ms`;
}

export function capitalise(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}
