/** `schemes`: the ways to place keys that the lab knows, each with its settings. */
import type { Setting } from '#model/protocol.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { parseFlags } from '#cli/arguments.ts';
import { BadInput, EXIT, table, writeJson, type Command } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

export const schemes: Command = {
  usage: 'schemes',
  about: cli.place.schemes.about,
  options: [['--json', cli.place.schemes.json]],
  async run(given, context) {
    const {
      values: flags,
      positionals: [extra],
    } = parseFlags(given, { json: { type: 'boolean' } });
    if (extra !== undefined) throw new BadInput(cli.wrong.tooMuch(extra, '--json'));
    const said = placementStrings[LANGUAGE];
    const listed = SCHEMES.map(({ id, source, weights, leaves, settings }) => ({
      id,
      ...said.schemes[id]!,
      source,
      weights,
      leaves,
      settings: settings.map((setting) => ({ ...setting, ...said.settings[setting.key]! })),
    }));
    if (flags.json === true) writeJson(context, { schemes: listed });
    else context.write(table(listed.map(({ id, settings, text }) => [id, defaultsOf(settings), text])));
    return EXIT.ok;
  },
};

function defaultsOf(settings: readonly Pick<Setting, 'key' | 'value'>[]): string {
  return settings.map(({ key, value }) => `${key}=${value}`).join(' ');
}
