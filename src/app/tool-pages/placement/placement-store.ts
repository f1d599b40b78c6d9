/**
 * The state of the placement tool: the plan, how many of its changes are applied, and the resulting statistics. There is
 * one per page, because the plan is stored in the URL.
 */
import { createStore } from 'zustand/vanilla';
import { startPlacementWorker } from '#hosts/placement/placement-worker.ts';
import {
  changed,
  membersAfter,
  newMembers,
  PLAN_LIMITS,
  rosterOf,
  type Change,
  type Pane,
  type Plan,
} from '#placement/lab/plan.ts';
import type { Answer } from '#placement/lab/stats.ts';
import type { Member, PlacementError } from '#placement/placement.ts';
import { OPENING_PLAN } from './examples.ts';

export type ExerciseTexts = Readonly<Record<'size' | 'servers' | 'keys', string>>;

/** A ring exercise as the user typed it. It applies for as long as the plan keeps these members and keys. */
interface Draft extends Pick<Plan, 'members' | 'keys'> {
  readonly texts: ExerciseTexts;
  /** While there is a problem, the plan is that of an earlier text, so its results must not be shown. */
  readonly problem: { readonly field: keyof ExerciseTexts; readonly error: PlacementError } | null;
}

export interface OwnKeys {
  readonly keys: readonly string[];
  /** What the key box shows for them. */
  readonly text: string;
}

export interface PlacementState {
  readonly plan: Plan;
  readonly draft: Draft | null;
  /** The last keys that the user typed or set aside. The plan may have others. */
  readonly ownKeys: OwnKeys | null;
  /** The generated keys that replace someone's own, which an address does not hold. */
  readonly standInKeys: Plan['keys'] | null;
  /** The number of the plan's changes that have been applied. */
  readonly at: number;
  /** The selected member. `follow` is the key being followed. */
  readonly selected: string | null;
  readonly follow: string | null;
  /** The drawer or form that the panel shows instead of the main settings. */
  readonly panel: string | null;
  /** The change that is waiting for the user to choose a server, or to give a new one its position. */
  readonly asking: 'add' | 'fail' | 'remove' | null;
  /** If set, keys that moved are highlighted and the others are dimmed. */
  readonly lit: boolean;
  /** The latest result from the worker, or null before the first one. */
  readonly answer: Answer | null;
  readonly working: boolean;
  /** Why the computation failed, as an English sentence without a full stop. */
  readonly failed: string | null;
  /** The error from opening a link, in the user's language. The next action clears it. */
  readonly problem: string | null;
}

const beginning = (
  plan: Plan,
): Pick<PlacementState, 'plan' | 'draft' | 'at' | 'selected' | 'asking' | 'follow' | 'problem'> => ({
  plan,
  draft: null,
  at: plan.changes.length,
  selected: null,
  asking: null,
  follow: null,
  problem: null,
});

export const placement = createStore<PlacementState>(() => ({
  ...beginning(OPENING_PLAN),
  ownKeys: null,
  standInKeys: null,
  panel: null,
  lit: true,
  answer: null,
  working: false,
  failed: null,
}));

export function currentDraft({ draft, plan }: PlacementState): Draft | null {
  return draft?.members === plan.members && draft.keys === plan.keys ? draft : null;
}

/** Computes statistics while the view is open. Returns a function that stops it. */
export function startPlacementStats(): () => void {
  const runner = startPlacementWorker(
    (answer) => {
      const { plan, at, follow } = placement.getState();
      const latest = answer.question.plan === plan && answer.question.at === at && answer.question.follow === follow;
      placement.setState({ answer, working: !latest });
    },
    (failed) => placement.setState({ failed, working: false }),
  );
  const ask = (): void => {
    const { plan, at, follow } = placement.getState();
    placement.setState({ working: true });
    runner.run({ plan, at, follow });
  };
  const stop = placement.subscribe((state, before) => {
    if (state.plan !== before.plan || state.at !== before.at || state.follow !== before.follow) ask();
  });
  ask();
  return () => {
    stop();
    runner.close();
  };
}

/** Opens a plan with its first `at` changes applied, by default all of them. */
export function openPlan(plan: Plan, at = plan.changes.length, follow: string | null = null): void {
  placement.setState({ ...beginning(plan), at, follow, panel: follow === null ? null : 'follow' });
}

/**
 * Applies further changes and drops any that were undone. Returns false if there are too many or they have no effect.
 */
export function applyChanges(...changes: readonly Change[]): boolean {
  const { plan, at } = placement.getState();
  const members = membersAfter(plan, at);
  const past = plan.changes.slice(0, at);
  const after = changes.reduce(changed, members);
  if (after === members || after.length > PLAN_LIMITS.members || past.length + changes.length > PLAN_LIMITS.changes)
    return false;
  placement.setState({ plan: { ...plan, changes: [...past, ...changes] }, at: at + changes.length, problem: null });
  return true;
}

/** Adds the servers, or else one with the next unused name. If all others have a rack, each joins the smallest one. */
export function addServers(named: readonly Member[]): boolean {
  const { plan, at } = placement.getState();
  const members = [...membersAfter(plan, at)];
  const joining = named.length > 0 ? named : newMembers(rosterOf({ ...plan, changes: plan.changes.slice(0, at) }), 1);
  for (const server of joining) members.push({ ...server, ...findSmallestRack(members) });
  return applyChanges(...members.slice(-joining.length).map((member) => ({ type: 'add', member }) as const));
}

function findSmallestRack(members: readonly Member[]): Pick<Member, 'rack' | 'zone'> | null {
  if (members.length === 0 || members.some(({ rack }) => rack === '')) return null;
  const racks = [...Map.groupBy(members, ({ rack, zone }) => JSON.stringify([rack, zone])).values()];
  const { rack, zone } = racks.toSorted((a, b) => a.length - b.length)[0]![0]!;
  return { rack, zone };
}

/** Clears the plan's changes and starts again with these members. */
export function restartWith(members: Plan['members']): void {
  const { plan } = placement.getState();
  placement.setState({ plan: { ...plan, members, changes: [] }, at: 0, selected: null, problem: null });
}

/** Goes back or forward in the changes. */
export function goToChange(at: number): void {
  const { plan } = placement.getState();
  placement.setState({ at: Math.max(0, Math.min(at, plan.changes.length)), problem: null });
}

export function changePlan(parts: Partial<Pick<Plan, 'keys' | 'replicas' | 'apart'>>): void {
  placement.setState(({ plan }) => ({ plan: { ...plan, ...parts }, problem: null }));
}

/** Sets the first or second pane. Null removes the second pane. */
export function setPane(index: 0 | 1, pane: Pane | null): void {
  placement.setState(({ plan }) => {
    const [first, second] = plan.panes;
    if (index === 0)
      return {
        plan: { ...plan, panes: second === undefined ? [pane ?? first] : [pane ?? first, second] },
        problem: null,
      };
    return { plan: { ...plan, panes: pane === null ? [first] : [first, pane] }, problem: null };
  });
}

export function openPanel(panel: string | null): void {
  placement.setState({ panel, selected: null, asking: null });
}

export function askForServer(asking: 'add' | 'fail' | 'remove'): void {
  placement.setState({ panel: 'servers', selected: null, asking });
}

/** Applies the change that was waiting for a server, or else shows that server's controls. */
export function select(id: string | null): void {
  const { plan, at, asking } = placement.getState();
  if (asking === 'add') return;
  if (id === null) return placement.setState({ selected: null });
  const members = membersAfter(plan, at);
  const isPossible = asking === 'fail' ? members.some((one) => one.id === id && one.up) : members.length > 1;
  if (asking !== null && isPossible && applyChanges({ type: asking, id })) openPanel(null);
  else placement.setState({ panel: 'servers', selected: id, asking: null });
}

/** An empty string stops following. */
export function followKey(key: string): void {
  placement.setState({ follow: key === '' ? null : key });
}

export function highlightMoved(lit: boolean): void {
  placement.setState({ lit });
}
