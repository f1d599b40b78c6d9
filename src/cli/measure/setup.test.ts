/** @module-tag slow */
import { expect, test } from 'vitest';
import { encodeLink } from '#app/share/codec.ts';
import { readFile } from '#app/share/file.ts';
import store from '#protocols/store/index.ts';
import { commandLine } from '#testing/command-line/command-line.ts';

const plugins = [{ name: 'store', load: async () => store }];

test('an old recording is measured with the current code, and the link of an old load test with its own', async () => {
  const saved = { consensusLab: 14, protocol: 'store', settings: { shards: 1 }, length: 20 };
  const files = { 'run.json': JSON.stringify(saved), 'st.json': '' };
  const uncorrectedOf = async (start: string) => {
    const { code } = await commandLine(`store ${start} --users 2 --for 500ms --save st.json`, { plugins, files });
    expect(code).toBe(0);
    return JSON.parse(files['st.json']).uncorrected;
  };
  const { fragment } = await encodeLink(store, (await readFile(plugins, files['run.json'])).shared!);
  expect(await uncorrectedOf('run.json')).toBeUndefined();
  expect(await uncorrectedOf(`#${fragment}`)).toBeUndefined();
  expect(await uncorrectedOf(`#${fragment}&from=0&for=500`)).toEqual([
    'log-unknown-server',
    'serve-queue-after-pause',
    'choose-ready-client',
  ]);
});
