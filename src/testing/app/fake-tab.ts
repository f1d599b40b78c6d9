/**
 * A browser in Node whose tabs run the lab without drawing it. The globals belong to one tab at a time, so call `focus`
 * before you use another tab's lab. The methods of a tab do so themselves, and return once the page has settled.
 */
import { onTestFinished, vi } from 'vitest';
import { Lab } from '#app/lab.ts';
import { draftsOf } from '#app/screen/drafts.ts';
import { keepPreferences, storedPreferences } from '#app/screen/preferences.ts';
import { openFirstRun } from '#app/site/address/first-run.ts';
import { restoreEntry } from '#app/site/address/history.ts';
import { parsePageAddress, type PagePath } from '#app/site/address/site-address.ts';
import { subjectInAddress } from '#app/site/address/subject-in-address.ts';
import { syncAddress } from '#app/site/address/sync-address.ts';
import { InPlaceHost } from '#hosts/nodes/in-place-host.ts';
import { plugins } from '#protocols/index.ts';
import { FakeHistory, type HistoryEntry } from './fake-history.ts';
import { FakePage, separateStoredValues } from './fake-page.ts';
import { FakeStorage } from './fake-storage.ts';
import { stubFrames } from './frames.ts';
import { settled } from './idle-lab.ts';

const SITE = 'https://lab.example/';

/** A few of the site's pages. */
const PAGES: readonly PagePath[] = (['learn', 'placement', 'load', 'store'] as const).map((name) => ({
  name,
  path: name,
}));

export class FakeBrowser {
  readonly tabs = new Set<FakeTab>();
  focused: FakeTab | null = null;
  readonly localStorage = new FakeStorage((key) => {
    this.focused!.page.noteActivity();
    for (const tab of this.tabs)
      if (tab !== this.focused) tab.page.queueEvent(Object.assign(new Event('storage'), { key }));
  });
  private readonly restoreStored = separateStoredValues(() => this.focused!.page);

  constructor() {
    stubFrames();
    vi.stubGlobal('localStorage', this.localStorage);
  }

  /** `address` is relative to the site, such as `#/raft/new-leader`. `prepare` is called before the page loads. */
  openTab(address = '', prepare?: (tab: FakeTab) => void): Promise<FakeTab> {
    const tab = new FakeTab(this, [{ url: SITE + address, state: null }], 0);
    prepare?.(tab);
    return tab.load();
  }

  /** Closes all tabs and restores the globals. */
  async close(): Promise<void> {
    try {
      for (const tab of this.tabs) await tab.close();
    } finally {
      this.restoreStored();
      vi.unstubAllGlobals();
    }
  }
}

/** Opens a tab in a new browser, which closes when the test ends. */
export function openFakeTab(address = ''): Promise<FakeTab> {
  const browser = new FakeBrowser();
  onTestFinished(() => browser.close());
  return browser.openTab(address);
}

export class FakeTab {
  readonly browser: FakeBrowser;
  readonly history: FakeHistory;
  readonly sessionStorage: FakeStorage;
  page = new FakePage();
  private running: { readonly lab: Lab; stopSyncing?: () => void } | null = null;

  constructor(browser: FakeBrowser, entries: readonly HistoryEntry[], index: number, items?: Map<string, string>) {
    this.browser = browser;
    this.history = new FakeHistory(entries, index, (event) => this.page.queueEvent(event));
    this.sessionStorage = new FakeStorage(() => this.page.noteActivity(), items);
    browser.tabs.add(this);
  }

  /** A reload replaces it. */
  get lab(): Lab {
    return this.running!.lab;
  }

  /** Whether the browser would ask before it closes or reloads the page. */
  async asksBeforeLeaving(): Promise<boolean> {
    await this.focus();
    return !this.page.window.dispatchEvent(new Event('beforeunload', { cancelable: true }));
  }

  /** Gives this tab the globals, and waits for all of its work that needs no long timer. */
  async focus(): Promise<void> {
    const { focused } = this.browser;
    if (focused !== this) {
      await focused?.focus();
      this.stubGlobals();
    }
    await this.page.settle(() => this.drain());
  }

  /** Lets time pass in this tab, by default enough for the address to catch up. It draws no frames. */
  async wait(ms = 1_000): Promise<void> {
    await this.focus();
    await this.page.wait(ms, () => this.drain());
  }

  /** The page loads its code for links and storage at the first sign of a user. */
  async movePointer(): Promise<void> {
    this.page.queueEvent(new Event('pointermove'));
    await this.focus();
  }

  /** Follows a link to a fragment. */
  async visit(hash: string): Promise<void> {
    await this.focus();
    this.history.navigate(hash);
    await this.focus();
  }

  back(): Promise<void> {
    return this.go(-1);
  }

  forward(): Promise<void> {
    return this.go(1);
  }

  /**
   * Reloads even if the page asks the user to stay, and returns the new lab. The old page lives on for `loadingMs`. If it
   * changes the address in that time, the new page gets the earlier address and no state, as in Chromium.
   */
  async reload(loadingMs = 0): Promise<Lab> {
    await this.asksBeforeLeaving();
    const { url } = this.history.entry;
    if (loadingMs > 0) await this.wait(loadingMs);
    await this.unload();
    if (this.history.entry.url !== url) Object.assign(this.history.entry, { url, state: null });
    this.page = new FakePage();
    this.stubGlobals();
    return (await this.load(true)).lab;
  }

  /** The new tab gets a copy of the history and of the session storage. */
  async duplicate(): Promise<FakeTab> {
    await this.focus();
    const { entries, index } = this.history;
    return new FakeTab(this.browser, entries, index, this.sessionStorage.items).load();
  }

  async close(): Promise<void> {
    await this.unload();
    this.browser.tabs.delete(this);
  }

  /** Starts the page as `main.tsx` and `ui/root/show-lab.tsx` do. */
  async load(isReload = false): Promise<this> {
    await this.focus();
    const plugin = await ((await subjectInAddress(plugins, location.hash)) ?? plugins[0]!).load();
    const { scenario, id } = plugin.scenarios[0]!;
    const options = { scenarioId: id, hasRun: false, preferences: storedPreferences() };
    const lab = new Lab(
      async (protocol) => ({ host: new InPlaceHost(protocol), fallback: null }),
      plugin,
      scenario,
      options,
    );
    this.running = { lab };
    lab.store.subscribe(() => this.page.noteActivity());

    restoreEntry(draftsOf(lab), isReload);
    const page = parsePageAddress(location.hash, PAGES, plugins);
    if (page !== null) lab.screen.store.setState({ page, dialog: page });
    const isOpened = await openFirstRun(lab, plugins, isReload);
    await settled(lab);
    keepPreferences(lab.screen);
    this.running.stopSyncing = syncAddress(lab, plugins, PAGES, { address: isOpened ? 'opened' : 'failed' });
    await this.focus();
    return this;
  }

  private async unload(): Promise<void> {
    await this.focus();
    this.page.window.dispatchEvent(new Event('pagehide'));
    this.running?.stopSyncing?.();
    this.running?.lab.pause();
    await this.focus();
    this.running?.lab.dispose();
    this.running = null;
  }

  private async go(delta: number): Promise<void> {
    await this.focus();
    this.history.go(delta);
    await this.focus();
  }

  private async drain(): Promise<void> {
    if (this.running !== null) await settled(this.running.lab);
  }

  private stubGlobals(): void {
    this.browser.focused = this;
    this.page.stubGlobals();
    vi.stubGlobal('history', this.history);
    vi.stubGlobal('location', this.history.createLocation());
    vi.stubGlobal('sessionStorage', this.sessionStorage);
  }
}
