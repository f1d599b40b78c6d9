/** `replay`: replays the runs of a link or file, and reports if one diverges from the original. */
import { joinPair, type SecondRun } from '#app/play/compare/pair-link.ts';
import { encodeLink } from '#app/share/codec.ts';
import { linkToHandout } from '#app/share/handout-link.ts';
import type { SavedRun } from '#app/share/handout.ts';
import { replaying } from '#app/share/replaying.ts';
import { hasSeveralLinks } from '#app/share/several-links.ts';
import type { Shared } from '#app/share/shared.ts';
import { signature } from '#app/share/signature.ts';
import { explain } from '#app/share/strings/strings.ts';
import { playWholeRun } from '#app/play/remarks/whole-run.ts';
import { explainRun } from '#app/play/turning-point/explain-run.ts';
import { withResult } from '#library/ask.ts';
import { badInputOf, strings as library } from '#library/input.ts';
import { RunRecord } from '#library/record.ts';
import { hasUsersSettings } from '#library/setting-warnings.ts';
import { singleArgument } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT, type Context } from '#cli/command.ts';
import { findHeadline } from '#cli/conclusion.ts';
import { createReport, printReports, type Report } from '#cli/document.ts';
import { extendHandout, openInputHandout, runsToReplay, warnOfUnplacedRemarks } from '#cli/handout.ts';
import { openInput, openSecondRun, requireEvents, warnOfOldFormat } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';
import { linkInWebPage } from '#app/share/web-page.ts';
import { checkOutputs } from '#cli/outputs.ts';
import { checkPageFlags, PAGE_FLAGS } from '#cli/web-page-flags.ts';
import { warnOfLabBug, warnOfTimeouts, warnOfUnworkableSettings } from '#cli/diagnosis.ts';
import { ROUNDS_FLAG, SUMMARY_FLAG } from '#cli/run-flags.ts';

export const replay = defineCommand({
  name: 'replay',
  positionals: '<link|file>',
  about: 'Replays every run of a link or a file, including both runs of a comparison, and prints the results.',
  flags: {
    ...PAGE_FLAGS,
    rounds: ROUNDS_FLAG,
    summary: SUMMARY_FLAG,
    json: { about: 'prints the same JSON document as run' },
  },
  async run({ flags, positionals }, context) {
    checkPageFlags(flags);
    const word = singleArgument(positionals, cli.wrong.runOrFile);
    const opened = await openInput(context, word);
    if (hasSeveralLinks(opened.link ?? '')) throw new BadInput(library.severalLinks);
    if (opened.handout === undefined) requireEvents(word, opened);
    checkOutputs(context, flags, { keeps: { html: (text) => linkInWebPage(text) !== null } });
    warnOfOldFormat(context, opened);
    const given = await openInputHandout(context, opened, flags);
    const { second } = opened;
    const runB = second === undefined ? null : await openSecondRun(context, second);
    const b = runB === null ? undefined : { plugin: runB.plugin, shared: runB.shared, isUnlocked: !second!.locked };
    const handout = extendHandout(given, { ...opened, second: b }, flags.title);
    const plain = [opened, ...(runB === null ? [] : [runB])].map(({ plugin, shared }) => ({
      plugin,
      shared,
      remarks: [],
    }));
    const runs = handout === null ? plain : runsToReplay(context, handout);
    const replays: Replay[] = [];
    for (const [index, run] of runs.entries()) {
      const label = runs.length === 1 ? '' : `${cli.handout.run(index + 1, runs.length)}: `;
      const warn = (line: string): void => context.warn(label + line);
      if (index === 1 && runB !== null) warnOfOldFormat({ ...context, warn }, runB);
      const isRecorded = handout === null && run.shared.trace.length > 0;
      const whole = isRecorded ? run : { ...run, shared: (await playWholeRun(run)).shared };
      replays.push(await replayOne({ ...context, warn }, flags, whole, opened.link, label));
    }
    const reports = replays.map(({ report }) => report);
    const link = handout === null ? linkToRuns(reports, second) : `#${(await linkToHandout(handout)).fragment}`;
    if (flags.html !== undefined) {
      const { pageOfInput, saveWebPage } = await import('#cli/web-page.ts');
      const input = { ...opened, shared: replays[0]!.shared };
      await saveWebPage(context, flags, pageOfInput(input, runB, link, handout));
    }
    const code = printReports(context, reports, link, handout?.title);
    // Success would claim that all runs have been checked.
    return opened.handout !== undefined && given === null ? EXIT.badInput : code;
  },
});

/** The link to the only run, or to both runs of a comparison. */
function linkToRuns(reports: readonly Report[], second: SecondRun | undefined): string {
  const [a, b] = reports.map(({ document }) => document.link);
  return second === undefined ? a! : joinPair(a!, b!, second.time, second.locked).fragment;
}

interface Replay {
  readonly report: Report;
  /** The run as it replayed here. */
  readonly shared: Shared;
}

/** `givenLink` may have a question, whose answer ends the rounds. `label` begins an error's message. */
async function replayOne(
  context: Context,
  flags: { readonly [flag in 'rounds' | 'summary' | 'json']?: boolean | undefined },
  { plugin, shared, remarks }: SavedRun,
  givenLink: string | undefined,
  label: string,
): Promise<Replay> {
  const { scenario } = shared.trace;
  if (hasUsersSettings(shared)) warnOfUnworkableSettings(context, plugin, scenario);
  const record = new RunRecord(plugin, scenario);
  const run = replaying(plugin, shared);
  let next = run.next();
  for (; next.done !== true; next = run.next()) record.add(next.value);
  const { trace, loadError } = next.value;
  const isOther = loadError?.kind === 'differs' || loadError?.kind === 'ended-early';
  if (loadError !== null && !isOther) throw new BadInput(label + badInputOf(loadError).message);
  const same = { ...shared, trace, checksum: signature(record.world) };
  if (hasUsersSettings(shared)) warnOfTimeouts(context, plugin, scenario, record);
  await warnOfLabBug(context, plugin, same, record);
  await warnOfUnplacedRemarks(context, { plugin, shared: same, remarks });
  if (loadError !== null) context.warn(explain(loadError, LANGUAGE));
  const link = `#${(await encodeLink(plugin, same)).fragment}`;
  const told = flags.rounds === true ? await explainRun(plugin, trace, LANGUAGE) : null;
  const story = told && (await withResult(told, plugin, trace, givenLink));
  const headline = flags.json === true ? null : await findHeadline(plugin, trace, record.world.now, story);
  const report = createReport(plugin, trace, record, {
    link,
    headline,
    story,
    earlyEnd: null,
    remarks,
    hasSummary: flags.summary,
  });
  return { report: { ...report, hasFailed: report.hasFailed || loadError !== null }, shared: same };
}
