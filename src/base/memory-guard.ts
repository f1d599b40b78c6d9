/** Lets a program stop work whose memory grows with its input before the heap is full. The page sets no guard. */
let guard = (): void => {};

/** `check` throws if memory is short. */
export function setMemoryGuard(check: () => void): void {
  guard = check;
}

export function guardMemory(): void {
  guard();
}
