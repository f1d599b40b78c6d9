/** Lets long work end with a message before V8 ends the process for lack of memory. */
import { BadInput } from './bad-input.ts';
import { strings } from './input.ts';

/** Shares of the room that the work began with. Above the first, garbage is collected. Above the second, it must stop. */
const SUSPECT_SHARE = 0.85;
const FULL_SHARE = 0.75;
/** The heap's limit includes the space for new objects, which cannot hold what stays alive. */
const YOUNG_BYTES = 64_000_000;
/** Work that needs less is never the reason why a heap is full. */
const MIN_ROOM_BYTES = 32_000_000;
const INTERVAL_MS = 10;

/** A browser does not say how large its heap may get. */
const v8 = globalThis.process?.getBuiltinModule?.('node:v8');

let nextLookMs = 0;
/** The part of the heap that belongs to the program that called the library. */
let hostBytes = 0;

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
    return (used + extraBytes - hostBytes) / Math.max(MIN_ROOM_BYTES, limit - YOUNG_BYTES - hostBytes);
  };
  if (usedShare() < SUSPECT_SHARE) return false;
  v8.setFlagsFromString('--expose-gc');
  process.getBuiltinModule('node:vm').runInNewContext('gc()');
  return usedShare() > FULL_SHARE;
}

/** Throws BadInput if the heap is nearly full. */
export function requireMemory(extraBytes: number): void {
  if (isHeapNearlyFull(extraBytes)) throw new BadInput(strings.outOfMemory);
}
