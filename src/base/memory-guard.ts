/** Lets a program stop work whose memory grows with its input before the heap is full. The page sets no guard. */
let guard = (_bytes: number): void => {};

/** `check` throws if the heap has no room for so many more bytes. */
export function setMemoryGuard(check: (bytes: number) => void): void {
  guard = check;
}

/** The `code` of the error that a guard throws. */
export const OUT_OF_MEMORY = 'ERR_OUT_OF_MEMORY';

/** Whether the guard has stopped the work, or Node has ended a thread whose heap was full. */
export function isOutOfMemory(error: unknown): boolean {
  const code = (error as { readonly code?: unknown } | null | undefined)?.code;
  return code === OUT_OF_MEMORY || code === 'ERR_WORKER_OUT_OF_MEMORY';
}

/** A loop calls this at each step. */
export function guardMemory(): void {
  guard(0);
}

const NEGLIGIBLE_BYTES = 1_000_000;

/** Work that cannot be interrupted calls this first, with an estimate of what it will need. */
export function guardBytes(bytes: number): void {
  if (bytes > NEGLIGIBLE_BYTES) guard(bytes);
}

/** Guards work that needs memory for each piece of a text. Each character of `separators` begins a piece. */
export function guardPieces(text: string, separators: string, bytesPerPiece: number): void {
  let pieces = 1;
  for (const separator of separators)
    for (let at = text.indexOf(separator); at >= 0; at = text.indexOf(separator, at + 1)) pieces += 1;
  guardBytes(text.length + pieces * bytesPerPiece);
}

/** Enough for splitting a text into lines, and for a few lists of them. */
export function guardLines(text: string): void {
  guardPieces(text, text.includes('\n') ? '\n' : '\r', 48);
}

/** `JSON.parse` can need twenty times as much memory as its text. */
export function guardJson(text: string): void {
  guardPieces(text, ',[{', 64);
}
