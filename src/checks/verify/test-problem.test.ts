import { expect, test } from 'vitest';
import type { Test } from '#model/own-tests.ts';
import { nativePlugin } from '#testing/own-protocols/native-plugin.ts';
import { ownFile, storeFile } from '#testing/own-protocols/own-files.ts';
import { problemText, testProblem } from './test-problem.ts';

const PLUGINS = {
  'no protocol': null,
  'a store': nativePlugin(storeFile('timers: { election() {} },')),
  'four Byzantine servers': nativePlugin(ownFile('servers: 4, byzantine: 1,')),
};
type Subject = keyof typeof PLUGINS;

test.each<[Subject, Partial<Test>, string, string]>([
  ['no protocol', { plan: '1s heal\n 2s explode ' }, '2s explode', "the plan line '2s explode' is not valid"],
  ['no protocol', { expect: '(' }, 'expect', 'the goal is not valid'],
  ['no protocol', { random: 1, elections: true, faults: [] }, 'faults', 'cannot have `faults`'],
  ['a store', { plan: '1s crash n9' }, '1s crash n9', 'there is no node n9'],
  ['a store', { plan: '1s request n1 get x' }, '1s request n1 get x', 'n1 is not a client'],
  ['a store', { plan: '1s request c1 fly' }, '1s request c1 fly', 'is not valid'],
  ['a store', { byzantine: ['n1'] }, 'byzantine', 'none of its servers can lie'],
  ['a store', { off: ['one-copy', 'other'] }, 'off', "no rule 'other'; use one of: one-copy"],
  ['a store', { violates: 'Mine' }, 'violates', "no property 'Mine'"],
  ['a store', { track: {} }, 'leads', 'no `leads`'],
  ['four Byzantine servers', { servers: 3 }, 'servers', 'needs 3 servers, but the protocol fixes their number at 4'],
  ['four Byzantine servers', { servers: 5 }, 'servers', 'needs 5 servers'],
  ['four Byzantine servers', { byzantine: ['n5'] }, 'byzantine', 'there is no node n5'],
  ['four Byzantine servers', { plan: '1s request c1 get x' }, '1s request c1 get x', 'has no clients'],
  ['four Byzantine servers', { violates: 'linearizability' }, 'violates', 'no property'],
])('with %s, the test %j is refused at “%s”', (subject, fields, quote, why) => {
  const problem = testProblem({ plan: '', ...fields }, PLUGINS[subject])!;
  expect([problem.quote, problemText(problem, 'en')]).toEqual([quote, expect.stringContaining(why)]);
});

test.each<[Subject, Partial<Test>]>([
  ['no protocol', { plan: '1s crash n9', off: ['other'], track: {} }],
  ['no protocol', { random: 1, elections: true }],
  ['a store', { random: 1, elections: true }],
  ['a store', { random: 1, faults: [] }],
  ['a store', { servers: 7, plan: '1s crash n7\n\n2s crash leader', violates: 'linearizability' }],
  ['four Byzantine servers', { servers: 4, byzantine: ['n4'], plan: '1s crash n1', violates: 'Agreement' }],
])('with %s, the test %j can be run', (subject, fields) => {
  expect(testProblem({ plan: '', ...fields }, PLUGINS[subject])).toBeNull();
});
