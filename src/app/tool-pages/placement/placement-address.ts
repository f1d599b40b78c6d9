/**
 * Syncs the plan with the URL while the placement tool is open. The URL is written when the plan changes, and read when
 * a link is pasted. The user's own keys stay out of the URL, which browsers record and sync. They are kept in the state
 * of its history entry, which survives a reload.
 */
import type { Language } from '#model/language.ts';
import { explain, detailed } from '#app/share/strings/strings.ts';
import { Drafts } from '#app/screen/drafts.ts';
import { cancelUpdate, entryState, updateAddress } from '#app/site/address/history.ts';
import { newMembers, rosterOf } from '#placement/lab/plan.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { PLACEMENT_ADDRESS } from './example-address.ts';
import { EXAMPLES, OPENING_PLAN, planForScheme } from './examples.ts';
import { latestOwnKeys, ownKeysIn } from './own-keys.ts';
import { decodePlan, encodePlan, type LinkedPlan } from '#app/share/placement-link.ts';
import { applyChanges, currentDraft, openPlan, placement, type OwnKeys } from './placement-store.ts';
import type { PlacementWork } from './placement-work.ts';
import { enterExercise } from './typed-exercise.ts';

/** Saved links have no slash. */
const OWN_ADDRESS = /^#\/?placement\/?(?:\?(.*))?$/s;

const hasLessonAddress = (): boolean => /[#&]lesson=/.test(location.hash);

/** Returns the fragment of the link to the plan on screen. An exercise that cannot be read is linked as it was typed. */
export async function placementLink(): Promise<string> {
  const draft = currentDraft(placement.getState());
  if (draft?.problem) return `${PLACEMENT_ADDRESS}?${new URLSearchParams({ example: 'exercise', ...draft.texts })}`;
  const { plan, at, follow } = placement.getState();
  return `${PLACEMENT_ADDRESS}?${await encodePlan({ plan, at, follow })}`;
}

interface EntryState {
  readonly ownKeys?: OwnKeys | null;
  readonly follow?: string | null;
}

/** With own keys, the address has generated ones and `keys=own`. It also leaves out the key that is followed. */
async function createEntry(): Promise<{ readonly state: EntryState; readonly hash: string }> {
  const { plan, at, follow } = placement.getState();
  const state = { ownKeys: latestOwnKeys(placement.getState()), follow };
  if (ownKeysIn(plan.keys) === null) return { state, hash: await placementLink() };
  const query = await encodePlan({ plan: { ...plan, keys: OPENING_PLAN.keys }, at, follow: null });
  return { state, hash: `${PLACEMENT_ADDRESS}?keys=own&${query}` };
}

function openEntry({ plan, at, follow }: LinkedPlan, needsOwnKeys: boolean, state: EntryState): void {
  const { ownKeys } = state;
  if (ownKeys) placement.setState({ ownKeys });
  if (needsOwnKeys && ownKeys)
    return openPlan({ ...plan, keys: { kind: 'pasted', keys: ownKeys.keys } }, at, state.follow);
  placement.setState({ standInKeys: needsOwnKeys ? plan.keys : null });
  openPlan(plan, at, follow);
}

/** Keeps the URL and the user's work up to date. Returns a function that stops it. */
export function followPlacement(language: Language, drafts = new Drafts(true), work?: PlacementWork): () => void {
  let written = '';
  let isStopped = false;
  const write = async (): Promise<void> => {
    const entry = await createEntry();
    if (isStopped || !OWN_ADDRESS.test(location.hash)) return;
    written = entry.hash;
    updateAddress(drafts, entry.hash, { ...entry.state, ...work?.names });
  };
  // After the lesson, the user explores its plan. Its keys are not the user's own, so the address can hold them.
  const leaveLesson = async (): Promise<void> => {
    if (work === undefined) return;
    work.open();
    written = await placementLink();
    if (!isStopped) updateAddress(drafts, written, work.names);
  };
  const read = async (): Promise<void> => {
    const query = OWN_ADDRESS.exec(location.hash)?.[1];
    if (location.hash === written) return;
    if (query === undefined) return hasLessonAddress() ? leaveLesson() : work?.begin();
    written = location.hash;
    if (work !== undefined && (await work.resume())) return;
    const parameters = new URLSearchParams(query);
    if (openExample(parameters)) return work?.open();
    const state = entryState() as EntryState;
    const linked = (await decodePlan(query)) ?? findUnknownExample(query);
    if (linked !== null && !('kind' in linked)) {
      openEntry(linked, parameters.get('keys') === 'own', state);
      return work?.open();
    }
    await work?.begin();
    if (linked !== null) placement.setState({ problem: explain(linked, language) });
  };
  const onHash = (): void => void (OWN_ADDRESS.test(location.hash) && read());
  const isTyping = (): boolean => globalThis.document?.activeElement?.matches('textarea, input') === true;
  const stopWork = work?.follow(isTyping, () => void (hasLessonAddress() || write()));
  const stop = placement.subscribe((state, before) => {
    if ((['plan', 'draft', 'at', 'follow'] as const).some((part) => state[part] !== before[part])) void write();
  });
  window.addEventListener('hashchange', onHash);
  void read();
  return () => {
    stopWork?.();
    stop();
    isStopped = true;
    cancelUpdate();
    window.removeEventListener('hashchange', onHash);
  };
}

function findUnknownExample(query: string): LoadError | null {
  const part = /(?<=^|&)(?:example|scheme)=[^&]{0,60}/.exec(query)?.[0];
  return part === undefined ? null : { kind: 'damaged', detail: detailed((strings) => strings.unknownName(part)) };
}

/** Opens `example=NAME` or `scheme=NAME`, and with `add` lets one more node join. Returns false if the query names neither. */
function openExample(query: URLSearchParams): boolean {
  const plan = EXAMPLES.find(({ id }) => id === query.get('example'))?.plan ?? planForScheme(query.get('scheme') ?? '');
  if (plan === undefined) return false;
  openPlan(plan);
  const { example, size, servers = '', keys = '' } = Object.fromEntries(query);
  if (example === 'exercise' && size !== undefined) enterExercise({ size, servers, keys });
  if (query.has('add')) applyChanges({ type: 'add', member: newMembers(rosterOf(plan), 1)[0]! });
  return true;
}
