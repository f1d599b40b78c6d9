/** The stage's text for the leaderless store. */
import { quantity } from '#base/english.ts';
import { defineStrings } from '#model/language.ts';

export const ringStageViewStrings = defineStrings('ring-stage-view', {
  roles: { joining: 'joining', normal: '', leaving: 'leaving', gone: 'not a member' },
  ringVersion: (version: number) => `ring v${version}`,
  clock: (sign: string, seconds: number) => `clock ${sign}${seconds} s`,
  rack: (name: string) => `rack ${name}`,
  deleted: (key: string) => `${key} deleted`,
  /** A copy that a server keeps for one that it cannot reach. */
  hint: (value: string, home: string) => `${value} for ${home}`,
  has: (value: string) => `I have ${value}`,
  handled: 'handled',
  inProgress: 'in progress',
  hasNothing: 'I have nothing',
  noValue: 'no value',
  fetch: 'send my keys',
  keys: (count: number) => quantity(count, 'key'),
  compare: 'compare hashes',
});
