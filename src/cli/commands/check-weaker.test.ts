import { expect, test } from 'vitest';
import { commandLine } from '#testing/command-line/command-line.ts';

test.each(['causal', 'pram'])('%s consistency of a counter is unknown because of its operations', async (level) => {
  const history = [
    { process: 0, type: 'invoke', f: 'add', value: 1 },
    { process: 0, type: 'ok', f: 'add', value: 1 },
    { process: 1, type: 'invoke', f: 'read', value: null },
    { process: 1, type: 'ok', f: 'read', value: 0 },
  ];
  const files = { history: JSON.stringify(history) };
  const { code, out } = await commandLine(`check history --model counter --consistency ${level}`, { files });
  expect([code, out]).toEqual([4, expect.stringContaining('defined only for plain reads and writes')]);
});
