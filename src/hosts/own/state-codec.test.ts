import { expect, test } from 'vitest';
import { ownFile } from '#testing/own-protocols/own-files.ts';
import { openSandbox } from './sandbox.ts';

const TICK = '[0,{"id":"n1","servers":["n1"],"others":[],"off":[]},{"type":"timer","timer":"t"}]';

/** A sandbox that keeps its variables never shares entries. */
async function answersOf(code: string, keepsVariables: boolean): Promise<readonly string[]> {
  const fields = `persistent: ['log'], timers: { t(node) { const s = node.state;
if (++s.n === 3) { ${code} } else s.log?.push({ at: [s.n] }); node.persist(); } },`;
  const { guest } = await openSandbox(ownFile(fields), { keepsVariables });
  const answers = ['{"log":[],"n":0}'];
  try {
    while (answers.length < 6) answers.push(guest('step', TICK, answers.at(-1)!.split('\n')[0]!));
  } catch (error) {
    answers.push(String(error));
  }
  return answers;
}

test.each([
  's.log.reverse(); node.persist(); s.log.pop(); s.log.push(s.log[0], undefined);',
  's.log[0].at.push(9);',
  'try { s.log[0].at = 9; } catch {}',
  "s.text = '<log>';",
  's.log.push(new Set());',
  's.log = null;',
])('sharing the entries of a log does not change the outcome of %s', { tags: 'slow' }, async (code) => {
  const plain = await answersOf(code, true);
  expect(plain[2]).toContain('{"at":[2]}');
  expect(await answersOf(code, false)).toEqual(plain);
});
