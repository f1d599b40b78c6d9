/** `grade`: replays the links that students handed in. A link that cannot be read is one row of the result, never the end. */
import { parametersOf } from '#app/exercises/link.ts';
import { parsed, singleArgument } from '#cli/arguments.ts';
import { BadInput, EXIT, table, writeJson, type Command, type Context } from '#cli/command.ts';
import { isLink, textOf } from '#cli/input.ts';
import { cli } from '#cli/strings/strings.ts';
import { TextError } from '#model/sentence.ts';
import { assignmentIn, RESULTS, ungraded, type Assignment, type Grade } from './assignment.ts';
import { readList, type Submission } from './list.ts';

type Row = Omit<Submission, 'link'> & Grade & { readonly assignment: string | null };

/** What `grade --json` prints. */
export interface GradeDocument {
  readonly totals: { readonly [result: string]: number };
  readonly submissions: readonly Row[];
}

const words = cli.grade;
const KINDS = ['exercise', 'challenge', 'lesson'] as const;
/** Characters of a name or a title in the table. */
const WIDEST = 40;

export const grade: Command = {
  usage: 'grade <file>',
  about: words.about,
  options: [
    ['--exercise <link|file>', words.options.exercise],
    ['--challenge <name>', words.options.challenge],
    ['--lesson <name>', words.options.lesson],
    ['--json', words.options.json],
  ],
  async run(line, context) {
    const { values: flags, positionals } = parsed(line, {
      exercise: { type: 'string' },
      challenge: { type: 'string' },
      lesson: { type: 'string' },
      json: { type: 'boolean' },
    });
    const source = singleArgument(positionals, words.list);
    const [kind, other] = KINDS.filter((one) => flags[one] !== undefined);
    if (other !== undefined) throw new BadInput(words.oneAssignment);
    const given = kind === undefined ? null : await givenAssignment(context, kind, flags[kind]!);
    const list = listIn(context, source);
    const submissions: Row[] = [];
    for (const { link, ...who } of list) submissions.push({ ...who, ...(await gradeLink(context, given, link)) });
    const totals = Object.fromEntries(
      RESULTS.map((result) => [result, submissions.filter((row) => row.result === result).length]),
    );
    if (flags.json === true) writeJson(context, { totals, submissions } satisfies GradeDocument);
    else context.write(report({ totals, submissions }));
    if (given === null && list.some(({ link }) => parametersOf(link ?? '').has('exercise')))
      context.warn(words.unchecked);
    return submissions.every(({ result }) => result === 'passed') ? EXIT.ok : EXIT.broken;
  },
};

/** `source`: a file, or a single link. */
function listIn(context: Context, source: string): readonly Submission[] {
  const isInline = isLink(source) || /(?:^|#)(?:exercise|challenge|lesson)=/.test(source);
  const list = readList(isInline ? source : textOf(context, source));
  if (list.every(({ link }) => link === null))
    throw new BadInput(`${isInline ? cli.wrong.theLink : source}: ${words.noLinks}`);
  return list;
}

async function givenAssignment(context: Context, kind: (typeof KINDS)[number], value: string): Promise<Assignment> {
  try {
    const [link = ''] =
      kind === 'exercise'
        ? listIn(context, value).flatMap((one) => one.link ?? [])
        : [`${kind}=${encodeURIComponent(value)}`];
    const assignment = await assignmentIn(context.exhibits, link);
    if (assignment === null) throw new BadInput(words.noExercise);
    return assignment;
  } catch (error) {
    throw new BadInput(`--${kind}: ${complaintIn(error)}`);
  }
}

async function gradeLink(
  { exhibits }: Context,
  given: Assignment | null,
  link: string | null,
): Promise<Omit<Row, 'line' | 'name'>> {
  if (link === null) return { assignment: null, ...ungraded('missing', words.noLink) };
  try {
    const assignment = given ?? (await assignmentIn(exhibits, link));
    if (assignment === null) throw new BadInput(words.noAssignment);
    return { assignment: assignment.title, ...(await assignment.grade(link)) };
  } catch (error) {
    return { assignment: null, ...ungraded('unreadable', complaintIn(error)) };
  }
}

/** Rethrows what is not the input's fault. */
function complaintIn(error: unknown): string {
  if (error instanceof TextError || error instanceof BadInput) return error.message;
  throw error;
}

function report({ totals, submissions }: GradeDocument): string {
  const rows = submissions.map((row) => [
    String(row.line),
    shortened(row.name),
    shortened(row.assignment ?? ''),
    row.result,
    details(row),
  ]);
  const counts = Object.entries(totals).flatMap(([result, count]) => (count === 0 ? [] : `${count} ${result}`));
  return `${table([words.columns, ...rows].map((row) => row.map((cell) => cell.replace(/\s+/g, ' '))))}\n${counts.join(', ')}\n`;
}

function details({ answer, chosen, solved, actions, why }: Grade): string {
  const parts = [
    answer === null ? null : words.answers[answer](chosen ?? ''),
    solved === null ? null : solved ? words.solved(actions) : words.unsolved,
    why,
  ];
  return parts.filter((part) => part !== null).join('; ');
}

function shortened(text: string): string {
  return text.length > WIDEST ? `${text.slice(0, WIDEST - 1)}…` : text || '-';
}
