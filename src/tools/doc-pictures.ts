/**
 * `npm run docs:pictures [-- FILE…]` regenerates the pictures of the README and the manual from the built page.
 * With `-- --sheets FOLDER [NAME…]`, it saves contact sheets of the scenarios instead.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { Page } from 'playwright';
import { encodeLink } from '#app/share/codec.ts';
import { SITE, withSite } from '#bench/site.ts';
import { parsePlan } from '#model/text.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import { root } from '#setup/dependencies.mjs';
import { saveContactSheets } from './contact-sheets.ts';
import { recordLiveCluster } from './live-animation.ts';
import { followInstructions, PAGES_WITH_WALKS, readWalk } from './manual-walks.ts';
import { openRun, setUpAsNewUser, waitUntilIdle } from './page-steps.ts';

/** The manual shows pictures 800 px wide, so the text of a larger window would be hard to read. */
const WINDOW = { width: 1_100, height: 660 };
/** The guide names the buttons, and some have no label in a narrower window. */
const GUIDE_WINDOW = { width: 1_440, height: 720 };
/** The storage pictures need more height. */
const WALK_WINDOW = { width: 1_200, height: 720 };

/** n3 misses a write, and is then the first to ask for votes. */
const STALE_CANDIDATE: Scenario = {
  protocol: 'raft',
  servers: ['n1', 'n2', 'n3'],
  clients: ['c1'],
  config: {
    checkQuorum: false,
    preVote: false,
    sessions: false,
    heartbeat: 150,
    electionTimeout: 400,
    retryAfter: 60_000,
    giveUpAfter: 60_000,
  },
  off: [],
  seed: 1,
  network: { ...DEFAULT_NETWORK, latency: [13, 21] },
  disks: {},
  plan: parsePlan(`
    1ms    fire n1 election
    110ms  crash n3
    120ms  request c1>n1 put x 1
    240ms  crash n1
    260ms  restart n3
    300ms  fire n3 election`),
};

async function press(page: Page, name: string | RegExp): Promise<void> {
  await page.getByRole('button', { name, exact: true }).last().click();
  await waitUntilIdle(page);
}

/** Presses Next round until the narration matches. */
async function stepUntil(page: Page, text: RegExp): Promise<void> {
  for (let presses = 0; presses < 60; presses++) {
    await press(page, 'Next round');
    if (text.test(await page.locator('[data-part=round]').innerText())) return;
  }
  throw new Error(`no round matches ${text}`);
}

/** Returns a function that brings the page into some state with `prepare`, and takes a screenshot of it. */
function screenshotAfter(prepare: (page: Page) => Promise<void>, size = WINDOW): (page: Page) => Promise<Uint8Array> {
  return async (page) => {
    await setUpAsNewUser(page, size);
    await prepare(page);
    await page.mouse.move(0, 0);
    await page.waitForLoadState('networkidle');
    await page.evaluate(() => document.fonts.ready);
    return page.screenshot({ animations: 'disabled' });
  };
}

async function commitFirstWrite(page: Page): Promise<void> {
  await openRun(page, '/raft/election-and-write');
  await stepUntil(page, /x = 1 succeeded/);
}

async function openServerCard(page: Page): Promise<void> {
  await commitFirstWrite(page);
  await press(page, /^n3,/);
  await page.getByRole('button', { name: /^Write x = 2/ }).waitFor();
}

async function partitionLeader(page: Page): Promise<void> {
  await commitFirstWrite(page);
  await page.evaluate(() => window.lab.choose({ type: 'partition', groups: [['n3'], ['n1', 'n2', 'c1']] }));
  await press(page, /^n3,/);
  await press(page, /^Write x = 2/);
  await stepUntil(page, /Conclusion/);
}

async function healAndEditWrite(page: Page): Promise<void> {
  await partitionLeader(page);
  await press(page, /^Heal/);
  await press(page, 'Next round');
  await press(page, 'Edit steps');
  await press(page, /^Edit .*x = 2/);
  await page.getByRole('textbox', { name: 'Time', exact: true }).fill('3 s');
  await page.getByRole('textbox', { name: 'Action', exact: true }).fill('write x = 2 on n2');
}

async function remarkOnLostWrite(page: Page): Promise<void> {
  await partitionLeader(page);
  await page.keyboard.press('Shift+E');
  await page
    .getByRole('textbox', { name: 'Your remark' })
    .fill('n3 still thinks it is the leader, but it cannot commit without a majority.');
}

async function openNetwork(page: Page): Promise<void> {
  await openRun(page, '/raft/election-and-write');
  await press(page, 'Next round');
  await press(page, 'Network');
  await page.getByRole('list', { name: 'To n1' }).waitFor();
}

async function openEntryCard(page: Page): Promise<void> {
  await openRun(page, '/raft/figure-8-panels');
  await stepUntil(page, /^\(d\)/m);
  await press(page, 'Back');
  await press(page, 'Can x = 2 still be lost?');
  await page
    .getByRole('button', { name: /^Show me/ })
    .nth(1)
    .waitFor();
}

async function compareFigure8(page: Page): Promise<void> {
  await openRun(page, '/raft/election-and-write');
  await press(page, 'Menu');
  await page.getByRole('menuitem', { name: 'Compare with' }).click();
  await page.getByRole('radio', { name: 'Ready-made pair' }).check();
  await page.getByRole('combobox', { name: 'Ready-made pair' }).selectOption('figure-8-broken');
  await press(page, 'Compare');
  await press(page, 'First difference');
  await stepUntil(page, /Conclusion/);
}

async function writeToFallbacks(page: Page): Promise<void> {
  await openRun(page, '/ring/replicas-down');
  await stepUntil(page, /succeeded/);
}

async function addRingServer(page: Page): Promise<void> {
  await openRun(page, '/ring/add-a-server');
  await stepUntil(page, /Conclusion/);
}

async function pauseHolder(page: Page): Promise<void> {
  await openRun(page, '/etcd-lock/paused-holder');
  await stepUntil(page, /refuses the write/);
}

/** The page's default experiment crashes a leader, and shows that moment once it has been measured. */
async function openStore(page: Page): Promise<void> {
  await page.goto(`${SITE}#/store`);
  await page.locator('[data-checksum]').waitFor({ timeout: 120_000 });
}

async function openCode(page: Page): Promise<void> {
  const trace = { version: 1 as const, scenario: STALE_CANDIDATE, script: [], length: 0 };
  const { fragment } = await encodeLink(raft, { trace, position: 0, checksum: null });
  await openRun(page, `${fragment}&open=none`);
  await stepUntil(page, /n2 refuses/);
  await press(page, 'Code');
  await page.locator('[data-outcome-line]').waitFor();
}

async function openPlacement(page: Page): Promise<void> {
  await page.goto(`${SITE}#/placement`);
  await page.getByRole('region', { name: 'Keys that change owner' }).waitFor();
}

/** Follows the steps of "Plan a cluster". */
async function planCluster(page: Page): Promise<void> {
  await openRun(page, '/raft/election-and-write');
  await press(page, '3 servers');
  await page.getByRole('menuitem', { name: 'Your own cluster…' }).click();
  await page.getByRole('combobox', { name: 'Timeouts' }).selectOption('Like etcd');
  await press(page, 'What does it survive?');
  await page.getByRole('heading', { name: 'Survives the loss of any site.' }).waitFor();
}

async function followWalk(page: Page, name: string): Promise<void> {
  const { address, instructions } = readWalk(name);
  await openRun(page, address.slice(1));
  await followInstructions(page, instructions);
}

const PICTURES: { readonly [file: string]: (page: Page) => Promise<Uint8Array> } = {
  'server-card.png': screenshotAfter(openServerCard, GUIDE_WINDOW),
  'partitioned.png': screenshotAfter(partitionLeader, GUIDE_WINDOW),
  'steps.png': screenshotAfter(healAndEditWrite, GUIDE_WINDOW),
  'remark.png': screenshotAfter(remarkOnLostWrite, GUIDE_WINDOW),
  'network.png': screenshotAfter(openNetwork, GUIDE_WINDOW),
  'entry-card.png': screenshotAfter(openEntryCard),
  'comparison.png': screenshotAfter(compareFigure8, { width: 1_200, height: 800 }),
  'running-ring.png': screenshotAfter(writeToFallbacks),
  'ring-grid.png': screenshotAfter(addRingServer),
  'paused-holder.png': screenshotAfter(pauseHolder, { width: 1_200, height: 750 }),
  'store.png': screenshotAfter(openStore, { width: 1_200, height: 800 }),
  'code.png': screenshotAfter(openCode, { width: 1_366, height: 650 }),
  'survival.png': screenshotAfter(planCluster, { width: 1_200, height: 730 }),
  'placement.png': screenshotAfter(openPlacement, { width: 1_200, height: 750 }),
  ...Object.fromEntries(
    PAGES_WITH_WALKS.map((name) => [`${name}.png`, screenshotAfter((page) => followWalk(page, name), WALK_WINDOW)]),
  ),
  'partition.gif': recordLiveCluster,
};

async function saveManualPictures(named: readonly string[]): Promise<void> {
  await withSite(async (inPage) => {
    for (const file of named.length > 0 ? named : Object.keys(PICTURES)) {
      const draw = PICTURES[file];
      if (draw === undefined) throw new Error(`${file} is not one of ${Object.keys(PICTURES).join(', ')}`);
      writeFileSync(join(root, 'docs', file), await inPage(draw));
    }
  });
}

const { values, positionals } = parseArgs({ options: { sheets: { type: 'string' } }, allowPositionals: true });
await (values.sheets === undefined ? saveManualPictures(positionals) : saveContactSheets(values.sheets, positionals));
