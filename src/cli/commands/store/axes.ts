/** Reads the values of `--sweep`. */
import { matchSettingName } from '#base/names.ts';
import { splitList } from '#cli/arguments.ts';
import { BadInput } from '#cli/command.ts';
import { steps } from '#cli/measure/setup.ts';
import { storeEnglish } from '#cli/strings/en-store.ts';
import { badInputOf, strings as library } from '#library/input.ts';
import type { SweepValue, SweepValues } from '#library/measure-types.ts';
import { designNamed } from '#library/measure.ts';
import { MAX_SWEEP_RUNS, type Axes } from '#library/sweep.ts';
import { offeredSettings } from '#model/presets.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setting } from '#model/protocol.ts';
import { settingValue } from '#model/setting-value.ts';
import type { Scenario } from '#model/trace.ts';

const strings = storeEnglish.sweep;

/** Throws BadInput. */
export function axesOf(plugin: ProtocolPlugin, flags: readonly string[] = []): Axes {
  const { settings } = plugin.protocol;
  const known = ['design', ...offeredSettings(settings).map(({ key }) => key)];
  const axes = new Map<string, readonly SweepValue[]>();
  for (const flag of flags) {
    const [typed = '', list] = flag.split(/=(.*)/s);
    const key = matchSettingName(typed.trim(), known);
    const setting = settings.find((one) => one.key === key);
    if (/^seeds?$/i.test(key)) throw new BadInput(strings.seed);
    if (setting === undefined && key !== 'design') throw badInputOf({ kind: 'unknown-setting', name: key, known });
    if (axes.has(key)) throw new BadInput(strings.twice(key));
    const words = list === undefined ? choicesOf(plugin, setting) : splitList(list).filter((word) => word !== '');
    if (words.length === 0) throw new BadInput(strings.noValues(key));
    const values = words.flatMap((word) =>
      setting === undefined ? designNamed(plugin, word).id : valuesIn(setting, word),
    );
    axes.set(key, [...new Set(values)]);
  }
  return Object.fromEntries(axes);
}

/**
 * Leaves out the points at which a setting that `--sweep` named without values has an option that the other settings rule
 * out. `settingsAt` gives the complete settings of a point.
 */
export function possiblePoints(
  { protocol: { settings } }: ProtocolPlugin,
  flags: readonly string[],
  points: readonly SweepValues[],
  settingsAt: (values: SweepValues) => Scenario['config'],
): readonly SweepValues[] {
  const keys = settings.map(({ key }) => key);
  const bare = flags.filter((flag) => !flag.includes('=')).map((flag) => matchSettingName(flag.trim(), keys));
  return points.filter((point) =>
    settings.every((setting) => {
      const { [setting.key]: option, ...others } = point;
      const need =
        setting.kind === 'choice' && bare.includes(setting.key) ? setting.needs?.[String(option)] : undefined;
      return need === undefined || settingsAt(others)[need[0]] === need[1];
    }),
  );
}

function choicesOf({ measurable }: ProtocolPlugin, setting: Setting | undefined): readonly string[] {
  if (setting === undefined) return (measurable!.designs ?? []).map(({ id }) => id);
  if (setting.kind === 'switch') return ['false', 'true'];
  return setting.kind === 'choice' ? setting.options : [];
}

function valueOf(setting: Setting, word: string): SweepValue {
  const value = settingValue(setting, word);
  if (value === undefined) throw badInputOf({ kind: 'bad-setting', setting, value: word });
  return value as SweepValue;
}

/** `word` is one value, or a range such as `500..4500:500`. The default step is 1. */
function valuesIn(setting: Setting, word: string): readonly SweepValue[] {
  const [, first, last, stepText = '1'] = /^(.+?)\.\.(.+?)(?::(.+))?$/.exec(word) ?? [];
  if (setting.kind !== 'number' || first === undefined) return [valueOf(setting, word)];
  const [from, to] = [Number(valueOf(setting, first)), Number(valueOf(setting, last!))];
  const step = Number(settingValue({ ...setting, min: 0, max: Infinity }, stepText));
  if (!(step > 0 && from <= to)) throw new BadInput(strings.notARange(word));
  const length = Math.floor((to - from) / step + 1e-9) + 1;
  if (length > MAX_SWEEP_RUNS) throw new BadInput(library.sweep.tooLarge(length, MAX_SWEEP_RUNS));
  if (length > MAX_WITHOUT_STEP && !word.includes(':')) throw new BadInput(strings.needsStep(word, length));
  return steps(from, step, length);
}

/** A longer range without a step is probably a mistake, and could take hours. */
const MAX_WITHOUT_STEP = 50;
