/** Warnings about values that do not decide the run as their author expects, because another setting overrides them. */
import type { Timeout } from '#checks/timeouts.ts';
import { envOf } from '#kernel/initial-world.ts';
import { changedSettings, raisedTimes } from '#model/changed-settings.ts';
import type { Language } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { formSettings, presetIn } from '#model/presets.ts';
import type { NodeId, Plain, Setting } from '#model/protocol.ts';
import { reaches } from '#model/reach.ts';
import { settingValue } from '#model/setting-value.ts';
import type { Scenario } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { settingsError } from '#checks/fuzz/settings-error.ts';
import { serversIn } from '#model/servers.ts';
import { SETTING_KEYS } from '#model/setting-names.ts';
import { diagnosisStrings } from './strings/en.ts';

type Config = Scenario['config'];

/** The values that another setting, the number of servers or a limit of the lab has replaced. */
export function describeLimitedSettings(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  language: Language,
  names = SETTING_KEYS,
): readonly string[] {
  const { protocol, valuesInForce } = plugin;
  const capped = protocol.settings.flatMap((setting) => {
    if (setting.kind !== 'number') return [];
    const { key, modelledUpTo: most = Infinity } = setting;
    const asked = Number(scenario.config[key]);
    return asked > most ? [diagnosisStrings[language].capped(names.name(key), asked, most)] : [];
  });
  if (valuesInForce === undefined || settingsError(plugin, scenario) !== null) return capped;
  const env = envOf(protocol, scenario, scenario.servers[0]!);
  const changed = changedSettings(plugin, scenario).map(({ key }) => key);
  const limited = valuesInForce(env).flatMap((inForce) => {
    const { key, value, needs } = inForce;
    const asked = Number(env.config[key]);
    if (value === asked || !(changed.includes(key) || (needs !== null && changed.includes(needs[0])))) return [];
    const isTime = protocol.settings.some((one) => one.key === key && one.kind === 'number' && one.unit === 'ms');
    // The user did not choose the default, so it is no reason to undo the setting that limits it.
    const hasRemedy = needs !== null && changed.includes(key) && accepts(plugin, scenario, ...needs);
    return [diagnosisStrings[language].limited(inForce, asked, isTime, hasRemedy, names)];
  });
  return [...capped, ...limited];
}

function accepts(plugin: ProtocolPlugin, scenario: Scenario, key: string, value: Plain): boolean {
  const setting = plugin.protocol.settings.find((one) => one.key === key)!;
  const config = { ...scenario.config, [key]: value };
  if (settingValue(setting, value) === undefined) return false;
  // If the nodes follow from the settings, the present ones may not be those that would have to start.
  return plugin.protocol.nodes !== undefined || settingsError(plugin, { ...scenario, config }) === null;
}

/** The settings that have no effect together with the others. Without `typed`, all the changed ones are examined. */
export function describeUnusedSettings(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  language: Language,
  typed?: readonly string[],
  names = SETTING_KEYS,
): readonly string[] {
  const { protocol, presets, settingConditions } = plugin;
  if (settingsError(plugin, scenario) !== null) return [];
  const env = envOf(protocol, scenario, scenario.servers[0]!);
  const settings =
    typed === undefined
      ? changedSettings(plugin, scenario)
      : protocol.settings.filter(({ key, also = [] }) => [key, ...also].some((name) => typed.includes(name)));
  // An option of the chosen product is closer to what was meant than another product.
  const others = [
    ...formSettings(plugin, env.config),
    ...(presets ? [{ setting: presets.setting, value: presetIn(presets, env.config) }] : []),
  ];
  const replaced = plugin.valuesInForce?.(env) ?? [];
  return settings.flatMap(({ key, value, overriddenBy }) => {
    // A form may list a setting merely because it was changed, as the import of a configuration file does.
    const base = typed === undefined ? env.config : { ...env.config, [key]: value };
    const applies = (config: Config): boolean =>
      presets === undefined
        ? (settingConditions?.[key]?.(config, env.servers) ?? true)
        : [presets.setting, ...presets.settingsFor(config)].some((one) => one.key === key);
    if (applies(base) || replaced.some((one) => one.key === key)) return [];
    const remedy = others
      .filter(({ setting }) => setting.key !== key)
      .flatMap(({ setting, value: now }) => {
        const options = setting.key === overriddenBy ? [setting.value] : optionsOf(setting);
        return options.map((needed) => ({ key: setting.key, now, needed }));
      })
      .find((one) => applies({ ...base, [one.key]: one.needed }) && accepts(plugin, scenario, one.key, one.needed));
    const other = remedy && {
      now: names.entry(remedy.key, remedy.now),
      needed: names.entry(remedy.key, remedy.needed),
    };
    return [diagnosisStrings[language].unused(names.name(key), other ?? null)];
  });
}

function optionsOf(setting: Setting): readonly Plain[] {
  return setting.kind === 'choice' ? setting.options : setting.kind === 'switch' ? [true, false] : [];
}

/** The timeouts that have ended an operation at their defaults, although the user has raised another time. `world` is the latest one. */
export function describeDefaultTimeouts(
  plugin: ProtocolPlugin,
  scenario: Scenario,
  language: Language,
  timeouts: readonly Timeout[],
  world: World,
  names = SETTING_KEYS,
): readonly string[] {
  const endedBy = ({ key, value }: Setting): readonly Timeout[] =>
    timeouts.filter(({ limits }) => limits.some((limit) => limit.key === key && limit.value === value));
  const expired = plugin.protocol.settings.filter((setting) => endedBy(setting).length > 0);
  const raised = expired.length === 0 ? [] : raisedTimes(plugin, scenario);
  if (raised.length === 0) return [];
  const isBlocked = hasFailedClient(world, scenario) && plugin.waitsForFailedClients?.(scenario) === true;
  return expired.map((setting) => {
    const clients = new Set(endedBy(setting).map(({ client }) => client));
    const canWait =
      !isBlocked && [...clients].some((client) => areConnected(world, [client, ...serversIn(world, scenario)]));
    return diagnosisStrings[language].defaultTimeout(
      names.name(setting.key),
      Number(setting.value),
      raised.map(names.name),
      canWait,
    );
  });
}

/** A client that has restarted no longer knows what it held. */
function hasFailedClient(world: World, scenario: Scenario): boolean {
  const servers = serversIn(world, scenario);
  return Object.entries(world.nodes).some(
    ([node, { boots }]) => !servers.includes(node) && (boots > 1 || !areConnected(world, [node, ...servers])),
  );
}

/** Otherwise a fault still lasts, and the request might time out however long it waited. */
function areConnected(world: World, nodes: readonly NodeId[]): boolean {
  return nodes.every((from) => nodes.every((to) => from === to || reaches(world, from, to)));
}
