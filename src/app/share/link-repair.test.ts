import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DAMAGE, wrap } from '#testing/generators/damaged-links.ts';
import { findUnreadParts } from './link-parts.ts';
import { findLink, repairLink } from './link-repair.ts';

const SITE = 'https://lab.example/lab/';
const DATA = 'q7Zx_K2m-Vd9'.repeat(14);
const RUN = `#s=5.${DATA}&t=20`;
const FRAGMENTS = [
  RUN,
  `${RUN}&g=figure-8.answer-1&open=timeline.state.n5`,
  `${RUN}&b=5.${DATA}&bt=31&ms=400&unlocked=1`,
  `${RUN}&exercise=1.${DATA}&answer=1&open=none`,
  `${RUN}&from=3000&for=20000`,
  `#exercise=1.${DATA}_`,
  '#challenge=two-leaders',
  '#lesson=figure-8&hide=why',
  '#/paxos/choosing-a-value',
  '#/raft/figure-8?view=lab',
  `#/store?for=1500&warmUp=200&s=5.${DATA}-`,
  `#/placement?p=1.${DATA}&key=a%20b%26c.&at=2`,
  '#/docs/hosting?section=github-pages',
  '#/tools/pipeline?experiment=failures&failed=1,2',
];

test.each(Object.entries(DAMAGE))('every kind of address survives %s', (_, damage) => {
  for (const fragment of FRAGMENTS) expect.soft(findLink(damage(SITE + fragment))).toBe(fragment);
});

test.each(['.', '。', '）。', '>', '"', '`', '，谢谢', ' and so on'])(
  'an address bar may encode a final “%s”',
  (end) => {
    // The name of a section may contain spaces.
    for (const fragment of FRAGMENTS.filter((one) => !/section=.* /.test(one + end)))
      expect.soft(repairLink(new URL(SITE + fragment + end).hash)).toBe(fragment);
  },
);

test.each([' ', '%20', '\n> '])('a link may be split by %j at any position', { tags: 'slow' }, (gap) => {
  // An encoded space in a text value is data.
  for (const fragment of FRAGMENTS.filter((one) => !/key=|section=/.test(one)))
    for (let at = 1; at < fragment.length; at++) {
      const split = fragment.slice(0, at) + gap + fragment.slice(at);
      expect.soft(repairLink(split), split.replaceAll(DATA, '…')).toBe(fragment);
    }
});

test('a wrapped link ends before the rest of the mail, at every width', () => {
  for (const fragment of FRAGMENTS.slice(0, 5))
    for (let width = 40; width < 80; width++)
      expect.soft(repairLink(`See issue #3:\n${wrap(SITE + fragment, width, '\n')}\nThanks\n-- \n2024`)).toBe(fragment);
});

test.each([
  `[${SITE}#s=5.q7Z…](${SITE}${RUN})`,
  `<a href="${SITE}${RUN.replace('&', '&amp;')}">run</a>`,
  `<${SITE}${RUN}|my run>`,
  `In ${SITE}${RUN} 3 servers crash`,
  `${SITE}${RUN}\n${SITE}#s=5.other&t=1`,
])('only the link itself is taken from message %#', (text) => {
  expect(repairLink(text)).toBe(RUN);
});

test('a saved link may end with a key that ends with punctuation', () => {
  for (const key of ['a.', 'f(x)', ':)', 'a b ', '键。', '50%', 'a&b=c#d', '"x"']) {
    const fragment = `#placement?p=1.${DATA}&at=2&key=${encodeURIComponent(key)}`;
    expect.soft(repairLink(fragment)).toBe(fragment);
  }
});

test.each(['A=10\nB=60', 'A=10，B=60'])('the lists of a typed ring exercise keep the separator in %j', (list) => {
  const fragment = `#/placement?${new URLSearchParams({ example: 'exercise', size: '100', servers: list, keys: list })}`;
  expect(repairLink(fragment)).toBe(fragment);
});

test('no frozen link is changed, or has an unread part', { tags: 'slow' }, () => {
  const folder = 'src/testing/saved-runs/testdata';
  const links = readdirSync(folder)
    .filter((name) => name.endsWith('.txt'))
    .flatMap((name) => readFileSync(`${folder}/${name}`, 'utf8').split(/\s/))
    .filter((word) => /^#\/|^#?(?:s|p|exercise|lesson|challenge)=\w/.test(word))
    .map((word) => word.replace(/^#?/, '#'));
  expect(links.length).toBeGreaterThan(500);
  expect(links.filter((link) => repairLink(link) !== link)).toEqual([]);
  expect(links.flatMap((link) => findUnreadParts(link))).toEqual([]);
});

test('repairing any address again and again settles, so the page cannot loop', async () => {
  const unit = fc.constantFrom(
    ...'#/?&=%. >)(。键\\'.split(''),
    's=5.',
    '&t=',
    'key=',
    '%25',
    '%23',
    '%20',
    '%E3',
    'amp;',
    'a',
    '1',
  );
  const repair = (hash: string): string => new URL(repairLink(hash), SITE).hash;
  await fc.assert(
    fc.property(fc.string({ unit, maxLength: 20, size: 'max' }), (text) => {
      let hash = `#${text}`;
      for (let round = 0; round < 8; round++) hash = repair(hash);
      expect(repair(hash)).toBe(hash);
    }),
  );
});

test.each(['drop n1>n2#3', 'what is C#', 'https://example.org/page#heading', 'set s=1', ''])(
  '“%s” is no link',
  (text) => {
    expect(findLink(text)).toBeNull();
  },
);

test.each([
  ['&t=2x', ['t=2x']],
  ['&t=', ['t']],
  ['&t=95', ['t=95']],
  ['&t=2…0&open=none', ['t=2…0']],
  ['&t=2&t=3', ['t=3']],
  ['&t=2&op', ['op']],
  ['&t=2&open=timel', ['open=timel']],
  ['&t=2&lesson=figure-8.answ', ['lesson=figure-8.answ']],
  ['&t=94&open=timeline.n1.message-3-0.picture-a.b', []],
])('the unread parts of %s are %j', (end, parts) => {
  expect(findUnreadParts(repairLink(`#s=5.${DATA}${end}`), { events: 94, nodes: ['n1'] })).toEqual(parts);
});
