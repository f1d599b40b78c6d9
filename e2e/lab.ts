/**
 * A page object for the lab, which opens runs, reads the screen and acts on it as a user would. Every test that uses it
 * fails if the page logs an error or a warning.
 */
import { test as base, type Browser, type Locator, type Page } from '@playwright/test';
import type { Preferences } from '#app/state.ts';
import type { Point } from '#base/geometry.ts';
import { linkTo, type Run } from '#testing/app/run-links.ts';
import { borrow } from './browsers.ts';
import { expect } from './expect.ts';
import { ScreenParts, type Drawer } from './screen-parts.ts';

export class Lab extends ScreenParts {
  /** Console errors and uncaught exceptions. */
  readonly errors = new Set<string>();
  /**
   * Requested URLs. One successful load is enough, because a worker that ends early never reports its requests'
   * outcome.
   */
  private readonly requested = new Set<string>();
  private readonly loaded = new Set<string>();

  constructor(page: Page) {
    super(page);
    page.on('console', (message) => {
      if (['error', 'warning'].includes(message.type())) this.errors.add(message.text());
    });
    page.on('request', (request) => this.requested.add(request.url()));
    page.on('requestfinished', (request) => this.loaded.add(request.url()));
    page.on('requestfailed', (request) => this.loaded.add(request.url()));
    page.on('pageerror', (error) => this.errors.add(String(error)));
  }

  /** `fragment` includes its `#`. Without one, the lab opens its default scenario. */
  async open(fragment = ''): Promise<void> {
    this.loaded.clear();
    this.requested.clear();
    await this.page.goto(`./${fragment}`);
    // An embedded lab and a presentation have no header.
    const frame = /[?&](embed|present)/.test(fragment) ? 'main[tabindex]' : 'header';
    await expect(this.page.locator(`${frame}:visible`).first()).toBeVisible();
    // Text changes its width when the typeface arrives, which would spoil measurements and clicks.
    await this.rootMatches('[data-typeface]');
  }

  /** Stores preferences for the pages that are opened from now on. */
  async prefer(preferences: Partial<Preferences>): Promise<void> {
    await this.page.goto('./favicon.svg');
    await this.page.evaluate(
      (text) => localStorage.setItem('consensus-lab.preferences', text),
      JSON.stringify(preferences),
    );
  }

  /** Opens a run and waits until it is paused at the given event. */
  async openRun(run: Run): Promise<void> {
    await this.open(await linkTo(run));
    await this.rests(run.at ?? run.length);
    await this.settles();
  }

  /** Waits until the full layout has replaced the placeholder and is stable. */
  async settles(): Promise<void> {
    const { page } = this;
    await expect(this.picker).toBeVisible();
    await expect(page.locator('main[tabindex]')).toBeVisible();
    const stage = this.cluster.locator('svg[role=toolbar]');
    await expect(async () => {
      const state = await stage.evaluate(async (element) => {
        const place = (): string => JSON.stringify(element.getBoundingClientRect());
        const before = place();
        await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
        return { moved: place() !== before, loading: document.documentElement.hasAttribute('data-loading') };
      });
      const pending = [...this.requested].filter((url) => !this.loaded.has(url));
      expect({ ...state, pending }).toEqual({ moved: false, loading: false, pending: [] });
    }).toPass({ intervals: [50] });
  }

  /** The workers start after the first picture. Until then, the nodes run on the main thread. */
  async waitForWorkers(): Promise<void> {
    await this.rootMatches('[data-host=workers]');
  }

  async openAt(seq: number): Promise<void> {
    await this.openRun({ length: seq });
  }

  get root(): Locator {
    return this.page.locator('html');
  }

  async seq(): Promise<number> {
    return Number(await this.root.getAttribute('data-seq'));
  }

  async rests(seq: number): Promise<void> {
    await this.rootMatches(`[data-seq="${seq}"]:not([data-status=playing])`);
  }

  /** Much cheaper than `toHaveAttribute`, which takes a snapshot of the whole page after every unsuccessful attempt. */
  private async rootMatches(selector: string): Promise<void> {
    try {
      await expect(this.page.locator(`html${selector}`)).toBeVisible();
    } catch (cause) {
      const actual = await this.page.evaluate(() => JSON.stringify(document.documentElement.dataset));
      throw new Error(`Expected the root element to match ${selector}, but its data is ${actual}`, { cause });
    }
  }

  /** Clicks "Go to the start". The button is then disabled, but keeps the focus. */
  async toStart(): Promise<void> {
    const button = this.page.getByRole('button', { name: 'Go to the start' });
    await button.click();
    await this.rests(0);
    await expect(button).toBeFocused();
  }

  /** Waits until a new run rests with its nodes started, and plays it. */
  async playFromStart(): Promise<void> {
    await this.page.waitForFunction(() => {
      const { branch, cursor, status } = window.lab.store.getState();
      return status === 'paused' && cursor === branch.scenario.servers.length + branch.scenario.clients.length;
    });
    await this.page.evaluate(() => window.lab.play());
  }

  async plays(): Promise<void> {
    await this.rootMatches('[data-status=playing]');
  }

  /** Presses Play in a scenario that waits for its reader. */
  async play(): Promise<void> {
    await this.settles();
    await expect(this.playButton).toHaveText('Play');
    await this.playButton.click();
    await this.plays();
  }

  /** Checks that a scenario is open and that a press moves it on. */
  async steps(): Promise<void> {
    await expect(this.sentence).toBeVisible();
    await this.page.evaluate(() => window.lab.screen.queue(async () => {}));
    const before = await this.seq();
    await this.goOn();
    await expect.poll(() => this.seq()).toBeGreaterThan(before);
  }

  async press(...keys: readonly string[]): Promise<void> {
    await this.page.locator('main[tabindex]').first().waitFor({ state: 'attached' }); // Shortcuts are bound once the panels load.
    for (const key of keys) await this.page.keyboard.press(key);
  }

  /** Steps one event at a time until `what` is on screen. */
  async stepUntil(what: Locator): Promise<void> {
    for (let seq = await this.seq(), patience = 60; (await what.count()) === 0; seq++) {
      expect(patience--, `${what.toString()} within 60 events`).toBeGreaterThan(0);
      await this.press('.');
      await this.rests(seq + 1);
    }
  }

  /** Presses Next round or Next, and waits until the run rests. */
  async goOn(): Promise<void> {
    await this.next.click();
    await this.page.evaluate(() => window.lab.screen.queue(async () => {}));
    await this.rootMatches(':not([data-status=playing])');
  }

  /** False while a guide waits for an answer or for a task to be done. */
  async canGoOn(): Promise<boolean> {
    return (await this.next.isVisible()) && this.next.isEnabled();
  }

  /** Opens a drawer, unless it is open already. `view` applies to the Timeline. */
  async openTab(name: Drawer, view: 'By time' | 'as it opens' = 'By time'): Promise<void> {
    const button = this.drawerButton(this.isPhone ? 'Details' : name);
    if ((await button.getAttribute('aria-pressed')) === 'false') await button.click();
    if (this.isPhone) await this.details.getByRole('tab', { name }).click();
    await expect(name === 'Timeline' ? this.timeline : this.details.getByRole('tabpanel', { name })).toBeVisible();
    if (name === 'Timeline' && view === 'By time') await this.timeline.getByRole('button', { name: view }).click();
  }

  async closeDrawers(): Promise<void> {
    const open = this.page.getByRole('group', { name: 'Drawers' }).getByRole('button', { pressed: true });
    await expect(this.next).toBeVisible();
    for (let count = await open.count(); count > 0; count--) await open.first().click();
    await expect(this.timeline.or(this.details)).toHaveCount(0);
  }

  /** Chooses an item from the header's menu, or from the More menu of an embedded lab. */
  async fromMenu(role: 'menuitem' | 'menuitemcheckbox' | 'menuitemradio', name: string): Promise<void> {
    await this.page.getByRole('button', { name: /^(Menu|More)$/ }).click();
    await this.page.getByRole(role, { name }).click();
  }

  async openShare(): Promise<void> {
    await this.fromMenu('menuitem', 'Share a link');
  }

  /** Unfolds the part of the open Share dialog that has files, pictures, embedding and exports. */
  async unfoldShare(): Promise<void> {
    await this.page.getByRole('dialog').getByText('Files, pictures, embedding and exports').click();
  }

  async openRules(part: 'Rules' | 'Settings' = 'Rules'): Promise<void> {
    await this.openTab('Checks');
    await this.details.getByRole('group', { name: 'Checks' }).getByRole('button', { name: part }).click();
  }

  /** Shows one of the subject's pictures beside the stage. */
  async openPicture(name: string): Promise<void> {
    if ((await this.pictureTitle.textContent()) === name) return;
    await this.pictureTitle.click();
    await this.page.getByRole('menuitemradio', { name, exact: true }).click();
    await expect(this.page.getByRole('menu')).toHaveCount(0);
  }

  /** The titles of all the subject's pictures. */
  async pictures(): Promise<readonly string[]> {
    if ((await this.pictureTitle.getAttribute('aria-haspopup')) === null) return this.pictureTitle.allTextContents();
    await this.pictureTitle.click();
    const items = this.page.getByRole('menuitemradio');
    await expect(items.first()).toBeVisible();
    const titles = await items.allTextContents();
    await this.page.keyboard.press('Escape');
    await expect(items).toHaveCount(0);
    return titles;
  }

  /** Shows the legend of the picture, if it has one. */
  async openLegend(): Promise<void> {
    if ((await this.pictureTitle.getAttribute('aria-haspopup')) === null) return;
    await this.pictureTitle.click();
    await expect(this.page.getByRole('menu')).toBeVisible();
    const item = this.page.getByRole('menuitemcheckbox', { name: 'Legend', checked: false });
    await ((await item.count()) > 0 ? item.click() : this.press('Escape'));
    await expect(this.page.getByRole('menu')).toHaveCount(0);
  }

  /** Opens a scenario by its title, with the mouse. */
  async choose(title: string): Promise<void> {
    await this.picker.click();
    await expect(this.page.getByRole('listbox').getByRole('option').first()).toBeVisible();
    const all = this.page.getByRole('option', { name: /^All scenarios/ });
    const option = this.page.getByRole('option', { name: new RegExp(`^${RegExp.escape(title)}(?! *,)`) }).first();
    if ((await option.count()) === 0) await all.click();
    const isOnScreen = (await option.getAttribute('aria-selected')) === 'true';
    await (isOnScreen ? this.page.getByRole('option', { name: 'Start again' }) : option).click();
  }

  /** The corners of a loop around the given adjacent nodes. */
  async loop(...ids: readonly string[]): Promise<readonly Point[]> {
    const boxes = await Promise.all(
      ids.map(async (id) => (await this.node(id).locator('circle').first().boundingBox())!),
    );
    const [left, top] = [Math.min(...boxes.map(({ x }) => x)) - 8, Math.min(...boxes.map(({ y }) => y)) - 8];
    const [right, bottom] = [
      Math.max(...boxes.map(({ x, width }) => x + width)) + 8,
      Math.max(...boxes.map(({ y, height }) => y + height)) + 8,
    ];
    return [
      { x: right, y: bottom },
      { x: right, y: top },
      { x: left, y: top },
      { x: left, y: bottom },
      { x: right, y: bottom },
    ];
  }

  async lasso(...ids: readonly string[]): Promise<void> {
    const [start, ...corners] = await this.loop(...ids);
    const { mouse } = this.page;
    await mouse.move(start!.x, start!.y);
    await mouse.down();
    for (const { x, y } of corners) await mouse.move(x, y, { steps: 6 });
    await mouse.up();
  }

  async drag(from: Locator, to: Locator): Promise<void> {
    const [a, b] = [await centre(from), await centre(to)];
    const { mouse } = this.page;
    await mouse.move(a.x, a.y);
    await mouse.down();
    await mouse.move(b.x, b.y, { steps: 8 });
    await mouse.up();
  }

  /**
   * Opens an element's context menu. It retries, because on a slow machine the release can choose an item and close the
   * menu.
   */
  async rightClick(mark: Locator): Promise<void> {
    await expect(async () => {
      await mark.locator('circle').first().click({ button: 'right' });
      await expect(this.page.getByRole('menuitem').first()).toBeVisible({ timeout: 1_000 });
    }).toPass();
  }

  /** The accessible names of all log entries. */
  async log(): Promise<readonly string[]> {
    await expect(this.page.getByRole('gridcell').first()).toBeVisible();
    const cells = this.entry(/, (index|entry) \d+, /);
    return cells.evaluateAll((elements) => elements.map((cell) => cell.getAttribute('aria-label') ?? ''));
  }

  /** The accessible names of everything on the stage. */
  async stage(): Promise<readonly string[]> {
    const marks = this.cluster.locator('svg [role=button]');
    return marks.evaluateAll((elements) => elements.map((mark) => mark.getAttribute('aria-label') ?? ''));
  }

  /** Drops a file on the page. */
  async drop(name: string, text: string): Promise<void> {
    const dataTransfer = await this.page.evaluateHandle(
      ([title, content]) => {
        const transfer = new DataTransfer();
        transfer.items.add(new File([content], title));
        return transfer;
      },
      [name, text] as const,
    );
    await this.page.locator('header:visible').first().dispatchEvent('drop', { dataTransfer });
  }

  /** The site's header. */
  get site(): Locator {
    return this.page.getByRole('banner').filter({ has: this.page.getByRole('navigation', { name: 'Site' }) });
  }

  /** The open page, by its title. */
  titled(title: string): Locator {
    return this.page.getByRole('main', { name: title, exact: true });
  }

  get home(): Locator {
    return this.titled('See how distributed systems work, and how they fail');
  }

  /** Follows a link of the header's menu. */
  async goTo(section: 'Learn' | 'Tools' | 'Docs'): Promise<void> {
    await this.site.getByRole('button', { name: 'Menu' }).click();
    await this.page.getByRole('menuitem', { name: section }).click();
    await expect(this.titled(section)).toBeVisible();
  }

  /** Changes a preference, and leaves the menu open. */
  async fromSettings(role: 'menuitemcheckbox' | 'menuitemradio', name: string): Promise<void> {
    await this.site.getByRole('button', { name: 'Menu' }).click();
    await this.page.getByRole(role, { name }).click();
  }

  /** Runs a command by its name, from the keyboard. */
  async command(name: string): Promise<void> {
    await this.press('Control+k');
    const search = this.page.getByRole('combobox', { name: 'Search' });
    await expect(search).toBeFocused();
    await search.fill(name);
    await expect(this.page.getByRole('option').first()).toContainText(name);
    await this.press('Enter');
  }

  /** Starts a scenario from the search. `name` has the form `raft/figure-8`. */
  async searchScenario(name: string): Promise<void> {
    await this.press('Control+k');
    await this.page.getByRole('combobox', { name: 'Search' }).fill(`scenario ${name}`);
    await expect(this.page.getByRole('option').first()).toHaveAttribute('data-result-id', `scenario:${name}`);
    await this.press('Enter');
  }
}

/** The centre of an element's shape, ignoring its labels. */
async function centre(mark: Locator): Promise<Point> {
  const { x, y, width, height } = (await mark.locator('circle, rect').first().boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

export const test = base.extend<{ lab: Lab }>({
  context: async ({ browser, viewport, hasTouch, isMobile, colorScheme, contextOptions }, provide) => {
    const screen = JSON.stringify({ viewport, hasTouch, isMobile, colorScheme, contextOptions });
    await borrow(browser, screen, provide);
  },
  lab: async ({ page }, provide) => {
    const lab = new Lab(page);
    await provide(lab);
    expect([...lab.errors]).toEqual([]);
  },
});

/** Runs `visit` in another user's browser, which shares no state with this one. */
export async function elsewhere(browser: Browser, visit: (lab: Lab) => Promise<void>): Promise<void> {
  await borrow(browser, 'somebody else', async (context) => {
    const lab = new Lab(await context.newPage());
    await visit(lab);
    expect([...lab.errors]).toEqual([]);
  });
}

export { expect } from './expect.ts';
export { linkTo, type Run } from '#testing/app/run-links.ts';
