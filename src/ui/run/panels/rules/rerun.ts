/** What the controls for rules and settings do to the run. The code that replays it is loaded on first use. */
import type { Lab } from '#app/lab.ts';
import type { Change } from '#app/play/compare/change-run.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Action } from '#model/story/guide.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { withPreset } from '#model/presets.ts';
import type { Plain, RuleId, Setting } from '#model/protocol.ts';
import { followingTimeouts } from '#model/typed-settings.ts';
import type { Scenario } from '#model/trace.ts';

type Config = Scenario['config'];

export function withRuleToggled({ off }: Scenario, rule: RuleId): Pick<Scenario, 'off'> {
  return { off: off.includes(rule) ? off.filter((id) => id !== rule) : [...off, rule] };
}

/** Keeps only the settings that differ from their defaults. The setting may be the one that chooses the product. */
export function withSetting(plugin: ProtocolPlugin, config: Config, setting: Setting, next: Plain): Config {
  const { key, value, overriddenBy = key } = setting;
  if (key === plugin.presets?.setting.key) return withPreset(plugin, config, String(next));
  const {
    [key]: _,
    [overriddenBy]: __,
    ...rest
  } = { ...config, ...followingTimeouts(plugin.protocol.settings, config, { [key]: next }) };
  return next === value ? rest : { ...rest, [key]: next };
}

export async function rerun(lab: Lab, change: Change, show?: () => Promise<void>): Promise<void> {
  const { changeRun } = await import('#app/play/compare/change-run.ts');
  await changeRun(lab, change, show);
}

/** If a guide's task asks for the value, this completes the task. A lesson notices that by itself. */
export async function changeSetting(lab: Lab, setting: Setting, value: Plain): Promise<void> {
  const { plugin } = lab.store.getState();
  const { activity, isFreePlay } = controllerOf(lab);
  const task =
    activity.kind === 'guide' && !isFreePlay ? findTaskAction(lab, `set ${setting.key} ${String(value)}`) : null;
  await (task?.() ??
    rerun(lab, ({ config }) => ({ config: withSetting(plugin, config, setting, value), entered: setting.key })));
}

/** Returns a function that performs the open task's action with this line, or null if the task offers none. */
export function findTaskAction(lab: Lab, line: string): (() => Promise<void>) | null {
  const { guide } = controllerOf(lab);
  const actions = guide?.guide.tasks[guide.standing.task]?.actions ?? [];
  const offer = guide?.store.getState().offers.find(({ action }) => includesLine(actions[action]!, line));
  return offer === undefined ? null : () => guide!.act(offer);
}

export function includesLine({ does }: Action, line: string): boolean {
  return does.split('; ').includes(line);
}
