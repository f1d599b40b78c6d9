import { expect, test } from 'vitest';
import { checkText } from '#testing/histories/histories.ts';
import { isHistory } from './read.ts';

const START = 'INFO [2024-03-01 09:00:00,100] jepsen test runner - jepsen.core Running test:\n{:nodes ["n1"]}\n';
const STALE_READ = [
  '0\t:invoke\t:write\t1',
  '0\t:ok\t:write\t1',
  ':nemesis\t:info\t:start\tnil',
  '0\t:invoke\t:write\t2',
  '0\t:ok\t:write\t2',
  '1\t:invoke\t:read\tnil',
  '1\t:ok\t:read\t1',
];
const TERMINAL =
  START + STALE_READ.map((event) => `INFO [2024-03-01 09:00:01,100] jepsen worker 0 - jepsen.util ${event}\n`).join('');

test.each([
  ['as it is', TERMINAL],
  ['from jepsen.print', TERMINAL.replaceAll('jepsen.util', 'jepsen.print')],
  ['with spaces for tabs', TERMINAL.replaceAll('\t', '    ')],
  ['with no-break spaces for tabs', TERMINAL.replaceAll('\t', '\u00a0 ')],
  ['saved on Windows', `\ufeff${TERMINAL.replaceAll('\n', '\r\n')}`],
  ['with colours', TERMINAL.replaceAll(/jepsen\.util|1$/gm, '\x1b[36m$&\x1b[0m')],
  ['in an issue', `My test fails:\n\n\`\`\`\n${TERMINAL}\`\`\`\n`],
  ['below a shell prompt', `[me@laptop demo]$ lein run test\n${TERMINAL}`],
  ['behind the timestamps of a build server', TERMINAL.replaceAll(/^(?=.)/gm, '[09:00:01] ')],
  ['followed by the analysis', `${TERMINAL}{:valid? false,\n :op {:process 1, :type :ok, :f :read, :value 1}}\n`],
  ['followed by the start of another test', TERMINAL + START],
])('the terminal output of Jepsen is a history: %s', (_, text) => {
  const { summary, checkResult } = checkText(text);
  const { operations, firstBad } = checkResult;
  expect([isHistory(text), summary, operations[firstBad!.operation]!.return]).toEqual([true, 'cas-register false', 6]);
});

test('the output of two tests is refused, because the second starts from an empty system', () => {
  expect(() => checkText(TERMINAL + TERMINAL)).toThrow('line 10: another test starts here');
});
