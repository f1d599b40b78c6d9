import { totalmem } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { heapFlags, isMemoryShort, memoryMb, runAll } from './memory.mjs';

beforeEach(() => void vi.stubEnv('LAB_MEMORY_MB', ''));
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test('a container’s limit counts instead of the machine’s memory', () => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(2 ** 30);
  expect([memoryMb(), isMemoryShort()]).toEqual([1024, true]);
  expect(heapFlags()).toEqual(['--max-old-space-size=1024']);
});

test.each([0, 2 ** 64])('a limit of %d means that there is none', (limit) => {
  vi.spyOn(process, 'constrainedMemory').mockReturnValue(limit);
  expect(memoryMb()).toBe(Math.round(totalmem() / 2 ** 20));
});

test('LAB_MEMORY_MB with a unit is refused', () => {
  vi.stubEnv('LAB_MEMORY_MB', '2GB');
  expect(memoryMb).toThrow("such as 2048, but it is '2GB'");
});

test.each([
  ['2048', 'aabb'],
  ['3900', 'abab'],
])('with %s MB, two tasks start and end in the order %s', async (megabytes, expected) => {
  vi.stubEnv('LAB_MEMORY_MB', megabytes);
  let order = '';
  const task = (name: string) => async () => {
    order += name;
    await setImmediate();
    order += name;
    return name;
  };
  expect(await runAll([task('a'), task('b')])).toEqual(['a', 'b']);
  expect(order).toBe(expected);
});
