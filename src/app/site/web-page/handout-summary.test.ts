/** @module-tag slow */
import { expect, test } from 'vitest';
import { linkToHandout } from '#app/share/handout-link.ts';
import { writeWebPage } from '#app/share/web-page-html.ts';
import { DISARMED_TEXT, handoutFrom, HOSTILE_TEXT, TWO_RUNS } from '#testing/app/handouts.ts';
import { chooseTemplate } from './choose-template.ts';
import { summariseHandout } from './handout-summary.ts';

/** The text of each element, in order. */
function textsIn(html: string): readonly string[] {
  return html
    .replace(/<!--\s*-->/g, '')
    .split(/<[^>]*>\n?/)
    .filter((text) => text !== '')
    .map((text) => text.replace(/&#(\d+);/g, (_, code: string) => String.fromCodePoint(Number(code))));
}

test('the preview shows only each run’s start until the reader unfolds the rest', async () => {
  const { title, summary } = await summariseHandout(await handoutFrom(TWO_RUNS), 'en');
  const ending = 'How the run ends, according to the lab';
  expect(title).toBe('A crash');
  expect(textsIn(summary.replace(/<\/summary>.*?<\/details>/gs, '</summary>'))).toEqual([
    'A crash',
    expect.stringMatching(/^This is a preview/),
    ...['Run 1 of 2: Raft', 'The author says', 'Watch the leader.', 'Remark 2 of 3', 'Remark 3 of 3', ending],
    ...['Run 2 of 2: Two-phase commit', 'The author says', 'Now a commit.', ending],
  ]);
  // Neither run has been recorded, so the preview had to play them.
  expect(textsIn(summary)).toEqual(
    expect.arrayContaining([
      'It dies.',
      expect.stringMatching(/leads term 2/),
      expect.stringMatching(/transaction is committed/),
    ]),
  );
});

test('a stranger’s title and remark stay text in the page', async () => {
  const handout = await handoutFrom({
    ...TWO_RUNS,
    title: HOSTILE_TEXT,
    remarks: [`start: ${HOSTILE_TEXT}`],
    next: [],
  });
  const template = '<title></title><article id="summary"></article>';
  const page = writeWebPage(template, { fragment: '#', ...(await summariseHandout(handout, 'en')) });
  const title = DISARMED_TEXT.replace('\n', ' ');
  expect(textsIn(page).filter((text) => text.includes('alert'))).toEqual([title, title, DISARMED_TEXT]);
  expect(page.match(/<script|<\/title>|<\/article>|[^\n -~]/g)).toEqual(['</title>', '</article>']);
});

test.each([
  ['two-phase', 'core'],
  ['multi-paxos', 'full'],
])('a page whose second run is of %s needs the %s template', async (protocol, kind) => {
  const { fragment } = await linkToHandout(await handoutFrom({ ...TWO_RUNS, next: [{ protocol }] }));
  expect(await chooseTemplate(`#${fragment}`)).toBe(kind);
});
