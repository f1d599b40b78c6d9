/** `window.lab`, the embedding messages and the addresses of views are still as `testdata/page.txt` lists them. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import * as address from '#app/site/address/address.ts';
import { connectPage } from '#app/site/address/embedding.ts';
import { syncAddress } from '#app/site/address/sync-address.ts';
import { decodePair } from '#app/tool-pages/experiments/pair-link.ts';
import { decodeSearch } from '#app/tool-pages/explore/search-link.ts';
import { decodeView } from '#app/tool-pages/load/load-link.ts';
import { lockSuite } from '#app/tool-pages/lock-services/suite.ts';
import { decodePipelineQuery } from '#app/tool-pages/pipeline/pipeline-address.ts';
import { followPlacement } from '#app/tool-pages/placement/placement-address.ts';
import { placement } from '#app/tool-pages/placement/placement-store.ts';
import { settled } from '#testing/app/idle-lab.ts';
import { routes } from '#ui/root/routes.ts';
import { claimInAddress } from '#ui/shared/claim-address.ts';
import { blocksOfKind, fieldMismatches, parseBlocks } from './fields.ts';
import { describeScreen, labInFakePage, SOURCES } from './page.ts';
import { textOf } from './saved.ts';

const BLOCKS = parseBlocks(textOf('page.txt'));
const linesOf = (title: string) => BLOCKS.find((block) => block[0] === title)![1];
const [LINK = ''] = linesOf('link');
const ORIGIN = 'https://course.example';

test('members of window.lab', async () => {
  expect(fieldMismatches([await labInFakePage()], linesOf('members'))).toEqual([]);
});

async function openAndCall(calls: string): Promise<Lab> {
  const lab = await labInFakePage();
  await address.openFragment(lab, SOURCES, LINK);
  for (const [name, ...values] of JSON.parse(calls) as [string, ...unknown[]][]) {
    await Reflect.apply(Reflect.get(lab, name), lab, values);
    await settled(lab);
  }
  return lab;
}

test.each(blocksOfKind(BLOCKS, 'state after'))('the state of window.lab after %s', async (calls, fields) => {
  const lab = await openAndCall(calls);
  expect(fieldMismatches([lab.store.getState()], fields)).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'screen after'))('the screen after %s', async (calls, fields) => {
  const lab = await openAndCall(calls);
  expect(fieldMismatches([describeScreen(lab)], fields)).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'state of'))('the state of window.lab for %s', async (_, [link = '', ...fields]) => {
  const lab = await labInFakePage();
  await address.openFragment(lab, SOURCES, link);
  expect(fieldMismatches([lab.store.getState()], fields)).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'message'))('an embedded lab responds to %s', async (message, fields) => {
  const lab = await labInFakePage();
  const received: unknown[] = [];
  const parent = { postMessage: (data: unknown) => void received.push(data) };
  const disconnect = connectPage(lab, SOURCES, parent, ORIGIN);
  const opening = vi.spyOn(address, 'openFragment');
  onTestFinished(() => opening.mockRestore());
  for (const data of JSON.parse(message.replace('$LINK', LINK)) as unknown[]) {
    // Node's MessageEvent accepts only a MessagePort as its source.
    window.dispatchEvent(Object.assign(new Event('message'), { source: parent, origin: ORIGIN, data }));
    // The lab does not acknowledge messages, so wait for the work that they started.
    await opening.mock.results.at(-1)?.value;
    await settled(lab);
  }
  disconnect();
  expect(fieldMismatches(received.slice(-1), fields)).toEqual([]);
});

test.each(linesOf('addresses').map((line) => line.split(' ')))('%s opens the view %s', async (hash, view, claim) => {
  const lab = await labInFakePage(hash);
  onTestFinished(syncAddress(lab, SOURCES, routes));
  expect([lab.store.getState().dialog?.type, claimInAddress()]).toEqual([view, claim ?? null]);
});

test.each(blocksOfKind(BLOCKS, 'placement'))('the placement tool opens with %s', async (hash, fields) => {
  await labInFakePage(hash);
  vi.stubGlobal('history', { state: null, replaceState: () => {} });
  // The store exists once per page, and test files share their modules.
  const before = placement.getState();
  onTestFinished(() => placement.setState(before, true));
  onTestFinished(followPlacement('en'));
  // A packed plan is decoded asynchronously.
  await vi.waitFor(() => expect(fieldMismatches([placement.getState()], fields)).toEqual([]), { timeout: 10_000 });
});

test.each(blocksOfKind(BLOCKS, 'pipeline'))('the storage pipeline opens with %s', (query, fields) => {
  expect(fieldMismatches([decodePipelineQuery(query)], fields)).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'search'))('Find violations opens with %s', async (query, fields) => {
  expect(fieldMismatches([await decodeSearch(SOURCES, query)], fields)).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'load view'))('a load test opens with %s', (query, fields) => {
  expect(fieldMismatches([decodeView(query)], fields)).toEqual([]);
});

test.each(blocksOfKind(BLOCKS, 'pair of locks'))('the comparison of locks opens with %s', (query, fields) => {
  expect(fieldMismatches([decodePair(lockSuite, query)], fields)).toEqual([]);
});
