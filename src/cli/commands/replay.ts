/** `replay`: replays a run from a link or file, and reports if it diverges from the original. */
import { encodeLink } from '#app/share/codec.ts';
import { replaying } from '#app/share/replaying.ts';
import { signature } from '#app/share/signature.ts';
import { explain } from '#app/share/strings/strings.ts';
import { explainRun } from '#app/play/turning-point/explain-run.ts';
import { withResult } from '#library/ask.ts';
import { badInputOf } from '#library/input.ts';
import { RunRecord } from '#library/record.ts';
import { hasUsersSettings } from '#library/setting-warnings.ts';
import { singleArgument } from '#cli/arguments.ts';
import { defineCommand, EXIT } from '#cli/command.ts';
import { findHeadline } from '#cli/conclusion.ts';
import { printReport } from '#cli/document.ts';
import { openRun, warnOfOldFormat } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { linkInWebPage } from '#app/share/web-page.ts';
import { checkOutputs } from '#cli/outputs.ts';
import { checkPageFlags, PAGE_FLAGS } from '#cli/web-page-flags.ts';
import { warnOfLabBug, warnOfTimeouts, warnOfUnworkableSettings } from '#cli/diagnosis.ts';
import { ROUNDS_FLAG } from '#cli/run-flags.ts';

export const replay = defineCommand({
  name: 'replay',
  positionals: '<link|file>',
  about: 'Replays a run from a link or a file and prints the result.',
  flags: {
    ...PAGE_FLAGS,
    rounds: ROUNDS_FLAG,
    json: { about: 'prints the same JSON document as run' },
  },
  async run({ flags, positionals }, context) {
    checkPageFlags(flags);
    const opened = await openRun(context, singleArgument(positionals, cli.wrong.runOrFile));
    checkOutputs(context, flags, { keeps: { html: (text) => linkInWebPage(text) !== null } });
    warnOfOldFormat(context, opened);
    const { plugin, shared } = opened;
    const { scenario } = shared.trace;
    if (hasUsersSettings(shared)) warnOfUnworkableSettings(context, plugin, scenario);
    const record = new RunRecord(plugin, scenario);
    const run = replaying(plugin, shared);
    let next = run.next();
    for (; next.done !== true; next = run.next()) record.add(next.value);
    const { trace, loadError } = next.value;
    const isOther = loadError?.kind === 'differs' || loadError?.kind === 'ended-early';
    if (loadError !== null && !isOther) throw badInputOf(loadError);
    const same = { ...shared, trace, checksum: signature(record.world) };
    if (hasUsersSettings(shared)) warnOfTimeouts(context, plugin, scenario, record);
    await warnOfLabBug(context, plugin, same, record);
    const link = `#${(await encodeLink(plugin, same)).fragment}`;
    if (flags.html !== undefined) {
      const { pageOfInput, saveWebPage } = await import('#cli/web-page.ts');
      await saveWebPage(context, flags, await pageOfInput(context, { ...opened, shared: same }, link));
    }
    const told = flags.rounds === true ? await explainRun(plugin, trace, LANGUAGE) : null;
    const story = told && (await withResult(told, plugin, trace, opened.link));
    const headline = flags.json === true ? null : await findHeadline(plugin, trace, record.world.now, story);
    const code = printReport(context, plugin, trace, record, { link, headline, story, earlyEnd: null });
    if (loadError === null) return code;
    context.warn(explain(loadError, LANGUAGE));
    return EXIT.broken;
  },
});
