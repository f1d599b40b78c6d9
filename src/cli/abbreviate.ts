/** Shortens the values in a run's summary. `--json` prints them in full. */
import type { Plain } from '#model/protocol.ts';

const MAX_VALUE_LENGTH = 40;

export function abbreviateText(text: string): string {
  // The cut must not leave half of a surrogate pair.
  return text.length <= MAX_VALUE_LENGTH ? text : `${text.slice(0, MAX_VALUE_LENGTH).replace(/\p{Cs}$/u, '')}…`;
}

/** Prints the value as JSON. A long object or list keeps the first entries that fit, as in `{"x":"1",…}`. */
export function abbreviateJson(value: Plain, room = MAX_VALUE_LENGTH): string {
  const whole = JSON.stringify(value);
  if (whole.length <= room) return whole;
  if (value === null || typeof value !== 'object') return abbreviateText(whole);
  const entries = Object.entries(value);
  const kept: string[] = [];
  for (const [key, one] of entries) {
    const label = Array.isArray(value) ? '' : `${JSON.stringify(key)}:`;
    const left = room - `{${kept.join()}${label}}`.length;
    if (JSON.stringify(one).length < left) kept.push(label + JSON.stringify(one));
    else {
      // Rather than nothing, it shows the beginning of the first entry.
      if (kept.length === 0 && left > 0) kept.push(label + abbreviateJson(one, left));
      break;
    }
  }
  return `${whole[0]}${[...kept, ...(kept.length < entries.length ? ['…'] : [])].join()}${whole.at(-1)}`;
}
