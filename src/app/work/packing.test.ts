import { expect, test } from 'vitest';
import { NEWEST_FORMAT } from '#app/share/format.ts';
import { parse } from '#model/text.ts';
import raft from '#protocols/raft/index.ts';
import { idleLab } from '#testing/app/idle-lab.ts';
import { packRecord, unpackRecord } from './packing.ts';
import type { WorkRecord } from './workspace.ts';

async function recordAfterClicks(count: number): Promise<WorkRecord> {
  const lab = await idleLab(raft, raft.scenarios[0]!.scenario, 50);
  for (let click = 0; click < count; click++) await lab.choose(parse(click % 2 === 0 ? 'pause n1' : 'resume n1'));
  return lab.screen.work.record;
}

test('a record comes back whole, and its marks share their parts again', async () => {
  const record = await recordAfterClicks(30);
  const text = packRecord(record, Infinity);
  const read = unpackRecord(text);
  expect(read).toEqual(record);
  expect(text.length).toBeLessThan(JSON.stringify(record).length / 2);
  const [first, last] = [read.past[0]!, read].map(({ workspace }) => workspace.trials[0]!.runs[0]!.original);
  expect(first).toBe(last);
});

test('a limit drops the oldest marks, but never the workspace', async () => {
  const record = await recordAfterClicks(30);
  const limit = packRecord(record, Infinity).length / 2;
  const text = packRecord(record, limit);
  const { past } = unpackRecord(text);
  expect(text.length).toBeLessThan(limit * 1.05);
  expect(past.length).toBeGreaterThan(5);
  expect(past).toEqual(record.past.slice(-past.length));
  expect(unpackRecord(packRecord(record, 0))).toEqual({ ...record, past: [] });
});

test('infinite numbers survive, and a record of another format is refused', async () => {
  const record = await recordAfterClicks(0);
  const text = packRecord({ ...record, viewpoints: [{ ...record.viewpoints[0]!, time: Infinity }] }, Infinity);
  expect(unpackRecord(text).viewpoints[0]!.time).toBe(Infinity);
  expect(() => unpackRecord(text.replace(String(NEWEST_FORMAT), '1'))).toThrow('format 1');
});
