/** `shrink`: a run that breaks a law, made small. */
import { matchName } from '#base/names.ts';
import { PROMISES } from '#checks/properties.ts';
import { shortenRun } from '#library/fuzz.ts';
import { linkOf } from '#library/run.ts';
import type { Exhibit } from '#model/plugin.ts';
import { choicesOf } from '#model/trace.ts';
import { singleArgument, parsed } from '#cli/arguments.ts';
import { EXIT, writeJson, type Command } from '#cli/command.ts';
import { openRun } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';

const { fuzz: words } = cli;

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
  about: words.shrink.about,
  options: [
    ['--law LAW', words.shrink.options.law],
    ['--json', words.shrink.options.json],
  ],
  async run(given, context) {
    const { values: flags, positionals } = parsed(given, { law: { type: 'string' }, json: { type: 'boolean' } });
    const { exhibit, shared } = await openRun(context, singleArgument(positionals, cli.wrong.runOrFile));
    const wanted = flags.law === undefined ? undefined : matchName(flags.law, lawsOf(exhibit));
    const { law, trace: small } = shortenRun(exhibit, shared.trace, wanted);
    const document: ShrinkDocument = {
      law,
      link: await linkOf(exhibit, small),
      events: small.length,
      choices: choicesOf(small),
      before: { events: shared.trace.length, choices: choicesOf(shared.trace) },
    };
    if (flags.json === true) writeJson(context, document);
    else
      context.write(
        `${words.small(document.events, document.choices, document.before.events, document.before.choices)}\n${document.link}\n`,
      );
    return EXIT.ok;
  },
};

function lawsOf({ laws }: Exhibit): readonly string[] {
  return [...laws.map(({ name }) => name), ...Object.values(PROMISES)];
}
