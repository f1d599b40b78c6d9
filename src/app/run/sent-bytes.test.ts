import { expect, test } from 'vitest';
import { EMPTY_TABLE, withValue } from '#base/key-table.ts';
import { initialWorld } from '#kernel/initial-world.ts';
import { initialMoment } from '#kernel/kernel.ts';
import type { Moment } from '#model/world.ts';
import { toy, toyScenario } from '#testing/toy-protocols/toy.ts';
import { countSentBytes } from './sent-bytes.ts';

const start = initialMoment(initialWorld(toy, toyScenario()));
const sending = (message: unknown): Moment => ({ ...start, effects: [{ type: 'send', to: 'n2', message }] });

test('adds up the messages so far as JSON, with each table as an object', () => {
  const moments = [start, sending({ type: 'hello' }), sending({ keys: withValue(EMPTY_TABLE, 'x', 1) })];
  const [hello, keys] = ['{"type":"hello"}'.length, '{"keys":{"x":1}}'.length];
  expect([1, 2, 0, 1].map((seq) => countSentBytes(moments, seq))).toEqual([hello, hello + keys, 0, hello]);
  expect(countSentBytes([...moments.slice(0, 2), sending(7)], 2)).toBe(hello + 1);
});
