/** `check` and `judge` report both results if the lab disagrees with a Porcupine page. */
import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { EXIT } from '#cli/command.ts';
import { checkText } from '#library/judge.ts';
import { commandLine } from '#testing/command-line/command-line.ts';
import { pagePartition, porcupinePage } from '#testing/histories/histories.ts';

const PAGE = porcupinePage(pagePartition(["put('k', 'a')", "append('k', 'b')", "get('k') -> 'ab'"], 1));
const files = { 'page.html': PAGE };

test('check gives both results and no verdict', async () => {
  const { code, out } = await commandLine('check page.html', { files });
  expect(code).toBe(EXIT.undecided);
  expect(out).toMatch(/disagree\n.*failed or timed out\n +the lab found a valid order.*passes: --model key-value/s);
  const document: unknown = JSON.parse((await commandLine('check page.html --json', { files })).out);
  expect(document).toMatchObject({
    verdict: 'unknown',
    undecided: 'porcupine-disagrees',
    porcupine: { passed: false },
  });
});

test('judge does not pass the page', () => {
  expect(checkText(PAGE, {})).toMatchObject({ ok: false, complete: false, reason: 'porcupine-disagrees' });
});

test('judge says how to read a gzipped file', () => {
  expect(() => checkText(gzipSync(PAGE).toString(), {})).toThrow('compressed with gzip; read it with gunzipSync');
});
