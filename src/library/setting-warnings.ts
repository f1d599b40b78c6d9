/** The warnings about values that do not decide a run as their author expects. */
import { describeDefaultTimeouts, describeLimitedSettings } from '#app/play/diagnosis/overridden-settings.ts';
import type { Shared } from '#app/share/shared.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import { LANGUAGE } from './input.ts';
import type { RunRecord } from './record.ts';

export function hasUsersSettings({ provenance }: Shared): boolean {
  return provenance?.hasRandomSettings !== true;
}

export function settingWarningsOf(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  { timeouts, world }: RunRecord,
): readonly string[] {
  return [
    ...describeLimitedSettings(plugin, scenario, LANGUAGE),
    ...describeDefaultTimeouts(plugin, scenario, LANGUAGE, timeouts, world),
  ];
}
