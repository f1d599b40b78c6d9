// Passes each failure from a test runner's reporter to the script that captures the runner's output, as a marked line.
import { stripVTControlCharacters } from 'node:util';

const MARK = 'lab-failure:';
const MARKED_LINE = new RegExp(`${MARK}(".*")\\n?`, 'g');
/** The runner prints the complete error at the end of the stage. */
const MAX_ERROR_LINES = 12;

/** @param {string} title @param {readonly { message?: string }[]} errors */
export function reportFailure(title, errors) {
  const lines = errors.flatMap(({ message = '' }) => stripVTControlCharacters(message).split('\n'));
  const text = [`FAIL  ${title}`, ...lines.filter(Boolean).slice(0, MAX_ERROR_LINES)].join('\n      ');
  process.stdout.write(`${MARK}${JSON.stringify(text)}\n`);
}

/** Prints the failure in a line of the runner's output, if there is one. @param {string} line */
export function printFailure(line) {
  for (const [, text = ''] of line.matchAll(MARKED_LINE)) console.log(JSON.parse(text));
}

/** @param {string} output */
export function removeMarkedLines(output) {
  return output.replaceAll(MARKED_LINE, '');
}
