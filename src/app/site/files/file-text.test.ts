/** Tests the encodings that editors and shells use. */
import { expect, test } from 'vitest';
import { admitFile, LARGEST_FILE, textOfFile } from './file-text.ts';
import { textOfFileOrLog } from './log-files.ts';

const TEXT = 'Zoë\r\nЖ 漢\n';
const utf16 = (bigEndian: boolean): Uint8Array => {
  const bytes = new DataView(new ArrayBuffer(2 * TEXT.length + 2));
  for (const [at, unit] of [0xfeff, ...Array.from({ length: TEXT.length }, (_, i) => TEXT.charCodeAt(i))].entries())
    bytes.setUint16(2 * at, unit, !bigEndian);
  return new Uint8Array(bytes.buffer);
};

test('UTF-8 with or without a BOM and UTF-16 in either byte order decode to the same text', () => {
  const plain = new TextEncoder().encode(TEXT);
  for (const bytes of [plain, new Uint8Array([0xef, 0xbb, 0xbf, ...plain]), utf16(true), utf16(false)])
    expect(textOfFile(bytes)).toBe(TEXT);
  expect(textOfFile(new Uint8Array())).toBe('');
});

test('other encodings are rejected with a line number instead of being guessed', () => {
  const latin1 = new Uint8Array([...new TextEncoder().encode('a\nb\nZo'), 0xeb, 10, 0xe9]);
  expect(() => textOfFile(latin1)).toThrow('line 3: this is not UTF-8 text; save the file as UTF-8');
});

test('NUL characters are refused, except in a log, where a crash can leave them', () => {
  const bytes = new Uint8Array(Buffer.from('key-1\nkey-2\n', 'utf16le'));
  expect(() => textOfFile(bytes)).toThrow('UTF-16 without a byte order mark');
  const log = '2024/05/01 12:00:01 started\n\0\0\0';
  expect(textOfFileOrLog(new TextEncoder().encode(log))).toBe(log);
});

test('only a server’s log may contain bytes that are not UTF-8', () => {
  const withByte = (text: string): Uint8Array => new Uint8Array([...new TextEncoder().encode(text), 0xeb, 10]);
  expect(textOfFileOrLog(withByte('2024/05/01 12:00:01 key '))).toBe('2024/05/01 12:00:01 key \ufffd\n');
  expect(() => textOfFileOrLog(withByte('2024-05-01 12:00:01 INFO jepsen.util - 0 :invoke :write '))).toThrow(
    'not UTF-8',
  );
});

test('an oversized file is rejected before it is read', () => {
  expect(() => admitFile(LARGEST_FILE)).not.toThrow();
  expect(() => admitFile(LARGEST_FILE + 1)).toThrow('the file is larger than 200 MB; open a smaller part');
});
