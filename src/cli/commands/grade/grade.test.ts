import { expect, test } from 'vitest';
import { firstBranch, type Branch } from '#app/run/branch.ts';
import { lessonNamed } from '#app/learn/course/course.ts';
import { answerKey, prepareLesson } from '#app/learn/course/prepare.ts';
import { BLANK_FORM } from '#app/learn/open/exercise-draft.ts';
import { traceOf } from '#app/learn/exercises/exercise.ts';
import { challengeNamed, encodeExercise } from '#app/learn/exercises/link.ts';
import { playOn } from '#app/run/simulate.ts';
import { playManually } from '#testing/runs/play-manually.ts';
import { varied } from '#app/learn/guide/variation.ts';
import { encodeLink } from '#app/share/codec.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import type { GradeDocument } from './grade.ts';
import { readList } from './list.ts';

const { start } = await challengeNamed(plugins, 'two-leaders', 'en');
const FORM = {
  ...BLANK_FORM,
  title: 'Week 3',
  question: 'Does n1 stay?',
  options: [
    { say: 'No', comes: 'not leads n1' },
    { say: 'Yes', comes: 'else' },
  ],
  goal: 'leaders 2 and hand <= 1',
};
const EXERCISE = await encodeExercise(FORM, start, null);

async function linkOf(branch: Branch): Promise<string> {
  return `https://lab.example/#${(await encodeLink(branch.plugin, { trace: traceOf(branch), position: 0, checksum: null })).fragment}`;
}

const played = (plan: string, change: Partial<Scenario> = {}) =>
  playOn(playManually(firstBranch(start.plugin, { ...start.scenario, ...change }), parsePlan(plan)), 600);
const SOLVED = await linkOf(played('200 pause n1'));

const grade = (flags: string, rows: readonly string[]) =>
  commandLine(`grade links.txt ${flags}`, {
    plugins,
    files: { 'links.txt': rows.join('\r\n'), 'mine.txt': `#${EXERCISE}\n` },
  });

test('a class is graded against the teacher’s link', { tags: 'slow' }, async () => {
  const { code, out, err } = await grade('--exercise mine.txt', [
    'Time,Name,Link',
    `9:00,right,${SOLVED}&${EXERCISE}&answer=1`,
    `9:01,wrong,${SOLVED}&${EXERCISE}&answer=0`,
    `,idle,${await linkOf(played(''))}&${EXERCISE}&answer=7`,
    `,wasteful,${await linkOf(played('200 heal\n200 pause n1'))}&${EXERCISE}&answer=1`,
    `,planned,${await linkOf(played('', { plan: [...start.scenario.plan, ...parsePlan('201 heal\n201 pause n1')] }))}&${EXERCISE}&answer=1`,
    ',,',
    `,goal,${SOLVED}&${await encodeExercise({ ...FORM, goal: 'leaders 2' }, start, null)}`,
    `,start,${SOLVED}&${await encodeExercise(FORM, played(''), null)}`,
    `,rule,${await linkOf(played('200 pause n1', { off: ['vote-once'] }))}&${EXERCISE}`,
    `,early,${await linkOf(played('100 pause n1'))}&${EXERCISE}`,
    `,cut off,${SOLVED.slice(0, 90)}`,
    `,unopened,#${EXERCISE}`,
    ',absent,',
  ]);
  expect([code, err]).toEqual([1, '']);
  expect(out).toMatchInlineSnapshot(`
    "line  name      assignment  result      details
    2     right     Week 3      passed      right answer; goal reached with 1 action
    3     wrong     Week 3      failed      wrong answer (No); goal reached with 1 action
    4     idle      Week 3      failed      no answer; goal not reached
    5     wasteful  Week 3      failed      right answer; goal not reached; the run uses more actions than the task allows
    6     planned   Week 3      failed      right answer; goal not reached; the run uses more actions than the task allows
    8     goal      Week 3      changed     the link has a different goal: 'leaders 2'
    9     start     Week 3      changed     the link starts from a different run
    10    rule      Week 3      changed     a rule was switched on or off
    11    early     Week 3      changed     the run was changed before the start of the task
    12    cut off   -           unreadable  it cannot be read: characters are missing or changed
    13    unopened  Week 3      failed      the link only opens the assignment and contains no work
    14    absent    -           missing     no link to a run in this row

    1 passed, 5 failed, 4 changed, 1 unreadable, 1 missing
    "
  `);
});

test('without a flag, each link is graded against its own assignment, with a warning', async () => {
  const { code, out, err } = await grade('--json', [
    `${SOLVED}&challenge=two-leaders`,
    `${SOLVED}&${EXERCISE}&answer=1`,
  ]);
  expect([code, err]).toEqual([0, expect.stringContaining('pass your own link with --exercise')]);
  expect((JSON.parse(out) as GradeDocument).submissions[1]).toEqual({
    line: 2,
    name: '',
    assignment: 'Week 3',
    result: 'passed',
    answer: 'right',
    chosen: 'Yes',
    solved: true,
    actions: 1,
    why: null,
  });
});

async function results(flags: string, rows: readonly string[]): Promise<readonly string[]> {
  return (JSON.parse((await grade(`${flags} --json`, rows)).out) as GradeDocument).submissions.map(
    ({ result }) => result,
  );
}

test('links are graded against a challenge', async () => {
  expect(await results('--challenge 3', [SOLVED, `${SOLVED}&challenge=no-leader`])).toEqual(['passed', 'changed']);
});

test('each saved page is a submission, named after its file', async () => {
  const page = (link: string) =>
    `<!doctype html>\n<meta name="consensus-lab-run" content="${link.split('#')[1]!.replaceAll('&', '&amp;')}">\n`;
  const [solved, idle] = [page(SOLVED), page(await linkOf(played('')))];
  const files = { 'in/ann.html': solved, 'bo.html': idle, 'cy.html': '<p>Sorry</p>', 'all.html': solved + idle };
  const rowsOf = async (sources: string) => {
    const { out } = await commandLine(`grade ${sources} --challenge two-leaders --json`, { plugins, files });
    return (JSON.parse(out) as GradeDocument).submissions.map((row) => [row.file, row.line, row.name, row.result]);
  };
  expect(await rowsOf('in/ann.html bo.html cy.html')).toEqual([
    ['in/ann.html', 1, 'ann', 'passed'],
    ['bo.html', 1, 'bo', 'failed'],
    ['cy.html', 1, 'cy', 'missing'],
  ]);
  expect(await rowsOf('all.html')).toEqual([
    [undefined, 2, 'all', 'passed'],
    [undefined, 4, 'all', 'failed'],
  ]);
});

test('links are graded against a lesson', async () => {
  const lesson = await prepareLesson(plugins, lessonNamed('figure-8')!, 'en');
  const run = (scenario: Scenario) => linkOf(playOn(firstBranch(lesson.plugin, scenario), lesson.until));
  const place = `&lesson=figure-8.answer-${answerKey(lesson).right}`;
  const finished = await run(varied(lesson.scenario, 'rule current-term-commit off'));
  expect(
    await results('--lesson figure-8', [
      finished + place,
      finished,
      (await run(lesson.scenario)) + place,
      SOLVED + place,
    ]),
  ).toEqual(['passed', 'failed', 'failed', 'changed']);
});

test('links are graded against the placement lesson', async () => {
  const places = ['.answer-2.task-1', '.answer-0.task-1', '.task-1', ''].map(
    (place) => `#lesson=adding-a-node${place}`,
  );
  expect(await results('--lesson 27', [...places, '#lesson=figure-8.answer-2', SOLVED])).toEqual([
    'passed',
    'failed',
    'failed',
    'failed',
    'changed',
    'changed',
  ]);
});

test('a right-to-left override in a name is escaped, and JSON keeps the name', { tags: 'slow' }, async () => {
  const rows = ['Name,Link', `Ann\u202eeL\`,${SOLVED}`];
  expect((await grade('--challenge two-leaders', rows)).out).toContain('Ann\\u202eeL`');
  const { out } = await grade('--challenge two-leaders --json', rows);
  expect(out).not.toContain('\u202e');
  expect((JSON.parse(out) as GradeDocument).submissions[0]!.name).toBe('Ann\u202eeL`');
});

test.each([
  ['--lesson figure8', 'did you mean figure-8?'],
  ['--challenge 21', "--challenge: there is no challenge '21'"],
  ['--challenge 1 --lesson 1', 'use only one of'],
  ['--exercise #exercise=1.AAAAAAAA', 'characters are missing'],
  ['--exercise #s=2.AAAA', 'no exercise'],
  ['--exercise absent.txt', 'no such file'],
  ['', 'links.txt: found no link'],
])('grade %s is refused', async (flags, message) => {
  expect(await grade(flags, ['nothing'])).toEqual({ code: 2, out: '', err: expect.stringContaining(message) });
});

test.each([
  ['@\n\n# late\n@', ['1  @', '4  @']],
  ['A B: @.\n- C <@>\n[D](@)\n@ 李', ['1 A B @', '2 C @', '3 D @', '4 李 @']],
  ['Name,Link\nA`,@\n`B,@\nC*,@\nD [2],@\nE `x`,@', ['2 A` @', '3 `B @', '4 C* @', '5 D [2] @', '6 E `x` @']],
  ['A` `@`\n* **B:** **@**\n`C @`\n`D` @', ['1 A` @', '2 B @', '3 C @', '4 D @']],
  ['A\n@\nB\nC\n@', ['2 A @', '3 B null', '5 C @']],
  ['sep=;\rName;Remark;URL\r"B, ""A""";"two\nlines";"@"\rC;;@', ['3 B, "A" @', '5 C @']],
  ['Comment;Name;Link\nhard, but fun;Two;@', ['2 Two @']],
  ['Comment\tName\tLink\na; b, c\tDoe, Jo\t@', ['2 Doe, Jo @']],
  ['Timestamp,Email Address,Paste the address of your run\n9:00,a@b.example,@', ['2 a@b.example @']],
  ['Student links of week 3,,\n\nId,Name,Work\n1,A,\n2,B,@\nId,Name,Work\n3,C,@', ['4 A null', '5 B @', '7 C @']],
  ['Week 3\nname;link\n"Doe, Jo";@\nB;@', ['3 Doe, Jo @', '4 B @']],
  ['"Doe, Jo" ,@\n"a" b,@\n"c"" , d" , "@" ', ['1 Doe, Jo @', '2 "a" b @', '3 c" , d @']],
  ['"Doe, Jo" \t@\n"B"\t\t@', ['1 Doe, Jo @', '2 B @']],
  ['"Jo Doe" @\nRob "B" S @', ['1 "Jo Doe" @', '2 Rob "B" S @']],
  ['Zeit;Abgabe\n9:00;@', ['2 9:00 @']],
  ['A,my link is broken\nB,@', ['1 A my link is broken null', '2 B @']],
  ['| Name | Link |\n|---|---|\n| A | @ |', ['3 A @']],
  ['A Link\t\n\t@', ['1 A Link null', '2  @']],
  ['A "B @\nC https://lab.example/', ['1 A "B @', '2 C null']],
  [
    'A https://mail.example/?url=https%3A%2F%2Flab.example%2F%23s%3D2.a-b%26t%3D1\nB s=2.a-b&amp;t=1',
    ['1 A @', '2 B @'],
  ],
])('readList parses %j', (text, rows) => {
  const fragment = 's=2.a-b&t=1';
  const list = readList(text.replace(/@(?!b\.)/g, `https://lab.example/#${fragment}`));
  expect(list.map(({ line, name, link }) => `${line} ${name} ${link === fragment ? '@' : link}`)).toEqual(rows);
});

test.each([
  ['Name,Link\nA,@\n"B,@\nC,@', 3],
  ['Name,Link\n"A,@\n"B,@', 2],
  ['Name,Remark,Link\nA,"hard,@\nB,easy,@', 2],
])('readList refuses the unclosed quote in %j', (text, line) => {
  expect(() => readList(text.replaceAll('@', '#s=2.abc'))).toThrow(`line ${line}: a cell begins with a quotation mark`);
});

test('the columns stay aligned beside Chinese names', async () => {
  const { out } = await grade('--challenge 1', ['李小明,#s=2.AAAA', 'Ann,#s=2.AAAA']);
  expect(out).toMatch(/^1 +李小明  - .*\n2 +Ann     - /m);
});
