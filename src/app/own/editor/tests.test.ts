/**
 * Tests that what the worker reports about a user's file reaches the editor in the reader's language.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, test } from 'vitest';
import { addLanguage } from '#model/language.ts';
import { closeBrowser, openTab, stubBrowser } from '#testing/app/editor-tabs.ts';
import { MARKED, markedTranslation, textOutsideMarks } from '#testing/languages/pseudo-language.ts';
import { editorOf, type Editor } from './editor.ts';
import { openCodeFile } from './open.ts';
import { runTests } from './tests.ts';

addLanguage(MARKED, markedTranslation);
beforeEach(() => void stubBrowser());
afterEach(closeBrowser);

async function editorWith(source: string): Promise<Editor> {
  const { lab } = await openTab();
  lab.screen.store.setState({ language: MARKED });
  openCodeFile(lab, 'mine.ts', source);
  return editorOf(lab);
}

const withPlan = (plan: string, fields = ''): string =>
  `import { protocol } from 'consensus-lab';
   export default protocol({ name: 'Mine', initialState: () => ({}), scenarios: { First: { plan: '${plan}', ${fields} } } });`;

test.each([
  ['const = 1', /^⟦Syntax error: /],
  [withPlan('', "off: ['two']"), /^⟦In 'First', ⟦there is no rule 'two'/],
  [withPlan('', "expect: 'leads and'"), /^⟦In 'First', ⟦the goal is not valid.*⟦/],
])('the reason why a file cannot be loaded is translated: %#', async (source, reason) => {
  const editor = await editorWith(source);
  await runTests(editor);
  expect(editor.store.getState().failure?.reason).toMatch(reason);
});

test('the titles of the tests that the lab adds are translated', async () => {
  const editor = await editorWith(withPlan('1s crash n1'));
  await runTests(editor);
  const { titles, results } = editor.store.getState().tests!;
  expect(titles.map(textOutsideMarks)).toEqual(['First', '', '', '', '']);
  expect(results.map(({ title }) => title)).toEqual(titles);
});

test('the reason why a suite’s test cannot be run is translated', async () => {
  const editor = await editorWith('');
  editor.edit(withPlan('1s crash n1'));
  editor.store.setState({
    suite: { appliesTo: () => true, title: 'Suite', tests: { First: { random: 1 } } },
  });
  await runTests(editor);
  expect(editor.store.getState().tests?.messages[0]).toMatch(/^⟦This test cannot be run, because ⟦graded tests need/);
});
