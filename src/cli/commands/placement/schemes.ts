/** `schemes`: lists the placement schemes and their settings. */
import type { Setting } from '#model/protocol.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { placementStrings } from '#placement/strings/strings.ts';
import { BadInput, defineCommand, EXIT, table, writeJson } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

export const schemes = defineCommand({
  name: 'schemes',
  about: 'Lists the placement schemes for place and move, with their settings.',
  flags: {
    json: { about: 'prints one JSON document, which includes the strengths and limits of each scheme' },
  },
  async run({ flags, positionals: [extra] }, context) {
    if (extra !== undefined) throw new BadInput(cli.wrong.tooMuch(extra, '--json'));
    const said = placementStrings[LANGUAGE];
    const listed = SCHEMES.map(({ id, source, weights, leaves, onFailure, settings }) => ({
      id,
      ...said.schemes[id]!,
      source,
      weights,
      leaves,
      onFailure,
      settings: settings.map((setting) => ({ ...setting, ...said.settings[setting.key]! })),
    }));
    if (flags.json === true) writeJson(context, { schemes: listed });
    else context.write(table(listed.map(({ id, settings, text }) => [id, defaultsOf(settings), text])));
    return EXIT.ok;
  },
});

function defaultsOf(settings: readonly Pick<Setting, 'key' | 'value'>[]): string {
  return settings.map(({ key, value }) => `${key}=${value}`).join(' ');
}
