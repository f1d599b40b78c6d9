/** The tables of a protocol's client commands, settings, rules and properties. */
import { offeredSettings } from '#model/presets.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Setting } from '#model/protocol.ts';
import { clientCommandRows } from './client-commands.ts';
import { code, type Row } from './markdown.ts';
import { cited } from './references.ts';

export interface ProtocolTable {
  readonly title: string;
  /** A paragraph above the table. */
  readonly note?: string;
  readonly heads: Row;
  readonly rows: readonly Row[];
}

export function protocolTables({ protocol, strings, rules, properties, commands }: ProtocolPlugin): ProtocolTable[] {
  const says = strings[FIXED_LANGUAGE];
  const describe = ({ title, text }: { title: string; text: string }): string => `**${title}.** ${text}`;
  return [
    { title: 'Client commands', heads: ['command', 'what it does'], rows: clientCommandRows(commands) },
    {
      title: 'Settings',
      note: 'These are the defaults of a new run. Scenarios can set other values.',
      heads: ['name', 'default', 'values', ''],
      rows: offeredSettings(protocol.settings).map((setting) => [
        [setting.key, ...(setting.also ?? [])].map((name) => code(name)).join(' or '),
        code(String(setting.value) || '(empty)'),
        valuesOf(setting),
        describe(says.settings[setting.key]!),
      ]),
    },
    {
      title: 'Rules that can be switched off',
      heads: ['name', '', 'source', 'properties it protects'],
      rows: rules.map(({ id, source, guards }) => [
        code(id),
        describe(says.rules[id]!),
        cited(source),
        guards.map((property) => code(property)).join(', '),
      ]),
    },
    {
      title: 'Properties',
      heads: ['name', '', 'source'],
      rows: properties
        .filter(({ kind }) => kind === 'always')
        .map(({ name, source }) => [code(name), describe(says.properties[name]!), cited(source)]),
    },
  ];
}

function valuesOf(setting: Setting): string {
  if (setting.kind === 'number') return `${setting.min} to ${setting.max} ${setting.unit}`.trim();
  if (setting.kind === 'switch') return '`true`, `false`';
  return setting.kind === 'choice' ? setting.options.map((option) => code(option)).join(', ') : 'text';
}
