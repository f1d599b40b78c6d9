/** Where the lines of a typed plan end. */
import { splitLines } from '#base/lines.ts';
import { beginsPhrase } from './plan-words.ts';
import { isVerb, withoutComment } from './text.ts';

/** Commands contain semicolons too, so one ends a line only before a time and an action. */
const LINE_END = /;\s*(?=[\d.]+m?s\s+[a-z])/i;

const REMARK = String.raw`(?:[\d.]+m?s|start|end)\s+remark\b`;
const BEFORE_REMARK = new RegExp(String.raw`(?:^|[;,]|\\n)\s*(?=${REMARK})`);
/** A remark is prose, in which a time often follows a comma. The word after the time tells the two apart. */
const AFTER_REMARK = new RegExp(String.raw`([;,]|\\n)\s*(?=${REMARK}|[\d.]+m?s\s+([a-z-]+))`, 'g');

/** Keeps each remark in one piece, and leaves the rest of the line to `split`. */
function splitAroundRemarks(line: string, split: (text: string) => readonly string[]): readonly string[] {
  const start = BEFORE_REMARK.exec(line);
  if (start === null || /(?:^|\s)#/.test(line.slice(0, start.index))) return split(line);
  const rest = line.slice(start.index + start[0].length);
  const end = [...rest.matchAll(AFTER_REMARK)].find(
    ([, mark, word]) => mark !== ',' || word === undefined || isVerb(word) || beginsPhrase(word),
  );
  return [
    ...(start.index === 0 ? [] : split(line.slice(0, start.index))),
    rest.slice(0, end?.index).replace(/;\s*$/, ''),
    ...(end === undefined ? [] : splitAroundRemarks(rest.slice(end.index + end[0].length), split)),
  ];
}

/** Splits a plan at line breaks and, as the command line does, at semicolons. */
export function splitPlan(plan: string): readonly string[] {
  return splitLines(plan).flatMap((line) => splitAroundRemarks(line, splitAtSemicolons));
}

function splitAtSemicolons(line: string): readonly string[] {
  const actions = line.trimStart().startsWith('#') ? [] : withoutComment(line).split(LINE_END);
  return actions.length > 1 ? actions : [line];
}

/** Commands and lists of nodes contain semicolons and commas too, so these end a line only before a time or an action. */
export function splitInlinePlan(value: string): readonly string[] {
  return value.split(/;?\r?\n|,\r?\n(?=\s*\d)/).flatMap((line) => splitAroundRemarks(line, splitInlineActions));
}

function splitInlineActions(line: string): readonly string[] {
  const separated = line.replace(/;\s*(\w+)/g, (whole, word: string) => (isVerb(word) ? `\n${word}` : whole));
  return separated.split(/\n|;\s*$|(?:[;,]|\\n)\s*(?=[\d.]+m?s\s+[a-z])/i);
}
