/** Lets long work end with a message before V8 ends the process for lack of memory. */
import { BadInput } from './bad-input.ts';
import { strings } from './input.ts';

/** Above the first share of the heap, garbage is collected. If more than the second remains, the heap counts as full. */
const SUSPECT_SHARE = 0.85;
const FULL_SHARE = 0.75;
/** The heap's limit includes the space for new objects, which cannot hold what stays alive. */
const YOUNG_BYTES = 64_000_000;
const INTERVAL_MS = 10;

let nextLookMs = 0;

/** Cheap enough to call at every step. Always false in a browser, which does not say how large its heap may get. */
export function isHeapNearlyFull(): boolean {
  const nowMs = Date.now();
  if (nowMs < nextLookMs) return false;
  nextLookMs = nowMs + INTERVAL_MS;
  const v8 = globalThis.process?.getBuiltinModule?.('node:v8');
  if (v8 === undefined) return false;
  const usedShare = (): number => {
    const { used_heap_size: used, heap_size_limit: limit } = v8.getHeapStatistics();
    return used / (limit - YOUNG_BYTES);
  };
  if (usedShare() < SUSPECT_SHARE) return false;
  v8.setFlagsFromString('--expose-gc');
  process.getBuiltinModule('node:vm').runInNewContext('gc()');
  return usedShare() > FULL_SHARE;
}

/** Throws BadInput if the heap is nearly full. */
export function requireMemory(): void {
  if (isHeapNearlyFull()) throw new BadInput(strings.outOfMemory);
}
