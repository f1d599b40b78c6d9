/** Errors in settings and commands. They have their own table so that node workers do not load the other texts. */
import { defineStrings } from '#model/language.ts';
import type { SettingProblems } from '#protocols/file-store/node/settings.ts';
import { errorMaker } from '#protocols/shared/kit/strings/errors.ts';

const problems: SettingProblems = {
  tooFewServers: (redundancy, needed, servers, names) =>
    `${names.entry('redundancy', redundancy)} needs ${needed} chunk servers, one per part, but ${names.name('racks')} × ${names.name('serversPerRack')} is only ${servers}`,
  tooManyServers: (servers, limit, names) =>
    `${names.name('racks')} × ${names.name('serversPerRack')} is ${servers}, and the limit is ${limit} chunk servers`,
  chunkSizeNotPowerOfTwo: (chunkSize, names) =>
    `content-defined chunks need a ${names.name('chunkSize')} that is a power of two, such as 256 or 512, but it is ${chunkSize}`,
  uploadTimeoutTooShort: (uploadTimeout, retryAfter, names) =>
    `with ${names.entry('uploadTimeout', uploadTimeout)} and ${names.entry('retryAfter', retryAfter)}, an upload could expire before its client retries; make ${names.name('uploadTimeout')} at least twice as long as ${names.name('retryAfter')}`,
  wrongNodes: (expected) => `the file store’s servers follow from its settings, and must be ${expected.join(', ')}`,
};

export const fileStoreErrorStrings = defineStrings('fileStoreError', {
  ...problems,
  usage: "expected a command like 'upload v1 sample 1', 'read v1' or 'delete v1'",
  badName: 'a file name has up to 24 letters, digits, dots, hyphens and underscores, and starts with a letter or digit',
  contentUsage:
    "expected the file’s content after its name: 'sample 1', 'sample 1 size 500 insert 100', 'zeros', 'text Hello', 'md5-a' or 'md5-b'",
  textTooLong: (length: number, limit: number) => `the text has ${length} characters, and the limit is ${limit}`,
  fileTooLarge: (limit: number) => `the largest size is ${limit} bytes; use the storage pipeline page for larger files`,
  noSuchSample: (limit: number) => `samples are numbered from 0 to ${limit}`,
  insertOutside: (size: number) => `the sample has ${size} bytes, so insert needs an offset from 0 to ${size}`,
  operationUsage:
    "a chunk server takes 'corrupt', 'corrupt all', 'corrupt' with the start of a chunk’s hash, 'scrub', 'destroy', 'fail-rack' and 'destroy-rack'; the metadata leader takes 'collect'",
  forLeader: "only the metadata leader collects garbage; write 'request leader collect'",
  forChunkServer: (text: string, node: string) =>
    `'${text}' is a command for a chunk server such as s1, not for ${node}`,
  noDisks: 'the file store always starts empty, so its servers cannot be given a disk',
});

export const fileStoreError = errorMaker(fileStoreErrorStrings);
