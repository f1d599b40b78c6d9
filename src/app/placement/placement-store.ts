/**
 * The placement lab on screen: the plan, how many of its changes have happened, and the survey of that. One for each
 * page, like the address bar that holds the plan.
 */
import { createStore } from 'zustand/vanilla';
import { startPlacementWorker } from '#hosts/placement/placement-worker.ts';
import { changed, membersAfter, PLAN_LIMITS, type Change, type Pane, type Plan } from '#placement/lab/plan.ts';
import type { Answer } from '#placement/lab/stats.ts';
import { EXAMPLES } from './examples.ts';

export interface PlacementState {
  readonly plan: Plan;
  /** How many of the plan's changes have happened. */
  readonly at: number;
  /** The member that is looked at, and the key. */
  readonly selected: string | null;
  readonly follow: string | null;
  /** Keys that moved are lit, the others dimmed. */
  readonly lit: boolean;
  /** The latest answer; null: none has come yet. */
  readonly answer: Answer | null;
  readonly working: boolean;
  /** Why nothing can be computed here; in English, a sentence without a full stop. */
  readonly failed: string | null;
  /** What was wrong with a link, in the reader's words; it goes with the next thing that is done. */
  readonly problem: string | null;
}

const beginning = (plan: Plan): Pick<PlacementState, 'plan' | 'at' | 'selected' | 'follow' | 'problem'> => ({
  plan,
  at: plan.changes.length,
  selected: null,
  follow: null,
  problem: null,
});

export const placement = createStore<PlacementState>(() => ({
  ...beginning(EXAMPLES[0]!.plan),
  lit: true,
  answer: null,
  working: false,
  failed: null,
}));

/** Surveys as long as the view is open; returns how to stop. */
export function startPlacementStats(): () => void {
  const desk = startPlacementWorker(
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
    desk.ask({ plan, at, follow });
  };
  const stop = placement.subscribe((state, before) => {
    if (state.plan !== before.plan || state.at !== before.at || state.follow !== before.follow) ask();
  });
  ask();
  return () => {
    stop();
    desk.close();
  };
}

/** Another plan, with all of its changes or the first ones applied. */
export function openPlan(plan: Plan, at = plan.changes.length, follow: string | null = null): void {
  placement.setState({ ...beginning(plan), at, follow });
}

/**
 * Applies further changes; changes that had been undone are dropped. False: there are too many, or they change nothing.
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

/** Makes what has happened so far the beginning, with these members or as they are. */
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

/** The first pane or the second; null: no second one. */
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

export function select(selected: string | null): void {
  placement.setState({ selected });
}

/** '': nobody is followed. */
export function followKey(key: string): void {
  placement.setState({ follow: key === '' ? null : key });
}

export function highlightMoved(lit: boolean): void {
  placement.setState({ lit });
}
