/** `trace` of a file that another tool has written: read as the page reads it. */
import { eventObjects, foreignFormats } from '#app/exports/foreign.ts';
import { traceStrings } from '#app/traces/strings/strings.ts';
import { matchName } from '#base/names.ts';
import { EXECUTION_DELIMITER } from '#checks/traces/expressions.ts';
import { readTrace } from '#checks/traces/read.ts';
import type { ForeignTrace } from '#checks/traces/trace.ts';
import { withSuggestion } from '#library/input.ts';
import { BadInput, EXIT, writeJson, type Context } from '#cli/command.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

interface PrintOptions {
  readonly format: string | undefined;
  /** How a log is read; undefined: it is one that is known. */
  readonly expression: string | undefined;
  readonly json: boolean;
}

export function printForeignTrace(context: Context, path: string, text: string, options: PrintOptions): number {
  const known = Object.keys(foreignFormats);
  const name = matchName(options.format ?? 'text', known);
  const format = foreignFormats[name];
  if (format === undefined) throw new BadInput(withSuggestion(cli.wrong.notOfForeign(name, known), name, known));
  const trace = traceIn(path, text, options.expression);
  if (!options.json) for (const line of format(trace, LANGUAGE)) context.write(`${line}\n`);
  else if (options.format === undefined || name === 'ndjson')
    writeJson(context, {
      source: trace.format,
      executions: trace.executions.map((execution) => ({
        name: execution.name,
        nodes: execution.lanes,
        ...(execution.loop === undefined ? {} : { loop: execution.loop }),
        events: eventObjects(execution),
      })),
    });
  else writeJson(context, { source: trace.format, format: name, text: [...format(trace, LANGUAGE)].join('\n') });
  return EXIT.ok;
}

function traceIn(path: string, text: string, expression: string | undefined): ForeignTrace {
  const executions = new RegExp(EXECUTION_DELIMITER, 'm').test(text) ? EXECUTION_DELIMITER : '';
  const reading = readTrace(text, expression === undefined ? null : { lines: expression, executions });
  if ('trace' in reading) return reading.trace;
  const why = traceStrings[LANGUAGE].wrong(reading.wrong).replace(/\.$/, '');
  throw new BadInput(`${path}: ${reading.wrong.kind === 'no-expression' ? cli.wrong.noExpression(why) : why}`);
}
