/**
 * Syncs the plan with the URL while the placement tool is open. The URL is written when the plan is idle, and read when
 * a link is pasted.
 */
import type { Language } from '#model/language.ts';
import { explain, detailed } from '#app/share/strings/strings.ts';
import { newMembers, rosterOf } from '#placement/lab/plan.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { PLACEMENT_ADDRESS } from './example-address.ts';
import { EXAMPLES, planForScheme } from './examples.ts';
import { decodePlan, encodePlan } from './plan-link.ts';
import { applyChanges, currentDraft, openPlan, placement } from './placement-store.ts';
import { enterExercise } from './typed-exercise.ts';

/** How long the plan must be idle before the URL is written, in real ms. Browsers throttle frequent updates. */
const PACE_MS = 400;
/** Saved links have no slash. */
const OWN_ADDRESS = /^#\/?placement\/?(?:\?(.*))?$/s;

/** Returns the fragment of the link to the plan on screen. An exercise that cannot be read is linked as it was typed. */
export async function placementLink(): Promise<string> {
  const draft = currentDraft(placement.getState());
  if (draft?.problem) return `${PLACEMENT_ADDRESS}?${new URLSearchParams({ example: 'exercise', ...draft.texts })}`;
  const { plan, at, follow } = placement.getState();
  return `${PLACEMENT_ADDRESS}?${await encodePlan({ plan, at, follow })}`;
}

/** Keeps the URL up to date. Returns a function that stops it. */
export function followPlacement(language: Language): () => void {
  let timer: ReturnType<typeof setTimeout> | null = null;
  let written = '';
  const write = async (): Promise<void> => {
    const due = timer;
    const hash = await placementLink();
    // If the plan changed during compression, this link is out of date and another write is already scheduled.
    if (timer !== due || !OWN_ADDRESS.test(location.hash)) return;
    timer = null;
    written = hash;
    history.replaceState(null, '', hash);
  };
  const soon = (): void => {
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(() => void write(), PACE_MS);
  };
  const read = async (): Promise<void> => {
    const query = OWN_ADDRESS.exec(location.hash)?.[1];
    if (location.hash === written || query === undefined) return;
    written = location.hash;
    if (openExample(new URLSearchParams(query))) return;
    const linked = (await decodePlan(query)) ?? findUnknownExample(query);
    if (linked === null) return;
    if ('kind' in linked) placement.setState({ problem: explain(linked, language) });
    else openPlan(linked.plan, linked.at, linked.follow);
  };
  const onHash = (): void => void read();
  const stop = placement.subscribe((state, before) => {
    if ((['plan', 'draft', 'at', 'follow'] as const).some((part) => state[part] !== before[part])) soon();
  });
  window.addEventListener('hashchange', onHash);
  onHash();
  return () => {
    stop();
    if (timer !== null) clearTimeout(timer);
    timer = null;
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
