/** `verify`: runs a user's protocol through its own scenarios and random runs, or through someone else's tests. */
import { stepStrings } from '#app/learn/track/strings/en.ts';
import { matchName } from '#base/names.ts';
import { describeCoverage } from '#checks/verify/coverage.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { readTestsInWorker } from '#hosts/own/verifier.ts';
import { withSuggestion } from '#library/input.ts';
import type { VerifyDocument, VerifyResult } from '#library/own-types.ts';
import { verifierThread, verifySource, type Report } from '#library/verify.ts';
import type { VerifyRequest } from '#hosts/own/wire.ts';
import { singleArgument, wholeNumber } from '#cli/arguments.ts';
import { isTrackStep, TRACK_STEPS } from '#model/track.ts';
import { BadInput, defineCommand, EXIT, writeJson, type Context } from '#cli/command.ts';
import { JSON_FLAG } from '#cli/flags.ts';
import { codeIn, inFile, isCodeFile, printWarnings } from '#cli/own-file.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const strings = cli.own;

/** Each thread needs a few seconds to warm up, so more of them gain little on 100 or 200 runs. */
const USUAL_MAX_WORKERS = 8;
const MAX_WORKERS = 256;
const LISTED_FAILURES = 4;
/** A link contains the code, so a longer one would push the failure off a terminal's screen. */
const TERMINAL_LINK_CHARS = 800;

export const verify = defineCommand({
  name: 'verify',
  positionals: '<file.ts>',
  about:
    'Tests a protocol that you have written: its scenarios, 100 random runs, crash points, overlapping requests and a short model check.',
  flags: {
    tests: {
      value: 'STEP|FILE',
      usage: 'optional',
      about: `runs these tests instead: the track “Build Raft yourself” up to a step (${TRACK_STEPS.join(', ')}), or a file of tests`,
    },
    only: { value: 'TITLE', about: 'runs only the tests whose titles contain this text' },
    bail: { about: 'stops at the first test that fails' },
    all: { about: 'lists every test, and a link for every failure' },
    rules: { about: 'with --tests STEP: prints the rules to implement in that step instead' },
    workers: {
      value: 'N',
      about: `the number of threads, which does not change the results (default: one per core, up to ${USUAL_MAX_WORKERS})`,
    },
    json: JSON_FLAG,
  },
  async run({ flags, positionals }, context) {
    const path = singleArgument(positionals, strings.aFile);
    warnOfIgnoredFlags(context, flags, [
      [['only', 'bail', 'all', 'workers', 'json'], flags.rules === true, cli.ignored.onlyRules],
    ]);
    if (flags.rules === true) return printRules(context, flags.tests);
    const source = codeIn(context, path);
    const workers =
      wholeNumber('--workers', flags.workers, 1, MAX_WORKERS) ?? Math.min(context.cores ?? 1, USUAL_MAX_WORKERS);
    const tests = flags.tests === undefined ? undefined : await testsNamed(context, flags.tests);
    let pending: readonly string[] = [];
    const verifying = verifySource(
      { source, ...tests, only: flags.only, graded: tests !== undefined },
      {
        workers,
        stopsAtFailure: flags.bail === true,
        onStart: (titles) => void (pending = titles),
        onProgress: (done) => pending[0] !== undefined && context.progress?.(strings.running(pending[0], done)),
        onReport: () => void (pending = pending.slice(1)),
      },
    );
    const result = await inFile(path, verifying).finally(() => context.progress?.(null));
    if (result.tests.length === 0) throw new BadInput(strings.noSuchTest(flags.only ?? ''));
    const document: VerifyDocument = { ...result, tests: result.tests.map(({ trace: _, ...report }) => report) };
    if (flags.json === true) writeJson(context, document);
    else printResult(context, path, result, flags.all === true || flags.only !== undefined, tests !== undefined);
    printWarnings(context, path, result.warnings);
    return result.ok ? EXIT.ok : EXIT.broken;
  },
});

function printRules(context: Context, typed = ''): number {
  const step = matchName(typed, TRACK_STEPS);
  if (!isTrackStep(step)) throw new BadInput(strings.rulesNeedStep(TRACK_STEPS));
  const { aim, rules } = stepStrings[LANGUAGE][step];
  context.write(`${aim}\n\n${rules.map((rule, i) => `${i + 1}. ${rule}\n`).join('')}`);
  return EXIT.ok;
}

/** The shortest run comes first, except that a teacher's tests build on each other and so keep their order. */
function rankOf({ reason, trace }: Report, keepsOrder: boolean): number {
  // State in top-level variables can be the cause of all other failures.
  if (reason === 'hidden-state') return -1;
  return keepsOrder ? 0 : (trace?.length ?? Number.MAX_SAFE_INTEGER);
}

/** Unless `listsAll` is set, a failure takes one screen: one failed test in full, and the titles of the next few. */
function printResult(
  context: Context,
  path: string,
  result: VerifyResult,
  listsAll: boolean,
  keepsOrder: boolean,
): void {
  const { ok, tests, passed, failed, coverage } = result;
  const isBrief = !ok && !listsAll;
  const fits = (link: string | null): boolean =>
    context.progress === undefined || (link ?? '').length <= TERMINAL_LINK_CHARS;
  const shown = !isBrief
    ? tests
    : tests
        .filter((test) => !test.ok)
        .toSorted((a, b) => rankOf(a, keepsOrder) - rankOf(b, keepsOrder))
        .slice(0, LISTED_FAILURES)
        .map((test, i) =>
          i > 0 && test.reason !== 'stopped'
            ? { ...test, message: null, hint: null, warning: null, link: null }
            : fits(test.link)
              ? test
              : { ...test, link: null },
        );
  const lines = [
    ...shown.flatMap(linesOf),
    ...(failed > shown.length ? [strings.moreFailures(failed - shown.length)] : []),
    '',
    strings.summary(passed, failed),
    ...(isBrief ? [strings.seeMore] : describeCoverage(coverage, !ok, LANGUAGE)),
    ...(shown.some(({ link }) => link !== null) ? [strings.openLink(path)] : []),
  ];
  context.write(lines.map((line) => `${line.replaceAll('\n', ' ')}\n`).join(''));
}

async function testsNamed(context: Context, typed: string): Promise<Pick<VerifyRequest, 'tests' | 'testsSource'>> {
  if (isCodeFile(typed)) {
    const testsSource = codeIn(context, typed);
    return { testsSource, tests: await inFile(typed, readTestsInWorker(testsSource, { spawn: verifierThread })) };
  }
  const step = matchName(typed, TRACK_STEPS);
  if (!isTrackStep(step))
    throw new BadInput(withSuggestion(strings.unknownTests(typed, TRACK_STEPS), typed, TRACK_STEPS));
  return { tests: (await import('#protocols/own/track/tests.ts')).trackTests(step, LANGUAGE) };
}

function linesOf({ title, ok, message, hint, warning, link }: Report): readonly string[] {
  const details = [message, hint === null ? null : strings.hint(hint), warning, link].filter((line) => line !== null);
  const verdict = !ok ? strings.fail : warning === null ? strings.pass : strings.warn;
  return [`${verdict}  ${title}`, ...details.map((line) => `      ${line}`)];
}
