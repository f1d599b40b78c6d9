/**
 * Turns `0,5` into `0.5`, because in many regions a phone's number pad has only a comma. Text such as `1,000` stays as it
 * is, because its comma may separate thousands.
 */
export function withDecimalPoint(text: string): string {
  return /^\s*[1-9]\d{0,2},\d{3}(?!\d)/.test(text) ? text : text.replace(/^(\s*\d*),(?=\d[^,.]*$)/, '$1.');
}

/** Turns `1,000` into `1000`. Use it only for whole numbers, in which a comma cannot begin a fraction. */
export function withoutThousands(text: string): string {
  return /^\s*[1-9]\d{0,2}(,\d{3})+\s*$/.test(text) ? text.replaceAll(',', '') : text;
}
