import { afterEach, expect, test, vi } from 'vitest';
import { normaliseKey } from './layout.ts';

afterEach(() => void vi.unstubAllGlobals());

test.each([
  ['French', 'Linux', 'shift', '.', 'Comma', '.'],
  ['French', 'Linux', '', 'a', 'KeyQ', 'a'],
  ['French', 'Linux', 'alt', '-', 'Digit6', 'alt -'],
  ['German', 'Linux', 'shift', '/', 'Digit7', '/'],
  ['German', 'Linux', 'ctrl', 'z', 'KeyY', 'ctrl z'],
  ['German', 'Linux', '', 'ü', 'BracketLeft', 'ü'],
  ['German', 'Linux', 'AltGraph', 'µ', 'KeyM', 'alt µ'],
  ['German', 'Win32', 'ctrl alt', ']', 'Digit9', ']'],
  ['German', 'MacIntel', 'alt', '[', 'Digit5', '['],
  ['German', 'MacIntel', 'meta alt', '[', 'Digit5', 'meta alt ['],
  ['Spanish', 'MacIntel', 'alt', '[', 'BracketLeft', '['],
  ['Spanish', 'Win32', 'ctrl alt AltGraph', '[', 'BracketLeft', '['],
  ['Russian', 'Win32', 'ctrl', 'я', 'KeyZ', 'ctrl z'],
  ['Russian', 'Win32', 'ctrl shift', 'Я', 'KeyZ', 'ctrl shift z'],
  ['Russian', 'Win32', '', 'с', 'KeyC', 'c'],
  ['Russian', 'Win32', '', 'х', 'BracketLeft', '['],
  ['Russian', 'Win32', 'shift', 'Ю', 'Period', '>'],
  ['Greek', 'Linux', '', 'ψ', 'KeyC', 'c'],
  ['US', 'Linux', 'ctrl shift', '+', 'Equal', 'ctrl shift +'],
  ['US', 'Linux', 'alt', '[', 'BracketLeft', 'alt ['],
  ['US', 'MacIntel', 'alt', 'ArrowLeft', 'ArrowLeft', 'alt ArrowLeft'],
  ['US', 'MacIntel', 'ctrl alt', '.', 'Period', 'ctrl alt .'],
])('%s layout on %s: %s “%s” at %s is read as “%s”', (_, platform, held, key, code, expected) => {
  vi.stubGlobal('navigator', { platform });
  const isHeld = (name: string): boolean => held.includes(name);
  const read = normaliseKey({
    key,
    code,
    ctrlKey: isHeld('ctrl'),
    metaKey: isHeld('meta'),
    altKey: isHeld('alt'),
    shiftKey: isHeld('shift'),
    getModifierState: isHeld,
  });
  const modifiers = (['ctrl', 'meta', 'alt', 'shift'] as const).filter((name) => read[`${name}Key`]);
  expect([...modifiers, read.key].join(' ')).toBe(expected);
});
