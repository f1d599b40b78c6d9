import { expect, test } from 'vitest';
import { timerText } from './protocol-strings.ts';

test('a timer is written in words; of many of a kind, with what it is about', () => {
  const protocolStrings = { timers: { election: 'election timeout', votes: 'wait for votes' } };
  expect(timerText(protocolStrings, 'election')).toBe('election timeout');
  expect(timerText(protocolStrings, 'votes:c1.3')).toBe('wait for votes c1.3');
  expect(timerText(protocolStrings, 'tea')).toBe('tea');
  expect(timerText(protocolStrings, 'tea:c1.3')).toBe('tea:c1.3');
});
