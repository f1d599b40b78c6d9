/** The parts of the load test page's form that every protocol with a load generator and `withWork` shares. */
import type { Language } from '#model/language.ts';
import type { FaultTemplate, SettingGroup } from '#model/load/load-form.ts';
import type { Setting } from '#model/protocol.ts';
import {
  LOAD_SETTINGS,
  REQUEST_SETTINGS,
  RETRY_SETTINGS,
  WORK_SETTINGS,
} from '#protocols/shared/load/node/settings.ts';
import { loadFormStrings } from '#protocols/shared/load/strings/en-form.ts';

/** All of `settings` that are not `common` are folded away. */
export function settingGroup(title: string, settings: readonly Setting[], common: readonly string[]): SettingGroup {
  return { title, common, rare: settings.map(({ key }) => key).filter((key) => !common.includes(key)) };
}

export function loadGroups(language: Language): { readonly [name in 'load' | 'clients' | 'requests']: SettingGroup } {
  const { groups } = loadFormStrings[language];
  return {
    load: settingGroup(groups.load, LOAD_SETTINGS, ['loop', 'rate', 'users', 'think']),
    clients: settingGroup(groups.clients, RETRY_SETTINGS, ['clientTimeout', 'clientRetries']),
    requests: settingGroup(groups.requests, REQUEST_SETTINGS, []),
  };
}

/** `own` are the keys of the protocol's settings that come first, such as the number of servers. */
export function workGroup(language: Language, own: readonly string[]): SettingGroup {
  return settingGroup(loadFormStrings[language].groups.servers, WORK_SETTINGS, [...own, 'serviceTime', 'workers']);
}

export function workFaults(language: Language): readonly FaultTemplate[] {
  const strings = loadFormStrings[language];
  const step = (label: (node: string) => string, verb: string) => ({
    label,
    lines: (node: string) => [`${verb} ${node}`],
  });
  return [
    ...[3, 10].map((factor): FaultTemplate => ({
      start: { label: (node) => strings.slow(node, factor), lines: (node) => [`request ${node} slowdown ${factor}`] },
      end: { label: strings.normalSpeed, lines: (node) => [`request ${node} slowdown off`] },
    })),
    { start: step(strings.crash, 'crash'), end: step(strings.restart, 'restart') },
    { start: step(strings.pause, 'pause'), end: step(strings.resume, 'resume') },
  ];
}
