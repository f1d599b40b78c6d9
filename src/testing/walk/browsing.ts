/** What a walk does with the browser: links, reloads, its history, a second tab and storage that fails. */
import { runOnScreen } from '#app/play/handout.ts';
import { listDrafts } from '#app/play/remarks/drafts.ts';
import { openDraft } from '#app/play/remarks/open.ts';
import { linkTo } from '#app/site/address/address.ts';
import { openSubject } from '#app/site/address/open-subject.ts';
import { plugins } from '#protocols/index.ts';
import type { FakeTab } from '#testing/app/fake-tab.ts';
import { CORE_SUBJECTS } from './actions.ts';
import { outlineIn, TabModel } from './model.ts';
import { checkRecordings } from './recordings.ts';
import { EVERYTHING, HANDOUT, RUNS, SCREEN, WORK, type Snapshot } from './snapshot.ts';
import { pick, type Action, type Walker } from './walker.ts';

/** Room for a history entry's ids, but not for a run. */
const SMALL_STATE_LENGTH = 300;

function mayHaveFailed({ model, tab }: Walker): boolean {
  return model.hasFailedStorage || tab.browser.localStorage.quota === 0;
}

/** A tab in the background draws no frames, and its timers have time to fire. */
async function leaveTab(walker: Walker): Promise<Snapshot> {
  walker.lab.pause();
  await walker.tab.wait();
  return walker.observe();
}

export async function reload(walker: Walker, before: Snapshot): Promise<void> {
  const { tab, model } = walker;
  if (before.isOnlyWatching) return;
  const asks = await tab.asksBeforeLeaving();
  if (mayHaveFailed(walker) && asks) return walker.check('Storage', null);
  walker.check('Reload', asks ? 'the browser asks first, although nothing would be lost' : null);
  await tab.reload();
  if (model.hasFailedStorage) {
    await walker.expect('Storage', before, WORK);
    model.workspaces.clear();
    model.begin(await walker.look());
  } else await walker.expect('Reload', before, EVERYTHING);
  await walker.observe();
}

/** Opens the link to the screen in a new tab. */
async function sendLink(walker: Walker, before: Snapshot, prepare?: (tab: FakeTab) => void): Promise<TabModel> {
  const parts = runOnScreen(walker.lab) === null ? ([...RUNS, 'rows', 'view'] as const) : HANDOUT;
  const { fragment } = await linkTo(walker.lab);
  const receiver = new TabModel(await walker.tab.browser.openTab(`#${fragment}`, prepare));
  await walker.expect('Link', before, parts, receiver.tab);
  receiver.begin(await walker.look(receiver.tab));
  return receiver;
}

async function traverse(walker: Walker, direction: 'back' | 'forward'): Promise<void> {
  const { tab, model } = walker;
  await leaveTab(walker);
  const { entry } = tab.history;
  await tab[direction]();
  if (walker.state.page !== null) await tab[direction === 'back' ? 'forward' : 'back']();
  if (tab.history.entry === entry) return;
  const known = model.workspaces.get(tab.history.entry);
  if (known === undefined) return model.begin(await walker.look());
  await walker.expect('Moving', known.latest, known.hadHandout ? HANDOUT : [...WORK, 'undo']);
  model.workspace = known;
}

export const BROWSING = {
  reload,
  async link(walker, before) {
    await (await sendLink(walker, before)).tab.close();
    await checkRecordings(walker);
  },
  /** Goes on as the link's receiver, whose session storage may be blocked. */
  async receive(walker, _, option) {
    const isBlocked = option % 4 === 0;
    const receiver = await sendLink(
      walker,
      await leaveTab(walker),
      (tab) => (tab.sessionStorage.isBlocked = isBlocked),
    );
    receiver.hasFailedStorage = isBlocked;
    await walker.moveTo(receiver);
  },
  async duplicate(walker, { isOnlyWatching }) {
    if (isOnlyWatching || walker.model.hasFailedStorage) return;
    const before = await leaveTab(walker);
    await walker.moveTo(walker.model.copyFor(await walker.tab.duplicate()));
    await walker.expect('Reload', before, EVERYTHING);
  },
  async otherTab(walker) {
    const { model, other } = walker;
    if (other === null) return;
    await leaveTab(walker);
    [walker.model, walker.other] = [other, model];
    await walker.expect('Tabs', other.workspace.latest, EVERYTHING);
  },
  /** Follows a link to a story. An author keeps their handout and its Undo. */
  async open(walker, _, option) {
    const subject = pick(CORE_SUBJECTS, option)!;
    const { scenarios } = await plugins.find(({ name }) => name === subject)!.load();
    const { id } = pick(
      scenarios.filter(({ isStory }) => isStory),
      Math.floor(option / 5),
    )!;
    await walker.tab.visit(`#/${subject}/${id}`);
    const after = await walker.look();
    if (after.undoable === 0) walker.model.begin(after);
  },
  /** Opens one of the device's drafts, which the other tab may be editing. */
  async draft(walker, _, option) {
    const draft = pick(listDrafts(), option);
    if (draft === undefined) return;
    await openDraft(walker.lab, plugins, draft.id);
    await walker.tab.wait();
    walker.model.begin(await walker.look());
    const outline = outlineIn(walker.model.workspace.latest.parts.remarks.join());
    walker.check('Tabs', outline === outlineIn(draft.file) ? null : `the draft opens with ${outline}`);
  },
  historyBack: (walker) => traverse(walker, 'back'),
  historyForward: (walker) => traverse(walker, 'forward'),
  /** Looks at a page, perhaps reloads there, and goes back. */
  async page(walker, { isOnlyWatching }, option) {
    if (isOnlyWatching || mayHaveFailed(walker)) return;
    const before = await leaveTab(walker);
    await walker.tab.visit('#/learn');
    if (option % 2 === 1) await walker.tab.reload();
    await walker.tab.back();
    await walker.expect('Moving', before, EVERYTHING);
  },
  /** Uses the header's tabs to go to another subject and back. */
  async tab(walker, before, option) {
    const { lab, controller, model } = walker;
    if (before.isOnlyWatching) return;
    const other = pick(
      CORE_SUBJECTS.filter((name) => name !== before.subject),
      option,
    )!;
    await openSubject(lab, plugins, other);
    await controller.next();
    model.forget(other);
    await openSubject(lab, plugins, before.subject);
    await walker.expect('Subject', before, SCREEN);
  },
  /** From now on the session storage is full, and perhaps the history or the local storage too. */
  async fillStorage({ tab, model }, _, option) {
    model.hasFailedStorage = true;
    tab.sessionStorage.quota = tab.sessionStorage.used + 100 * Math.floor(option / 4);
    if (option % 2 === 1) tab.history.maxStateLength = SMALL_STATE_LENGTH;
    if (option % 4 >= 2) tab.browser.localStorage.quota = 0;
  },
} satisfies Record<string, Action>;
