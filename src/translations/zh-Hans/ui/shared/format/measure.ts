import { translate } from '#model/translation.ts';
import type { measureStrings } from '#ui/shared/format/strings/en.ts';

const trimmed = (value: number, digits: number): string => String(Number(value.toFixed(digits)));

export const table = translate<typeof measureStrings>('measure', {
  duration: (millis) => {
    const whole = Math.round(millis);
    if (Math.abs(whole) < 1_000) return `${whole} ms`;
    if (Math.abs(whole) < 120_000) return `${trimmed(whole / 1_000, 3)} s`;
    return `${Math.floor(whole / 60_000)} min ${Math.round((whole % 60_000) / 1_000)} s`;
  },
  clock: (millis) => `${(millis / 1_000).toFixed(3)} s`,
  bytes: (count) => {
    if (count < 1_000) return `${count} B`;
    if (count < 1_000_000) return `${trimmed(count / 1_000, count < 10_000 ? 1 : 0)} kB`;
    return `${trimmed(count / 1_000_000, 1)} MB`;
  },
  ratio: (count, by) => (by === 0 ? '–' : trimmed(count / by, count / by < 10 ? 1 : 0)),
});
