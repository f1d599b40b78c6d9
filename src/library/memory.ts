/** Lets long work end with a message before V8 ends the process for lack of memory. */
import { OUT_OF_MEMORY } from '#base/memory-guard.ts';
import { BadInput } from './bad-input.ts';
import { en } from './strings/en.ts';

/**
 * Shares of the room that the work began with. Above the first, garbage is collected. Above the second, it must stop.
 * V8 can give up once 80% of the old space stays in use.
 */
const SUSPECT_SHARE = 0.78;
const FULL_SHARE = 0.7;
const MIB = 2 ** 20;
const DEFAULT_SEMI_SPACE_MIB = 32;
/** Work that needs less is never the reason why a heap is full. */
const MIN_ROOM_BYTES = 32_000_000;
const INTERVAL_MS = 10;

/** A browser does not say how large its heap may get. */
const v8 = globalThis.process?.getBuiltinModule?.('node:v8');

let nextLookMs = 0;
/** The part of the heap that belongs to the program that called the library. */
let hostBytes = 0;
let collectGarbage: (() => void) | undefined;

/** A library function calls this first, so that the caller's own data does not count against it. */
export function beginWork(): void {
  hostBytes = v8?.getHeapStatistics().used_heap_size ?? 0;
}

/** Whether the heap is nearly full, or would be with `extraBytes` more. Cheap enough to call at every step. */
export function isHeapNearlyFull(extraBytes = 0): boolean {
  const nowMs = Date.now();
  if (v8 === undefined || (nowMs < nextLookMs && extraBytes === 0)) return false;
  nextLookMs = nowMs + INTERVAL_MS;
  const usedShare = (): number => {
    const { used_heap_size: used, heap_size_limit: limit } = v8.getHeapStatistics();
    // Some of the caller's part may have been garbage.
    hostBytes = Math.min(hostBytes, used);
    return (used + extraBytes - hostBytes) / Math.max(MIN_ROOM_BYTES, oldSpaceBytes(limit) - hostBytes);
  };
  if (usedShare() < SUSPECT_SHARE) return false;
  collectGarbage ??= findCollector();
  collectGarbage?.();
  return usedShare() > FULL_SHARE;
}

/**
 * Only the old space can hold what stays alive. The heap's limit also includes three semi-spaces for new objects, whose
 * size V8 rounds up to a power of two. A worker's `resourceLimits` do not reflect these flags, although they apply to it.
 */
function oldSpaceBytes(heapLimitBytes: number): number {
  const oldMib = readSizeFlag('max-old-space-size');
  const semiMib = 2 ** Math.ceil(Math.log2(readSizeFlag('max-semi-space-size') ?? DEFAULT_SEMI_SPACE_MIB));
  return oldMib === undefined ? heapLimitBytes - 3 * semiMib * MIB : Math.min(heapLimitBytes, oldMib * MIB);
}

/** As in V8, the last occurrence counts, and 0 means the default. */
function readSizeFlag(name: string): number | undefined {
  const options = [process.env['NODE_OPTIONS'], ...process.execArgv].join(' ').replaceAll('_', '-');
  return Number([...options.matchAll(new RegExp(`--${name}=(\\d+)`, 'g'))].at(-1)?.[1]) || undefined;
}

/** V8 gives `gc` to the contexts that are created while a flag is set. The flag belongs to the caller, so it is restored. */
function findCollector(): (() => void) | undefined {
  const readGlobal = () =>
    process.getBuiltinModule('node:vm').runInNewContext('globalThis.gc') as typeof collectGarbage;
  let collector = readGlobal();
  // Another thread may restore the flag just after this one has set it.
  for (let attempt = 0; collector === undefined && attempt < 3; attempt += 1) {
    v8.setFlagsFromString('--expose-gc');
    collector = readGlobal();
    v8.setFlagsFromString('--no-expose-gc');
  }
  return collector;
}

/** Throws BadInput if the heap is nearly full. */
export function requireMemory(extraBytes: number): void {
  if (isHeapNearlyFull(extraBytes)) throw Object.assign(new BadInput(en.outOfMemory), { code: OUT_OF_MEMORY });
}
