/**
 * What `--html` puts in a page. The end-to-end tests open whole pages, whose template takes a build.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { handoutInLink } from '#app/share/handout-link.ts';
import { noteInWebPage, writeWebPage } from '#app/share/web-page-html.ts';
import { plugins } from '#protocols/index.ts';
import { DISARMED_TEXT, HOSTILE_TEXT, TWO_RUNS } from '#testing/app/handouts.ts';
import { linkTo } from '#testing/app/run-links.ts';
import { textOf } from '#testing/saved-runs/saved.ts';
import type { Context } from './command.ts';
import { openInputHandout } from './handout.ts';
import { openInput, openSecondRun } from './input.ts';
import { composePage, pageOfInput } from './web-page.ts';

const TEMPLATE =
  '<!doctype html><meta name="consensus-lab-run" content=""><title></title><article id="summary"></article>';

/** The page that `replay` saves of a file with this text. */
async function savePage(text: string, note?: string, opensAtResult = false) {
  const context = { plugins, read: () => text, warn: () => undefined } as unknown as Context;
  const input = await openInput(context, 'input.txt');
  const page = pageOfInput(
    input,
    input.second ? await openSecondRun(context, input.second) : null,
    '#unused',
    await openInputHandout(context, input, {}),
  );
  const content = await composePage(context, { ...page, opensAtResult }, note);
  const html = writeWebPage(TEMPLATE, content);
  const listed = await handoutInLink(html);
  const remarks = listed === null || 'problem' in listed ? [] : listed.runs.map((run) => run.remarks);
  return { fragment: content.fragment, html, remarks, banner: noteInWebPage(html) };
}

const LINK = `#${(await linkTo({ length: 200, at: 60 })).replace(/^.*#/, '')}`;

test('--note becomes one whole remark at the page’s moment, and a later one replaces it', async () => {
  const note = `${'A long paragraph. '.repeat(1_000)}\nThe end.`;
  const first = await savePage(LINK, note);
  expect(first).toMatchObject({ remarks: [[{ where: 'event 60', text: note }]], banner: '' });
  expect(first.fragment).toContain('&t=60&');
  expect(await savePage(first.html)).toEqual(first);
  expect((await savePage(first.html, 'Shorter')).remarks).toEqual([[{ where: 'event 60', text: 'Shorter' }]]);
});

test('--note is on the conclusion if the page opens there', async () => {
  const { fragment, remarks } = await savePage(LINK.replace(/&open=.*/, ''), 'Look', true);
  const [, event] = /&t=(\d+)&open=conclusion/.exec(fragment)!;
  expect(remarks).toEqual([[{ where: `conclusion ${event}`, text: 'Look' }]]);
});

test('--note comes before the remarks of a handout', async () => {
  const { remarks } = await savePage(JSON.stringify(TWO_RUNS), 'For Monday');
  expect(remarks.map((all) => all.map(({ text }) => text))).toEqual([
    ['For Monday', 'Watch the leader.', 'It dies.', 'Another server took over.'],
    ['Now a commit.'],
  ]);
});

test('the note of an earlier release’s page becomes a remark', async () => {
  const old = textOf('files/web-page-with-note.html');
  expect(noteInWebPage(old)).not.toBe('');
  expect(await savePage(old)).toMatchObject({ remarks: [[{ text: noteInWebPage(old) }]], banner: '' });
});

test.each([
  ['a comparison', `&b=${/s=([^&]*)/.exec(LINK)![1]}`],
  ['an exercise', '&challenge=first-leader'],
])('%s keeps its note, as text', async (_, parameter) => {
  const { html, ...page } = await savePage(LINK + parameter, HOSTILE_TEXT);
  expect(page).toMatchObject({ remarks: [], banner: DISARMED_TEXT });
  expect(html).not.toContain('<script');
});
