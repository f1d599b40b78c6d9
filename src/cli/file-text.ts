/** Reads a file that is given as an argument. */
import { guardLines } from '#base/memory-guard.ts';
import { BadInput } from '#library/bad-input.ts';
import { TextError } from '#model/sentence.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

export interface FileReader {
  /**
   * Reads a file, or stdin for `-`, and unpacks it if it is gzipped.
   * `decode` replaces the default strict decoding. `admit` throws if a size is too
   * large, and is called before that many bytes are read. File system errors are not caught.
   */
  read(path: string, decode?: (bytes: Uint8Array) => string, admit?: (bytes: number) => void): string;
}

/** Returns the text of a file. Throws BadInput if it cannot be read. */
export function textOf(
  context: FileReader,
  path: string,
  decode?: (bytes: Uint8Array) => string,
  admit?: (bytes: number) => void,
): string {
  try {
    const text = context.read(path, decode, admit);
    guardLines(text);
    return text;
  } catch (error) {
    throw Object.assign(new BadInput(`${path}: ${fileProblem(error, cli.wrong.noFile)}`), { cause: error });
  }
}

/** Explains why a file could not be read or written. `absent` is the message for a missing file or folder. */
export function fileProblem(error: unknown, absent: string): string {
  if (error instanceof TextError) return error.said[LANGUAGE];
  const { code, message } = error as { readonly code?: string; readonly message: string };
  if (code === 'ENOENT' || code === 'ENOTDIR') return absent;
  if (code === 'ENOSPC') return cli.wrong.diskFull;
  if (code === 'EISDIR') return cli.wrong.directory;
  return code === 'EACCES' || code === 'EPERM' ? cli.wrong.notAllowed : message.replace(/\s+/g, ' ');
}

/** Whether the word names no file, so that it can be read as something else. */
export function isMissing(context: FileReader, path: string): boolean {
  if (path === '-') return false;
  try {
    context.read(path);
    return false;
  } catch (error) {
    return meansNoFile(error);
  }
}

/** Returns null if the word names no file. It reads only once, so the file may be a pipe. Throws BadInput. */
export function textIfPresent(context: FileReader, path: string): string | null {
  try {
    return textOf(context, path);
  } catch (error) {
    if (meansNoFile((error as Error).cause)) return null;
    throw error;
  }
}

function meansNoFile(error: unknown): boolean {
  return ['ENOENT', 'ENOTDIR', 'EISDIR', 'ENAMETOOLONG', 'EINVAL'].includes((error as { readonly code: string }).code);
}
