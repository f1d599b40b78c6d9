/** Presets let one protocol imitate several products. A setting chooses the product, and with it the settings that apply. */
import type { Plain, Setting } from './protocol.ts';

type Config = { readonly [key: string]: Plain };

export interface Presets {
  /** The setting that chooses the preset. */
  readonly setting: Extract<Setting, { readonly kind: 'choice' }>;
  /** The other settings that have an effect in this configuration, each with the default that the preset gives it. */
  readonly settingsFor: (config: Config) => readonly Setting[];
}

interface Plugin {
  readonly protocol: { readonly settings: readonly Setting[] };
  readonly presets?: Presets | undefined;
}

export function presetIn({ setting }: Presets, config: Config): string {
  return String(config[setting.key] ?? setting.value);
}

/** Leaves out the settings for old runs, unless `config` has their old value. */
export function offeredSettings(settings: readonly Setting[], config: Config = {}): readonly Setting[] {
  return settings.filter(({ key, value, forOldRuns }) => forOldRuns !== true || (config[key] ?? value) !== value);
}

/** The settings that a form shows, with their values. A setting that has the protocol's default has the preset's default. */
export function formSettings(
  { protocol, presets }: Plugin,
  config: Config,
): readonly { readonly setting: Setting; readonly value: Plain }[] {
  return offeredSettings(presets?.settingsFor(config) ?? protocol.settings, config).map((setting) => {
    const general = protocol.settings.find(({ key }) => key === setting.key)!.value;
    const given = config[setting.key] ?? general;
    return { setting: withoutPlaceholder(setting, general), value: given === general ? setting.value : given };
  });
}

/** An option that stands for the preset's default would only jump to that default. */
function withoutPlaceholder(setting: Setting, general: Plain): Setting {
  if (setting.kind !== 'choice' || setting.value === general) return setting;
  return { ...setting, options: setting.options.filter((option) => option !== general) };
}

/** Chooses another preset. A changed setting is kept only if the new preset has it too, with the same default. */
export function withPreset(plugin: Plugin, config: Config, preset: string): Config {
  const { setting: choice, settingsFor } = plugin.presets!;
  const next = settingsFor({ ...config, [choice.key]: preset });
  const kept = formSettings(plugin, config).filter(
    ({ setting, value }) =>
      value !== setting.value && next.some((other) => other.key === setting.key && other.value === setting.value),
  );
  return { [choice.key]: preset, ...Object.fromEntries(kept.map(({ setting, value }) => [setting.key, value])) };
}
