/** `shrink`: reduces a run that violates a property to a smaller one. */
import { matchName } from '#base/names.ts';
import { AUDIT } from '#checks/audit-requests.ts';
import { PROMISES } from '#checks/properties.ts';
import { shrinkRun } from '#library/fuzz.ts';
import { linkOfFinding } from '#library/run.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { choicesOf } from '#model/trace.ts';
import { singleArgument } from '#cli/arguments.ts';
import { defineCommand, EXIT, writeJson } from '#cli/command.ts';
import { JSON_FLAG } from '#cli/flags.ts';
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

export const shrink = defineCommand({
  name: 'shrink',
  positionals: '<link|file>',
  about: 'Shrinks a failing run: finds the same violation with fewer choices, nodes, settings and events.',
  flags: {
    law: {
      value: 'PROPERTY',
      usage: 'optional',
      about: 'the property to shrink for, if the run violates several (default: the first one violated)',
    },
    json: JSON_FLAG,
  },
  async run({ flags, positionals }, context) {
    const { plugin, shared } = await openRun(context, singleArgument(positionals, cli.wrong.runOrFile));
    const wanted = flags.law === undefined ? undefined : matchName(flags.law, propertiesOf(plugin));
    const { property, trace: small } = await shrinkRun(plugin, shared.trace, wanted);
    const document: ShrinkDocument = {
      law: property,
      link: await linkOfFinding(plugin, small),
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
});

function propertiesOf({ properties }: ProtocolPlugin): readonly string[] {
  return [...properties.map(({ name }) => name), ...Object.values(PROMISES), AUDIT];
}
