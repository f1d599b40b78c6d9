import { expect, test } from 'vitest';
import { operationStrings, type NamedOperation } from '#app/narration/verdicts/strings/en-operations.ts';
import { translation } from './index.ts';
import outdated from './outdated.json' with { type: 'json' };

await translation.load([operationStrings.name]);
const { named } = translation.translate(operationStrings.name, operationStrings.en) as typeof operationStrings.en;

const COMMANDS: { readonly [op: string]: string } = {
  'c1.1': 'put x 1',
  'c1.2': 'put x 1; put y 2',
  'c1.3': 'delete x',
  'c1.4': 'add cart milk',
  'c2.1': 'get x',
  'c2.2': 'cas x 1 2',
};

const find = (op: string): NamedOperation | null =>
  op in COMMANDS ? { client: op.split('.')[0]!, command: COMMANDS[op]! } : null;

const isOutdated = (outdated as readonly string[]).some((key) => key.startsWith(operationStrings.name));

test.skipIf(isOutdated).each([
  ['c1.1 对 x 的写入（“1”）确认之后，读操作 c2.1 才开始。', 'c1 的写入 x = 1 确认之后，c2 对 x 的读请求才开始。'],
  ['对 x 的读请求 c2.1 没有读到 c1.3 对 x 的删除。', 'c2 对 x 的读请求没有读到 c1 的“delete x”。'],
  ['写请求 c1.1 已得到确认。', 'c1 的写请求 x = 1 已得到确认。'],
  ['客户端发出操作 c2.1 时，1.2 已提交。', 'c2 发送对 x 的读请求时，1.2 已提交。'],
  ['n1 确认了“put x 1”（c1.1），却丢失了它。', 'n1 确认了 c1 的写请求 x = 1，却丢失了它。'],
  ['n1 已收到 c1.4（add cart milk）。', 'n1 已收到 c1 的“add cart milk”。'],
  ['n3 上已没有 x 的版本 c1.1。', 'n3 上已没有版本 x = 1。'],
  ['n3 上已没有 y 的版本 c1.1。', 'n3 上已没有 y 的版本 x = 1。'],
  ['n2 已中止事务 c1.2。', 'n2 已中止 c1 的事务。'],
  ['操作 c2.2 成功。', 'c2 的“cas x 1 2”成功。'],
  ['n3 获知槽位 3 的值是“put x stale”。', 'n3 获知槽位 3 的值是“x = stale”。'],
  ['n1 开始 c1.2/2 和 c9.1。', 'n1 开始 c1 的事务和 c9.1。'],
  ['c2.1 返回“c1.1”，而 y = c1.2。', 'c2 对 x 的读请求返回“c1.1”，而 y = c1.2。'],
])('“%s” is shown as “%s”', (text, shown) => {
  expect(named(text, find)).toBe(shown);
});
