import { expect, test } from 'vitest';
import type { Page } from '#app/state.ts';
import { plugins } from '#protocols/index.ts';
import { routes } from '#ui/root/routes.ts';
import { addressOfPage, addressOfScenario, parsePageAddress, parseScenarioAddress } from './site-address.ts';

const pageAt = (fragment: string) => parsePageAddress(fragment, routes, plugins);

test.each<[string, Page]>([
  ['#/', { type: 'front' }],
  ['#/subjects?family=locks', { type: 'home', query: 'family=locks' }],
  ['#/raft', { type: 'subject', path: 'raft' }],
  ['#/tools', { type: 'tools' }],
  ['#/tools/history', { type: 'history' }],
  ['#/tools/safeguards/zab?find=x', { type: 'rules', path: 'zab', query: 'find=x' }],
  ['#/learn/challenges', { type: 'learn', path: 'challenges' }],
  ['#/docs/reference/keys', { type: 'docs', path: 'reference/keys' }],
  ['#/tools/nothing', { type: 'subject', path: 'tools/nothing' }],
])('%s is parsed to its page and printed back unchanged', (address, page) => {
  expect(pageAt(address)).toEqual(page);
  expect(addressOfPage(page, routes)).toBe(address);
});

test.each([
  ['#home', '#/subjects'],
  ['#search', '#/tools/violations'],
  ['#placement?p=1.x&at=2', '#/placement?p=1.x&at=2'],
  ['#raft', '#/raft'],
  ['#/raft/', '#/raft'],
  ['#subjects', '#/subjects'],
])('%s opens the same page as %s', (variant, address) => {
  expect(pageAt(variant)).toEqual(pageAt(address));
});

test.each(['', '#', '#s=3.abc&t=4', '#lesson=figure-8', '#/raft/figure-8'])('“%s” is not a page', (fragment) => {
  expect(pageAt(fragment)).toBeNull();
});

test.each([true, false])('a scenario address survives a round trip (guided: %s)', (guided) => {
  const scenario = { protocol: 'raft', scenario: 'figure-8', guided };
  expect(parseScenarioAddress(addressOfScenario(scenario), plugins)).toEqual(scenario);
});
