/** `new`: writes an example protocol or the track's starter code to a file. */
import { matchName } from '#base/names.ts';
import { EXAMPLE_IDS, exampleSource } from '#hosts/own/examples.ts';
import { withSuggestion } from '#library/input.ts';
import { STARTING_CODE, TRACK_SOURCES } from '#protocols/own/track/sources.ts';
import { TRACK_STEPS } from '#model/track.ts';
import { singleArgument } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT } from '#cli/command.ts';
import { fileProblem } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';

const strings = cli.own;

const NAMES = [...EXAMPLE_IDS, ...Object.keys(TRACK_SOURCES)];

export const newFile = defineCommand({
  name: 'new',
  positionals: '<file.ts>',
  about: 'Writes the file of a new protocol, starting from an example.',
  flags: {
    from: { value: 'NAME', usage: 'optional', about: `one of ${NAMES.join(', ')} (default: broadcast)` },
  },
  async run({ flags, positionals }, context) {
    const path = singleArgument(positionals, strings.aFile);
    if (!/\.[cm]?ts$/i.test(path)) throw new BadInput(strings.needsTypeScript(path));
    const name = matchName(flags.from ?? 'broadcast', NAMES);
    const example = EXAMPLE_IDS.find((id) => id === name);
    const source =
      example === undefined ? new Map(Object.entries(TRACK_SOURCES)).get(name) : await exampleSource(example);
    if (source === undefined) throw new BadInput(withSuggestion(strings.unknownExample(name, NAMES), name, NAMES));
    try {
      context.save(path, source, { mustBeNew: true });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') throw new BadInput(strings.exists(path));
      throw new BadInput(`${path}: ${fileProblem(error, cli.wrong.noFolder)}`);
    }
    context.write(
      `${strings.written(path, name, TRACK_STEPS.find((step) => STARTING_CODE[step] === source) ?? null)}\n`,
    );
    return EXIT.ok;
  },
});
