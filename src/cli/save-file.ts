/** Writes output files, so that a failed save leaves the previous file as it was. File system errors are not caught. */
import { randomUUID } from 'node:crypto';
import {
  accessSync,
  constants,
  copyFileSync,
  existsSync,
  fstatSync,
  lstatSync,
  readlinkSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import writeFileAtomic from 'write-file-atomic';

/**
 * Returns the same text for every path to one regular file, even if it does not exist yet, and null for anything else.
 * A number is a file descriptor.
 */
export function identifyFile(file: string | number): string | null {
  try {
    if (typeof file === 'string' && !existsSync(file)) return followLinks(file);
    const stats = typeof file === 'string' ? statSync(file, { bigint: true }) : fstatSync(file, { bigint: true });
    return stats.isFile() ? `${stats.dev}:${stats.ino}` : null;
  } catch {
    return null;
  }
}

/** Whether saving replaces a file. Devices, pipes and descriptors that the caller has opened are written in place. */
function isReplaceable(path: string): boolean {
  if (/^\/(?:dev\/std\w+|(?:dev|proc\/\w+)\/fd\/\d+)$/.test(path)) return false;
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats === undefined || stats.isFile() || stats.isDirectory();
}

/** Whether the path leads to the file, pipe or terminal behind a descriptor, as `/dev/stdout` does for 1. */
export function leadsTo(path: string, descriptor: number): boolean {
  const stats = statSync(path, { bigint: true, throwIfNoEntry: false });
  const { dev, ino } = fstatSync(descriptor, { bigint: true });
  return stats?.dev === dev && stats.ino === ino;
}

export function requireWritable(path: string): void {
  if (!isReplaceable(path)) return;
  const target = followLinks(path);
  if (existsSync(target)) {
    if (statSync(target).isDirectory()) throw Object.assign(new Error(path), { code: 'EISDIR' });
    accessSync(target, constants.W_OK);
  }
  accessSync(join(dirname(target), '/'), constants.W_OK);
}

export function replaceFile(path: string, text: string): void {
  if (!isReplaceable(path)) return writeFileSync(path, text);
  requireWritable(path);
  const target = followLinks(path);
  try {
    // The library writes its data with one system call, and does not notice if a full disk takes only a part of it.
    writeFileAtomic.sync(target, '', { tmpfileCreated: (temporary) => writeFileSync(temporary, text) });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENAMETOOLONG') throw error;
    replaceUnderLongName(target, text);
  }
}

/** The library's temporary file has a longer name than the target, which may be as long as a name can be. */
function replaceUnderLongName(target: string, text: string): void {
  const temporary = join(dirname(target), randomUUID());
  try {
    // The copy has the file's mode.
    if (existsSync(target)) copyFileSync(target, temporary);
    writeFileSync(temporary, text, { flush: true });
    renameSync(temporary, target);
  } finally {
    rmSync(temporary, { force: true });
  }
}

/** Throws EEXIST if the name is taken, also if another process takes it at the same time. */
export function createFile(path: string, text: string): void {
  writeFileSync(path, '', { flag: 'wx' });
  try {
    replaceFile(path, text);
  } catch (error) {
    rmSync(path);
    throw error;
  }
}

/** Unlike `realpath`, this also follows a link whose target does not exist yet. */
function followLinks(path: string): string {
  if (statSync(path, { throwIfNoEntry: false }) !== undefined) return realpathSync(path);
  const folder = realpathSync(dirname(path));
  const isLink = lstatSync(path, { throwIfNoEntry: false }) !== undefined;
  return isLink ? followLinks(resolve(folder, readlinkSync(path))) : join(folder, basename(path));
}
