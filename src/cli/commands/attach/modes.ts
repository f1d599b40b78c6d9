/** The three modes of `attach`: in the page, in the terminal, and as a test. */
import { createInterface } from 'node:readline';
import { wholeNumber } from '#cli/arguments.ts';
import { EXIT, type Context } from '#cli/command.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { checkOutputs } from '#cli/outputs.ts';
import { cli } from '#cli/strings/strings.ts';
import { checkCombinations, splitArgs, type Flags } from './flags.ts';
import { ignoredBySetup, warnOfUnusedFaults } from './ignored.ts';
import { servePage } from './page/server.ts';
import { openSaved, saveRun } from './save.ts';
import { Session } from './session.ts';
import { setupOf } from './setup.ts';
import { rerunLines, Terminal } from './terminal.ts';
import type { TestFlags } from './test-flags.ts';
import { runTests } from './test-runs/test-mode.ts';

const strings = cli.attach;

const ENDINGS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

export async function runAttach(given: readonly string[], context: Context): Promise<number> {
  const { flags, warnings, command } = splitArgs(given);
  for (const warning of warnings) context.warn(warning);
  checkCombinations(flags);
  const setup = await setupOf(flags, command, context);
  const saved = flags.rerun === undefined ? null : await openSaved(context, flags.rerun);
  checkOutputs(context, flags, { others: command });
  warnOfIgnoredFlags<Flags & TestFlags>(context, flags, [
    [['availability', 'consistency-model'], saved !== null, cli.ignored.rerunDecides],
    ...ignoredBySetup({ ...setup, scenario: (saved ?? setup).scenario }),
  ]);
  if (flags.test === true) return runTests(setup, flags, command, context);
  const last = (saved?.moments.length ?? 1) - 1;
  const until = wholeNumber('--at', flags.at, 0, last) ?? last;
  const session = new Session(saved === null ? setup : { ...setup, scenario: saved.scenario });
  try {
    await session.start((line) => context.warn(line));
    if (saved !== null) {
      await session.rerun(saved, until);
      context.write(`${rerunLines(until, session.divergence).join('\n')}\n`);
    }
    await (flags.console === true ? inTerminal(session, context) : inPage(session, flags, context));
  } finally {
    session.close();
  }
  const { branch } = session.live;
  const isSaved = flags.save !== undefined && saveRun(context, branch, flags.save) !== null;
  const { state, lines } = await session.check();
  if (state !== 'fail') warnOfUnusedFaults(context, session.unusedFaults);
  const isSlowByDefault = state !== 'pass' && saved === null && flags.latency === undefined;
  const hints = isSlowByDefault ? [strings.slowByDefault(setup.scenario.network.latency.join(' to '))] : [];
  context.write(['', ...lines, ...hints, ...(isSaved ? [strings.saved(flags.save!)] : []), ''].join('\n'));
  return { pass: EXIT.ok, fail: EXIT.broken, undecided: EXIT.undecided }[state];
}

async function inPage(session: Session, flags: Flags, context: Context): Promise<void> {
  const page = await servePage(session, flags, context);
  context.warn(strings.untilInterrupt);
  await untilInterrupt(new Promise(() => undefined));
  page.close();
}

async function inTerminal(session: Session, context: Context): Promise<void> {
  context.warn(strings.console.ready(session.live.nodes));
  const lines = createInterface({ input: process.stdin });
  try {
    await untilInterrupt(new Terminal(session, context).read(lines, !process.stdin.isTTY));
  } finally {
    lines.close();
    process.stdin.destroy();
  }
}

/** Ctrl+C ends the run cleanly, so it is still checked and saved. */
async function untilInterrupt(work: Promise<void>): Promise<void> {
  const { promise: interrupted, resolve: interrupt } = Promise.withResolvers<void>();
  for (const signal of ENDINGS) process.on(signal, interrupt);
  try {
    await Promise.race([work, interrupted]);
  } finally {
    for (const signal of ENDINGS) process.off(signal, interrupt);
  }
}
