/** `replay`: replays the run of a link or file; differs means that it went another way here. */
import { encodeLink } from '#app/share/codec.ts';
import { replaying } from '#app/share/replaying.ts';
import { signature } from '#app/share/signature.ts';
import { explain } from '#app/share/strings/strings.ts';
import { badInputOf } from '#library/input.ts';
import { RunRecord } from '#library/record.ts';
import { singleArgument, parsed } from '#cli/arguments.ts';
import { EXIT, type Command } from '#cli/command.ts';
import { printReport } from '#cli/document.ts';
import { openRun } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

export const replay: Command = {
  usage: 'replay <link|file>',
  about: cli.commands.replay.about,
  options: [['--json', cli.commands.replay.options.json]],
  async run(words, context) {
    const { values: flags, positionals } = parsed(words, { json: { type: 'boolean' } });
    const { exhibit, shared } = await openRun(context, singleArgument(positionals, cli.wrong.runOrFile));
    const { scenario } = shared.trace;
    const record = new RunRecord(exhibit, scenario);
    const run = replaying(exhibit, shared);
    let next = run.next();
    for (; next.done !== true; next = run.next()) record.add(next.value);
    const { trace, flaw } = next.value;
    const isOther = flaw?.kind === 'differs' || flaw?.kind === 'ended-early';
    if (flaw !== null && !isOther) throw badInputOf(flaw);
    const same = { ...shared, trace, checksum: signature(record.world) };
    const link = `#${(await encodeLink(exhibit, same)).fragment}`;
    const code = printReport(context, exhibit, scenario, record, { link, json: flags.json === true });
    if (flaw === null) return code;
    context.warn(explain(flaw, LANGUAGE));
    return EXIT.broken;
  },
};
