/** Prints to stdout and stderr. A command runs to its end even if its output can no longer be written. */
import { fstatSync, writeFileSync } from 'node:fs';

/**
 * Returns a function that prints to the stream until the first error, and then discards the text. A reader that closes
 * the pipe early, as `| head` does, is not reported to `failed`.
 */
export function createPrinter(
  stream: typeof process.stdout | typeof process.stderr,
  failed?: (error: Error) => void,
): (text: string) => void {
  let isClosed = false;
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (!isClosed && error.code !== 'EPIPE' && error.code !== 'ECONNRESET') failed?.(error);
    isClosed = true;
  });
  const isFile = fstatSync(stream.fd).isFile();
  return (text) => {
    if (isClosed) return;
    if (!isFile) return void stream.write(text);
    try {
      // Node's stream does not notice if a full disk takes only a part of the text.
      writeFileSync(stream.fd, text);
    } catch (error) {
      stream.emit('error', error);
    }
  };
}
