/** `trace`: exports the events of a run in various formats, and converts traces from other tools. */
import { runOf, type Format, type Run } from '#app/site/exports/events.ts';
import { formatNamed, formatNames, formats, lacksOf } from '#app/site/exports/formats.ts';
import { eventObject } from '#app/site/exports/ndjson.ts';
import { fileKindOf } from '#app/site/files/files.ts';
import { textOfFileOrLog } from '#app/site/files/log-files.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { explain } from '#app/share/strings/strings.ts';
import { matchName } from '#base/names.ts';
import { badInputOf, withSuggestion } from '#library/input.ts';
import { RunRecord } from '#library/record.ts';
import type { PropertyStates } from '#library/types.ts';
import { shortName } from '#model/own-name.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { singleArgument } from '#cli/arguments.ts';
import { BadInput, defineCommand, EXIT, writeJson, writeJsonList, type Context } from '#cli/command.ts';
import { logsAt, printForeignTrace } from './foreign-trace.ts';
import { filesInFolder, isLink, openRun, textOf } from '#cli/input.ts';
import { presetAt } from '#cli/presets.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const NAMES = Object.keys(formats);

export const trace = defineCommand({
  name: 'trace',
  positionals: '<link|file>',
  otherUsage: '<log or folder>…',
  about:
    'Prints every event of a run, or shows who led and when in logs of etcd, ZooKeeper or Consul. Also converts traces and logs from other programs (ShiViz, etcd, ITF, TLC, server logs) to text, ndjson or mermaid. Multiple logs, or the logs in a folder, are merged by timestamp.',
  flags: {
    format: {
      value: 'NAME',
      usage: 'optional',
      example: NAMES.join('|'),
      about: `the output format (default: text): ${NAMES.join(', ')}, or a protocol-specific one, such as etcd-raft for raft; for server logs, leaders prints only the roles and elections`,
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
    const text =
      isLink(word) || (await presetAt(context, word)) !== undefined ? null : textOf(context, word, textOfFileOrLog);
    if (text !== null && (flags.expression !== undefined || isForeign(text)))
      return printForeignTrace(context, word, { files: [{ path: word, text }], notes: [] }, flags);
    const { plugin, shared } = await openRun(text === null ? context : { ...context, read: () => text }, word);
    const { scenario } = shared.trace;
    const [name, format] = await formatOf(context, shortName(scenario.protocol), flags.format ?? 'text');
    const { moments, loadError } = replayWithMoments(plugin, shared);
    const differed = loadError?.kind === 'differs' || loadError?.kind === 'ended-early';
    if (loadError !== null && !differed) throw badInputOf(loadError);
    const run = runOf(plugin, scenario, moments, LANGUAGE);
    if (flags.json !== true) {
      for (const line of format(run)) context.write(`${line}\n`);
      if (name === 'text') printOutcome(context, run, verdictsOf(plugin, scenario, moments).states);
    } else if (flags.format === undefined || name === 'ndjson') {
      const { nothingToJudge, states } = verdictsOf(plugin, scenario, moments);
      writeJsonList(
        context,
        { protocol: shortName(scenario.protocol), ...states, nothingToJudge },
        'events',
        eventObjects(run),
      );
    } else {
      writeJson(context, { protocol: shortName(scenario.protocol), format: name, text: [...format(run)].join('\n') });
    }
    for (const lack of lacksOf(name, run)) context.warn(lack);
    if (loadError !== null) context.warn(explain(loadError, LANGUAGE));
    return differed || run.events.some(({ violated }) => violated.length > 0) ? EXIT.broken : EXIT.ok;
  },
});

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

/** Whether the text is a trace from another tool, or a log in an unknown format. */
function isForeign(text: string): boolean {
  const kind = fileKindOf(text);
  return kind === 'trace' || kind === 'log';
}

async function formatOf(
  context: Context,
  protocol: string,
  typed: string,
): Promise<readonly [name: string, format: Format]> {
  const source = context.plugins.find((other) => other.name === protocol) ?? {};
  const known = formatNames(source);
  const name = matchName(typed, known);
  const found = await formatNamed(source, name);
  if (found === null) throw new BadInput(withSuggestion(cli.wrong.unknownFormat(name, known), name, known));
  return [name, found];
}
