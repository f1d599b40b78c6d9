/**
 * `grade`: replays the links that students handed in. An unreadable link becomes a row of the result and does not stop
 * grading.
 */
import { parse as parsePath } from 'node:path';
import { parametersOf } from '#app/learn/exercises/link.ts';
import { guardPieces } from '#base/memory-guard.ts';
import { BadInput, defineCommand, EXIT, table, writeJson, type Context } from '#cli/command.ts';
import { JSON_FLAG } from '#cli/flags.ts';
import { isLink, sourcesOfRuns, textOf } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';
import { TextError } from '#model/sentence.ts';
import { findUnreadParts } from '#app/share/link-parts.ts';
import { linksInWebPages } from '#app/share/web-page.ts';
import { assignmentIn, RESULTS, ungraded, type Assignment, type Grade } from './assignment.ts';
import { readList, type Submission } from './list.ts';

/** `file` is set if there are several. */
type Origin = { readonly file?: string };
type Row = Origin & Omit<Submission, 'link'> & Grade & { readonly assignment: string | null };

/** What `grade --json` prints. */
export interface GradeDocument {
  readonly totals: { readonly [result: string]: number };
  readonly submissions: readonly Row[];
}

const strings = cli.grade;
const KINDS = ['exercise', 'challenge', 'lesson'] as const;
/** The maximum length of a name or title in the table. */
const WIDEST = 40;

export const grade = defineCommand({
  name: 'grade',
  positionals: '<file>…',
  about:
    'Grades the links that students handed in (lists, CSV files or saved pages) by replaying them. Exits with 1 unless all pass.',
  flags: {
    exercise: {
      value: '<link|file>',
      about: 'grades against your own link to the exercise, which detects a changed goal or starting run',
    },
    challenge: { value: '<name>', about: 'grades against this challenge, given by name or number' },
    lesson: { value: '<name>', about: 'grades against this lesson, given by name or number' },
    json: JSON_FLAG,
  },
  async run({ flags, positionals }, context) {
    if (positionals.length === 0) throw new BadInput(cli.wrong.missing(strings.list));
    const [kind, other] = KINDS.filter((one) => flags[one] !== undefined);
    if (other !== undefined) throw new BadInput(strings.oneAssignment);
    const given = kind === undefined ? null : await givenAssignment(context, kind, flags[kind]!);
    const list = submissionsIn(context, positionals);
    const submissions: Row[] = [];
    for (const { link, ...who } of list) submissions.push({ ...who, ...(await gradeLink(context, given, link)) });
    for (const { file, line, link } of list) {
      const parts = findUnreadParts(`#${link ?? ''}`);
      if (parts.length > 0) context.warn(`${file === undefined ? '' : `${file}: `}${strings.unread(line, parts)}`);
    }
    const totals = Object.fromEntries(
      RESULTS.map((result) => [result, submissions.filter((row) => row.result === result).length]),
    );
    if (flags.json === true) writeJson(context, { totals, submissions } satisfies GradeDocument);
    else context.write(report({ totals, submissions }));
    if (given === null && list.some(({ link }) => parametersOf(link ?? '').has('exercise')))
      context.warn(strings.unchecked);
    return submissions.every(({ result }) => result === 'passed') ? EXIT.ok : EXIT.broken;
  },
});

const ROW_BYTES = 1_000;

const isInline = (source: string): boolean => isLink(source) || /(?:^|#)(?:exercise|challenge|lesson)=/.test(source);
const titleOf = (source: string): string => (isInline(source) ? cli.wrong.theLink : source);
const nameOf = (source: string): string => (isInline(source) || source === '-' ? '' : parsePath(source).name);

/** Each source is a file or a single link. One of several that has no link is a missing submission. */
function submissionsIn(context: Context, sources: readonly string[]): readonly (Origin & Submission)[] {
  const submissions = sources.flatMap((source) => {
    const list = listIn(context, source);
    if (sources.length === 1) return list;
    const rows = list.some(({ link }) => link !== null) ? list : [{ line: 1, name: nameOf(source), link: null }];
    return rows.map((row) => ({ file: titleOf(source), ...row }));
  });
  if (submissions.every(({ link }) => link === null))
    throw new BadInput(`${sources.map(titleOf).join(', ')}: ${strings.noLinks}`);
  return submissions;
}

/** A saved page does not say who made it, so it is named after its file. */
function listIn(context: Context, source: string): readonly Submission[] {
  const text = isInline(source) ? source : textOf(context, source);
  const pages = linksInWebPages(text);
  if (pages.length > 0)
    return pages.map(({ link, index }) => ({
      line: pages.length === 1 ? 1 : text.slice(0, index).split('\n').length,
      name: nameOf(source),
      link: readList(link)[0]?.link ?? null,
    }));
  guardPieces(text, '\r\n', ROW_BYTES);
  return readList(text);
}

async function givenAssignment(context: Context, kind: (typeof KINDS)[number], value: string): Promise<Assignment> {
  try {
    const [link = '', ...others] =
      kind === 'exercise'
        ? submissionsIn(context, [value]).flatMap((one) => one.link ?? [])
        : [`${kind}=${encodeURIComponent(value)}`];
    if (others.some((other) => other !== link)) throw new BadInput(strings.severalLinks);
    const assignment = await assignmentIn(sourcesOfRuns(context), link);
    if (assignment === null) throw new BadInput(strings.noExercise);
    return assignment;
  } catch (error) {
    throw new BadInput(`--${kind}: ${errorMessageOf(error)}`);
  }
}

async function gradeLink(
  context: Context,
  given: Assignment | null,
  link: string | null,
): Promise<Omit<Row, 'line' | 'name'>> {
  if (link === null) return { assignment: null, ...ungraded('missing', strings.noLink) };
  try {
    const assignment = given ?? (await assignmentIn(sourcesOfRuns(context), link));
    if (assignment === null) throw new BadInput(strings.noAssignment);
    return { assignment: assignment.title, ...(await assignment.grade(link)) };
  } catch (error) {
    return { assignment: null, ...ungraded('unreadable', errorMessageOf(error)) };
  }
}

/** Returns the message of an input error, and rethrows any other error. */
function errorMessageOf(error: unknown): string {
  if (error instanceof TextError || error instanceof BadInput) return error.message;
  throw error;
}

function report({ totals, submissions }: GradeDocument): string {
  const rows = submissions.map((row) => [
    row.file === undefined ? String(row.line) : `${row.file}:${row.line}`,
    shortened(row.name),
    shortened(row.assignment ?? ''),
    row.result,
    details(row),
  ]);
  const counts = Object.entries(totals).flatMap(([result, count]) => (count === 0 ? [] : `${count} ${result}`));
  return `${table([strings.columns, ...rows].map((row) => row.map((cell) => cell.replace(/\s+/g, ' '))))}\n${counts.join(', ')}\n`;
}

function details({ answer, chosen, solved, actions, why }: Grade): string {
  const parts = [
    answer === null ? null : strings.answers[answer](chosen ?? ''),
    solved === null ? null : solved ? strings.solved(actions) : strings.unsolved,
    why,
  ];
  return parts.filter((part) => part !== null).join('; ');
}

function shortened(text: string): string {
  return text.length > WIDEST ? `${text.slice(0, WIDEST - 1).replace(/\p{Cs}$/u, '')}…` : text || '-';
}
