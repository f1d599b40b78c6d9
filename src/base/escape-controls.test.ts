import { expect, test } from 'vitest';
import { escapeControls } from './escape-controls.ts';

test('escapes control characters and leaves other text unchanged', () => {
  expect(escapeControls('\u001b[31m\u0007\u009b\r a\tb\nZoë 🦊')).toBe('\\u001b[31m\\u0007\\u009b\\u000d a\tb\nZoë 🦊');
});

test('escapes right-to-left controls, but not right-to-left letters or joiners', () => {
  expect(escapeControls('\u202eabc\u202c\u2067\u200f')).toBe(String.raw`\u202eabc\u202c\u2067\u200f`);
  expect(escapeControls('שלום می\u200cخواهم')).toBe('שלום می\u200cخواهم');
});
