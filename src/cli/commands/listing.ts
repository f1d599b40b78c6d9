/** The `scenarios`, `rules` and `settings` commands, which list the choices for one protocol or for all of them. */
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { offeredSettings } from '#model/presets.ts';
import { listedScenarios } from '#model/scenario-preset.ts';
import type { Setting } from '#model/protocol.ts';
import { BadInput, defineCommand, pluginsOf, EXIT, table, writeJson, type Command } from '#cli/command.ts';
import { JSON_FLAG } from '#cli/flags.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

interface Listing<Item extends object> {
  readonly name: string;
  readonly about: string;
  readonly items: (plugin: ProtocolPlugin) => readonly Item[];
  /** The columns that follow the protocol's name. */
  readonly columns: (item: Item) => readonly string[];
}

function listing<Item extends object>({ name, about, items, columns }: Listing<Item>): Command {
  return defineCommand({
    name,
    positionals: '[<protocol>]',
    about,
    flags: { json: JSON_FLAG },
    async run({ flags, positionals: [protocol, extra] }, context) {
      if (extra !== undefined) throw new BadInput(cli.wrong.tooMuchFor(extra, name));
      const listed = (await pluginsOf(context, protocol)).flatMap((plugin) =>
        items(plugin).map((item) => ({
          protocol: shortName(plugin.protocol.name),
          item,
        })),
      );
      if (flags.json === true)
        writeJson(context, { [name]: listed.map(({ protocol: of, item }) => ({ protocol: of, ...item })) });
      else context.write(table(listed.map(({ protocol: of, item }) => [of, ...columns(item)])));
      return EXIT.ok;
    },
  });
}

export const scenarios = listing({
  name: 'scenarios',
  about: 'Lists the built-in scenarios and what to watch for in each.',
  items: ({ scenarios, strings: { [LANGUAGE]: said } }) =>
    listedScenarios({ scenarios }).map(({ id, until, violates }) => ({
      id,
      ...said.scenarios[id]!,
      until,
      breaks: violates,
    })),
  columns: ({ id, title, watch }) => [id, title, watch],
});

export const rules = listing({
  name: 'rules',
  about: 'Lists the rules that you can switch off with --off.',
  items: ({ rules: all, strings: { [LANGUAGE]: said } }) =>
    all.map(({ id, source, guards }) => ({ id, ...said.rules[id]!, source, guards })),
  columns: ({ id, title, source }) => [id, title, source],
});

export const settings = listing({
  name: 'settings',
  about: 'Lists the settings that you can change with --set.',
  items: ({ protocol, strings: { [LANGUAGE]: said } }) =>
    offeredSettings(protocol.settings).map(({ later: _, replyWithin: __, expiry: ___, ...setting }) => ({
      ...setting,
      title: said.settings[setting.key]?.title ?? '',
      text: said.settings[setting.key]?.text ?? '',
    })),
  columns: (setting) => [`${setting.key}=${setting.value}`, valuesOf(setting), titleWithNames(setting)],
});

function titleWithNames({ title, also }: Setting & { readonly title: string }): string {
  return also === undefined ? title : cli.alsoNamed(title, also);
}

function valuesOf(setting: Setting): string {
  if (setting.kind === 'number') return cli.range(setting.min, setting.max, setting.unit);
  return setting.kind === 'choice' ? setting.options.join(' | ') : setting.kind;
}
