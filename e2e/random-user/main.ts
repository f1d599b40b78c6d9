/**
 * A seeded random user of a story, a lesson and an exercise, for `npm run soak`. It reports page errors, broken text, a
 * Next round that does nothing, and a reload that changes the run. The arguments are the seed and the number of actions.
 */
import type { Page } from 'playwright';
import { challengeNamed, encodeExercise } from '#app/learn/exercises/link.ts';
import { Rng } from '#base/rng.ts';
import { SITE, withSite } from '#bench/site.ts';
import { plugins } from '#protocols/index.ts';
import { findControls, look, type Control, type Sight } from './look.ts';

const TYPED = ['1 1 2', '3 1', 'x = 7', '20'];
const KEYS = ['Escape', 'Shift+ArrowRight', 'Shift+ArrowLeft', '.', 'Home', 'End', 'ControlOrMeta+z'];
const ACTIONS_PER_RELOAD = 15;
/** Longer than the page waits before it writes its address. */
const PATIENCE_MS = 1_500;

async function linkToExercise(): Promise<string> {
  const { start } = await challengeNamed(plugins, 'unknown-outcome', 'en');
  const options = [
    { say: 'Yes', comes: 'c1.1 = ok' },
    { say: 'No', comes: 'else' },
  ];
  const task = { task: 'Make n2 the leader.', goal: 'leads n2', hint: 'Crash n1.' };
  return encodeExercise({ title: 'A write', question: 'Does the write succeed?', options, ...task }, start, null);
}

async function drawLine(page: Page, rng: Rng): Promise<void> {
  const stage = await page.locator('[data-stage-area]').first().boundingBox();
  if (stage === null) return;
  const somewhere = (): number => stage.x + (stage.width * (20 + rng.below(60))) / 100;
  await page.mouse.move(somewhere(), stage.y + 50);
  await page.mouse.down();
  await page.mouse.move(somewhere(), stage.y + stage.height - 10, { steps: 4 });
  await page.mouse.up();
}

async function act(page: Page, rng: Rng): Promise<Pick<Control, 'name' | 'group'>> {
  const controls = await page.evaluate(findControls);
  const groups = [...new Set(controls.map(({ group }) => group))];
  const hasPopup = groups.includes('popup');
  const wanted =
    rng.below(10) < 6
      ? rng.pick(hasPopup ? ['popup'] : ['next', 'next', 'node'])
      : rng.pick([...groups, 'keys', 'line']);
  if (wanted === 'line' && !hasPopup) {
    await drawLine(page, rng);
    return { name: 'draw a line', group: wanted };
  }
  if (!groups.includes(wanted)) {
    const name = hasPopup ? 'Escape' : rng.pick(KEYS);
    await page.keyboard.press(name);
    return { name, group: 'keys' };
  }
  const { x, y, name, isField } = rng.pick(controls.filter(({ group }) => group === wanted));
  await page.mouse.click(x, y);
  if (isField) {
    await page.keyboard.press('ControlOrMeta+a');
    await page.keyboard.insertText(rng.pick(TYPED));
    await page.keyboard.press('Enter');
  }
  // A click beside a popup may only close it.
  return { name, group: hasPopup ? 'popup' : wanted };
}

/** Returns what is on screen as soon as it passes the test, or after several looks. */
async function lookUntil(page: Page, test: (sight: Sight) => boolean): Promise<Sight> {
  for (let looks = 1; ; looks++) {
    const sight = await page.evaluate(look);
    if (test(sight) || looks === 5) return sight;
    await page.waitForTimeout(PATIENCE_MS);
  }
}

async function checkReload(page: Page): Promise<void> {
  await page.waitForTimeout(PATIENCE_MS);
  const { position, isOnOtherPage, isEditing } = await page.evaluate(look);
  if (isOnOtherPage || isEditing) return;
  await page.reload();
  await page.locator('[data-next]').waitFor();
  const after = await lookUntil(page, (sight) => sight.position === position);
  if (after.position !== position) throw new Error(`A reload changes “${position}” to “${after.position}”.`);
}

/** Throws at the first fault. `trail` receives the name of each action. */
async function wander(page: Page, rng: Rng, actions: number, trail: string[]): Promise<void> {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(String(error.stack)));
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  await page.locator('[data-part=round]').waitFor();
  let now = await page.evaluate(look);
  while (trail.length < actions) {
    const before = now;
    if (before.isOnOtherPage) await page.evaluate(() => window.lab.closePage());
    const { name, group } = await act(page, rng);
    trail.push(name);
    const hasReacted = ({ position, narration }: Sight): boolean =>
      group !== 'next' || position !== before.position || narration !== before.narration;
    now = await lookUntil(page, hasReacted);
    const fault = errors[0] ?? now.fault ?? (hasReacted(now) ? null : `Next round does nothing at “${now.position}”.`);
    if (fault !== null) throw new Error(fault);
    if (trail.length % ACTIONS_PER_RELOAD === 0) await checkReload(page);
  }
}

const [seed = 1, actions = 100] = process.argv.slice(2).map(Number);
const places = { story: '/raft/election-and-write', lesson: 'lesson=majority', exercise: await linkToExercise() };
const viewport = seed % 2 === 0 ? { width: 390, height: 664 } : { width: 1440, height: 900 };

await withSite(async (_, browser) => {
  for (const [name, fragment] of Object.entries(places)) {
    const permissions = ['clipboard-read', 'clipboard-write'];
    const page = await browser.newPage({
      viewport,
      permissions,
      locale: 'en-US',
      reducedMotion: 'reduce',
      serviceWorkers: 'block',
    });
    await page.context().route(
      (url) => !url.href.startsWith(SITE),
      (route) => route.abort(),
    );
    await page.goto(`${SITE}#${fragment}`);
    const trail: string[] = [];
    await wander(page, new Rng(seed), actions, trail).catch((error: Error) => {
      console.log(
        `page, ${name}: ${error.message}\n  After: ${trail.slice(-ACTIONS_PER_RELOAD).join(' > ')}\n  ${page.url()}`,
      );
      process.exitCode = 1;
    });
    console.log(`page, ${name}: ${trail.length} actions from seed ${seed}`);
    await page.close();
  }
});
