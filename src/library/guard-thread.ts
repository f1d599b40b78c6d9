/** A worker thread has a heap of its own, and loads this before its program. */
import { setMemoryGuard } from '#base/memory-guard.ts';
import { requireMemory } from './memory.ts';

setMemoryGuard(requireMemory);
