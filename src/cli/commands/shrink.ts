/** `shrink`: a run that violates a property, made small. */
import { matchName } from '#base/names.ts';
import { PROMISES } from '#checks/properties.ts';
import { shrinkRun } from '#library/fuzz.ts';
import { linkOf } from '#library/run.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { choicesOf } from '#model/trace.ts';
import { singleArgument, parseFlags } from '#cli/arguments.ts';
import { EXIT, writeJson, type Command } from '#cli/command.ts';
import { openRun } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';

const { fuzz: strings } = cli;

/** What `shrink --json` prints: sizes before and after. */
export interface ShrinkDocument {
  readonly law: string;
  readonly link: string;
  readonly events: number;
  readonly choices: number;
  readonly before: { readonly events: number; readonly choices: number };
}

export const shrink: Command = {
  usage: 'shrink <link|file> [--law LAW]',
  about: strings.shrink.about,
  options: [
    ['--law LAW', strings.shrink.options.law],
    ['--json', strings.shrink.options.json],
  ],
  async run(given, context) {
    const { values: flags, positionals } = parseFlags(given, { law: { type: 'string' }, json: { type: 'boolean' } });
    const { plugin, shared } = await openRun(context, singleArgument(positionals, cli.wrong.runOrFile));
    const wanted = flags.law === undefined ? undefined : matchName(flags.law, propertiesOf(plugin));
    const { property, trace: small } = shrinkRun(plugin, shared.trace, wanted);
    const document: ShrinkDocument = {
      law: property,
      link: await linkOf(plugin, small),
      events: small.length,
      choices: choicesOf(small),
      before: { events: shared.trace.length, choices: choicesOf(shared.trace) },
    };
    if (flags.json === true) writeJson(context, document);
    else
      context.write(
        `${strings.small(document.events, document.choices, document.before.events, document.before.choices)}\n${document.link}\n`,
      );
    return EXIT.ok;
  },
};

function propertiesOf({ properties }: ProtocolPlugin): readonly string[] {
  return [...properties.map(({ name }) => name), ...Object.values(PROMISES)];
}
