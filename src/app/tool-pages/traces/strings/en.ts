import { shorten, zoneText } from '#app/tool-pages/traces/note-format.ts';
import { formatNumber, groupedQuantity } from '#base/english.ts';
import type { TraceProblem } from '#checks/traces/trace-error.ts';
import type { TraceNote } from '#checks/traces/trace-note.ts';
import { defineStrings } from '#model/language.ts';

const en = {
  /** One sentence that explains why a file is not a valid trace. `path` names the file if there are several. */
  wrong: (wrong: TraceProblem, path?: string) => `${path === undefined ? '' : `${path}: `}${problemText(wrong)}.`,
  /** What the reader assumed or left out. */
  note: (note: TraceNote) => `${noteText(note)}.`,
  /** The title of a trace that was read from several files. */
  files: (count: number) => groupedQuantity(count, 'file'),
};

function problemText(wrong: TraceProblem): string {
  switch (wrong.kind) {
    case 'no-expression':
      return `None of the built-in regular expressions matches an event in this file${wrong.offer === undefined ? '' : `. If ${list(wrong.offer.names)} are servers, use the expression ${wrong.offer.expression}`}`;
    case 'bad-expression':
      return `The expression for ${wrong.which} is not valid: ${wrong.why}`;
    case 'missing-group':
      return `The expression has no group (?<${wrong.group}>…); the groups event and host are required`;
    case 'no-events':
      return 'This file contains no events';
    case 'empty-match':
      return `Line ${wrong.line}: the expression matches an empty string`;
    case 'same-execution':
      return wrong.name === '' ? 'Two executions have no name' : `Two executions are named '${wrong.name}'`;
    case 'bad-clock':
      return `Line ${wrong.line}: ${shorten(wrong.clock)} is not a vector clock; it must be an object of whole numbers, such as {"a": 1, "b": 2}`;
    case 'no-own-time':
      return `Line ${wrong.line}: the clock of '${shorten(wrong.host)}' has no entry for that host itself`;
    case 'own-times':
      return wrong.found < wrong.due
        ? `Line ${wrong.line}: '${wrong.host}' has two events at local time ${wrong.found}`
        : `Line ${wrong.line}: '${wrong.host}' jumps to local time ${wrong.found} and has no event at ${wrong.due}`;
    case 'unknown-host':
      return `Line ${wrong.line}: the clock of '${wrong.host}' refers to '${wrong.other}', which has no events here; if '${wrong.other}' wrote its own log, open the files together`;
    case 'unknown-event':
      return `Line ${wrong.line}: the clock of '${wrong.host}' refers to event ${wrong.time} of '${wrong.other}', which has only ${wrong.count}`;
    case 'circle':
      return 'The vector clocks are inconsistent: some events cause each other in a cycle';
    case 'bad-line':
      return `Line ${wrong.line} cannot be read: ${shorten(wrong.why)}`;
    case 'no-states':
      return 'This file contains no states';
    case 'bad-state':
      return `State ${wrong.state} is not an object that maps variables to values`;
    case 'too-deep':
      return `Values are nested more than ${wrong.limit} levels deep`;
    case 'no-logs':
      return 'None of these files is a log; open histories, runs and plans one at a time';
    case 'not-a-log':
      return 'This is a state trace, which cannot be merged with other files; open it on its own';
    case 'too-many':
      return `There are more than ${formatNumber(wrong.limit)} events; open a smaller part`;
    case 'too-many-lines':
      return `There are more than ${formatNumber(wrong.limit)} lines; open a smaller part`;
    case 'too-long':
      return `There are more than ${formatNumber(wrong.limit)} characters; open a smaller part`;
    case 'too-slow':
      return wrong.known
        ? `Reading took longer than ${wrong.seconds} seconds and was stopped; try a smaller part of the file`
        : `Matching the expression took longer than ${wrong.seconds} seconds and was stopped; start it with ^, use [^ ]* instead of .* where you can, and avoid nested repetitions such as (a+)+`;
    case 'failed':
      return `Reading failed: ${shorten(wrong.why)}`;
    case 'unguarded':
      return 'The file includes its own regular expression, which this page cannot interrupt if it takes too long; continue only if you trust the file';
  }
}

function noteText(note: TraceNote): string {
  switch (note.kind) {
    case 'hosts-from-paths':
      return `Server names were taken from the ${note.hosts.every(([host, path]) => host === path) ? 'headings or file names' : 'paths'}: ${list(note.hosts.map(([host, path]) => (path === '' || path === host ? host : `${host} (${path})`)))}`;
    case 'same-names':
      return `Several files are called ${note.name}, so they were numbered; open the folder that contains them to use the folder names instead`;
    case 'same-member':
      return `${list(note.parts)} are consecutive logs of member ${note.id}, so they are shown as ${note.host}`;
    case 'host-field':
      return `Server names were taken from the field '${note.field}'`;
    case 'host-column':
      return `Server names were taken from the start of each message: ${list(note.hosts)}`;
    case 'joined-logs':
      return `The text was split into servers by the ids in its lines and where its timestamps start again: ${list(note.hosts)}${note.rest === null ? '' : `. Lines whose server is unknown are under ${note.rest}`}`;
    case 'possible-hosts':
      return `All lines were given to one server. If ${list(note.names)} are servers, use the expression ${note.expression}`;
    case 'clock-first':
      return `Each event’s text is assumed to be below its clock, as in GoVector. If it is above, use the expression ${note.expression}`;
    case 'by-time':
      return 'Lines were merged by timestamp, which assumes that the servers’ clocks agree';
    case 'no-time':
      return 'No timestamps were found, so the lines are in the order in which they were read';
    case 'hosts-without-time':
      return `No timestamps were found for ${list(note.hosts)}, so the position of those lines among the others is unknown`;
    case 'no-zone':
      return note.offsetMinutes === null
        ? 'The timestamps have no time zone; all are assumed to be in the same one'
        : `Timestamps without a time zone are assumed to be in ${zoneText(note.offsetMinutes)}`;
    case 'unread-zones':
      return `The offset of ${list(note.names)} is ambiguous or unknown, so lines may be hours out of order; ${note.offsetMinutes === null ? 'all timestamps were taken to be in the same zone' : `those timestamps were taken to be in ${zoneText(note.offsetMinutes)}`}. Replace the name with an offset such as -08:00`;
    case 'whole-seconds':
      return 'Some timestamps have only whole seconds, so the order of different servers’ lines within a second is unknown';
    case 'no-year':
      return 'Timestamps without a year are assumed to be within six months of each other';
    case 'no-date':
      return 'Timestamps without a readable date are assumed to be within twelve hours of each other';
    case 'clock-back':
      return `The timestamps of ${note.host} go backwards at line ${note.line}; its lines keep their original order`;
    case 'continued':
      return note.count === 1
        ? '1 continuation line was attached to the event before it'
        : `${formatNumber(note.count)} continuation lines, such as stack traces, were attached to the events before them`;
    case 'unmatched': {
      const where = `line ${note.line}${note.path === '' ? '' : ` of ${note.path}`}`;
      return note.count === 1
        ? `1 line does not fit the log’s format and was left out (${where})`
        : `${formatNumber(note.count)} lines do not fit the log’s format and were left out (the first is ${where})`;
    }
    case 'not-utf8':
      return 'Bytes that are not UTF-8 are shown as \ufffd';
    case 'packed-files':
      return `Compressed files that are damaged, too large or not plain gzip were left out: ${list(note.paths)}`;
    case 'skipped-files':
      return `Files that are empty or do not look like logs were left out: ${list(note.paths)}`;
  }
}

const LISTED = 9;

function list(items: readonly string[]): string {
  const more = items.length > LISTED ? ` and ${formatNumber(items.length - LISTED)} more` : '';
  return items.slice(0, LISTED).join(', ') + more;
}

export const traceStrings = defineStrings('trace', en);
