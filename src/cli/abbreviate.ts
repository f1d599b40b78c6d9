/** Shortens the values in a run's summary. `--json` prints them in full. */
import type { Plain } from '#model/protocol.ts';

const MAX_VALUE_LENGTH = 40;

export function abbreviateText(text: string): string {
  // The cut must not leave half of a surrogate pair.
  return text.length <= MAX_VALUE_LENGTH ? text : `${text.slice(0, MAX_VALUE_LENGTH).replace(/\p{Cs}$/u, '')}…`;
}

/** Prints the value as JSON. A long object or list keeps the first entries that fit, as in `{"x":"1",…}`. */
export function abbreviateJson(value: Plain): string {
  const whole = JSON.stringify(value);
  if (whole.length <= MAX_VALUE_LENGTH) return whole;
  if (value === null || typeof value !== 'object') return abbreviateText(whole);
  let kept = '';
  for (const [key, one] of Object.entries(value)) {
    const entry = `${Array.isArray(value) ? '' : `${JSON.stringify(key)}:`}${JSON.stringify(one)},`;
    if (kept.length + entry.length > MAX_VALUE_LENGTH) break;
    kept += entry;
  }
  return `${whole[0]}${kept}…${whole.at(-1)}`;
}
