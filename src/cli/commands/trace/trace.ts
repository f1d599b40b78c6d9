/** `trace`: exports the events of a run in various formats, and converts traces from other tools. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { runOf, type Run } from '#app/site/exports/events.ts';
import { formatNamed, formatNames, formats, lacksOf } from '#app/site/exports/formats.ts';
import { eventObject } from '#app/site/exports/ndjson.ts';
import { fileKindOf } from '#app/site/files/files.ts';
import { textOfFileOrLog } from '#app/site/files/log-files.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { explain } from '#app/share/strings/strings.ts';
import { matchName } from '#base/names.ts';
import { isLog as isJepsenLog } from '#checks/histories/log.ts';
import { traceKind } from '#checks/traces/trace-kind.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { badInputOf, withSuggestion } from '#library/input.ts';
import { RunRecord } from '#library/record.ts';
import type { PropertyStates } from '#library/types.ts';
import { shortName } from '#model/own-name.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { singleArgument } from '#cli/arguments.ts';
import { BadInput, defineCommand, exitCodeFor, writeJson, writeJsonList, type Context } from '#cli/command.ts';
import { drawMermaid, drawSvg } from './diagrams.ts';
import { logsAt, printForeignTrace } from './foreign-trace.ts';
import { filesInFolder, isLink, openRun, textOf } from '#cli/input.ts';
import { presetAt } from '#cli/presets.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const NAMES = [...Object.keys(formats), 'svg'];

export const trace = defineCommand({
  name: 'trace',
  positionals: '<link|file>',
  otherUsage: '<log or folder>…',
  about:
    'Prints every event of a run, draws its message diagram, or shows who led and when in logs of etcd, ZooKeeper or Consul. Also converts traces and logs from other programs (ShiViz, etcd, ITF, TLC, server logs) to text, ndjson or mermaid. Multiple logs, or the logs in a folder, are merged by timestamp.',
  flags: {
    format: {
      value: 'NAME',
      usage: 'optional',
      example: NAMES.join('|'),
      about: `the output format (default: text): ${NAMES.join(', ')}, or a protocol-specific one, such as etcd-raft for raft; for server logs, leaders prints only the roles and elections`,
    },
    rounds: {
      value: 'RANGE',
      usage: 'optional',
      example: '6-18',
      about:
        'the rounds that svg or mermaid draws, such as 6-18, 6- or 6; replay --rounds lists them (default: about the last 20 for svg, and all for mermaid)',
    },
    expression: {
      value: 'REGEX',
      usage: 'optional',
      about:
        "a regular expression that parses a server log, with the groups event and host (optional for multiple files) and optionally time or clock, for example '^(?<time>\\S+) (?<host>\\w+) (?<event>.*)$'",
    },
    json: { about: 'prints one JSON document that contains the events, or the text of the chosen --format' },
  },
  async run({ flags, positionals }, context) {
    if (positionals.length > 1) return printForeignTrace(context, '', await logsAt(context, positionals), flags);
    const word = singleArgument(positionals, cli.wrong.runOrFile);
    if (!isLink(word) && filesInFolder(context, word) !== null)
      return printForeignTrace(context, word, await logsAt(context, [word]), flags);
    const text = await readIfFile(context, word);
    if (text !== null && (flags.expression !== undefined || isForeign(text)))
      return printForeignTrace(context, word, { files: [{ path: word, text }], notes: [] }, flags);
    const { plugin, shared } = await openRun(text === null ? context : { ...context, read: () => text }, word);
    warnOfIgnoredFlags(context, flags, [[['expression'], true, cli.ignored.notALog]]);
    const { scenario } = shared.trace;
    const source = context.plugins.find((other) => other.name === shortName(scenario.protocol)) ?? {};
    const name = formatOf(source, flags.format ?? 'text');
    if (flags.rounds !== undefined && name !== 'svg' && name !== 'mermaid') throw new BadInput(cli.diagram.otherFormat);
    const { trace: replayed, moments, loadError } = replayWithMoments(plugin, shared);
    const differed = loadError?.kind === 'differs' || loadError?.kind === 'ended-early';
    if (loadError !== null && !differed) throw badInputOf(loadError);
    const run = runOf(plugin, scenario, moments, LANGUAGE);
    const { states, violated, limit } = verdictsOf(plugin, scenario, moments);
    let lines: Iterable<string>;
    if (name === 'svg') lines = await drawSvg(context, replayToBranch(plugin, replayed), flags.rounds);
    else if (name === 'mermaid') lines = await drawMermaid(run, replayToBranch(plugin, replayed), flags.rounds);
    else lines = (await formatNamed(source, name))!(run);
    if (flags.json !== true) {
      for (const line of lines) context.write(`${line}\n`);
      if (name === 'text') printOutcome(context, run, states);
    } else if (flags.format === undefined || name === 'ndjson') {
      writeJsonList(context, { protocol: shortName(scenario.protocol), ...states }, 'events', eventObjects(run));
    } else {
      writeJson(context, { protocol: shortName(scenario.protocol), format: name, text: [...lines].join('\n') });
    }
    if (limit !== null) context.warn(cli.summary.limits.history());
    for (const lack of lacksOf(name, run)) context.warn(lack);
    if (loadError !== null) context.warn(explain(loadError, LANGUAGE));
    return exitCodeFor([{ hasFailed: differed || violated.length > 0, isUndecided: limit !== null }]);
  },
});

/** Returns null for a link or the name of a scenario. */
async function readIfFile(context: Context, word: string): Promise<string | null> {
  if (isLink(word) || (await presetAt(context, word)) !== undefined) return null;
  return textOf(context, word, textOfFileOrLog);
}

function verdictsOf(plugin: ProtocolPlugin, scenario: Scenario, moments: readonly Moment[]) {
  const record = new RunRecord(plugin, scenario);
  for (const moment of moments) record.add(moment);
  return record.verdicts();
}

/** Ends the text with what failed, unless a violation is already marked at its event. */
function printOutcome(context: Context, run: Run, { outcome }: PropertyStates): void {
  const hasFailed = outcome.state === 'violated' || outcome.state === 'failed-not-guaranteed';
  if (hasFailed && run.events.every(({ violated }) => violated.length === 0))
    context.write(`${cli.summary.heads.outcome}: ${outcome.text}\n`);
}

function* eventObjects(run: Run): Generator<object> {
  for (const event of run.events) yield eventObject(run, event);
}

/** Whether the text is a trace from another tool, or a log in an unknown format. Jepsen's own log is also a history. */
function isForeign(text: string): boolean {
  const kind = fileKindOf(text);
  return kind === 'trace' || kind === 'log' || (kind === 'history' && isJepsenLog(text) && traceKind(text) === 'log');
}

function formatOf(source: Pick<PluginSource, 'formats'>, typed: string): string {
  const known = [...new Set([...NAMES, ...formatNames(source)])];
  const name = matchName(typed, known);
  if (!known.includes(name)) throw new BadInput(withSuggestion(cli.wrong.unknownFormat(name, known), name, known));
  return name;
}
