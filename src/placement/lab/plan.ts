/**
 * A plan is everything that the placement tool shows, as plain data: the members, a sequence of changes to them, the
 * keys, and one or two schemes. The statistics depend only on the plan and on how many changes have been applied. A
 * link contains the whole plan. It lists changes instead of members, because load-aware schemes depend on the previous
 * placement.
 */
import { member, type Member, type Settings } from '#placement/placement.ts';
import type { ReplicaSeparation } from '#placement/replicas.ts';
import type { KeyPlan } from './keys.ts';

export type Change =
  | { readonly type: 'add'; readonly member: Member }
  | { readonly type: 'remove'; readonly id: string }
  | { readonly type: 'weigh'; readonly id: string; readonly weight: number }
  | { readonly type: 'fail' | 'restore'; readonly id: string }
  | { readonly type: 'move'; readonly id: string; readonly rack: string; readonly zone: string };

export interface Pane {
  readonly scheme: string;
  readonly settings: Settings;
}

export interface Plan {
  readonly members: readonly Member[];
  readonly changes: readonly Change[];
  readonly keys: KeyPlan;
  /** The number of copies of a key, including the owner's. */
  readonly replicas: number;
  /** The failure domain that copies should not share if that can be avoided. */
  readonly apart: ReplicaSeparation;
  /** One scheme, or two to compare. */
  readonly panes: readonly [Pane, Pane?];
}

export const PLAN_LIMITS = {
  members: 1_024,
  keys: 100_000,
  changes: 200,
  weight: 100,
  replicas: 7,
  name: 60,
  positions: 500,
  /** The characters in a typed list of positions. That is enough even for a table with wide columns. */
  listLength: 100_000,
} as const;

/** Applies one change to the members. A change that does not apply is ignored. */
export function changed(members: readonly Member[], change: Change): readonly Member[] {
  const put = (id: string, parts: Partial<Member>): readonly Member[] =>
    members.map((one) => (one.id === id ? { ...one, ...parts } : one));
  switch (change.type) {
    case 'add':
      return members.some(({ id }) => id === change.member.id) ? members : [...members, change.member];
    case 'remove':
      return members.filter(({ id }) => id !== change.id);
    case 'weigh':
      return put(change.id, { weight: change.weight });
    case 'fail':
      return put(change.id, { up: false });
    case 'restore':
      return put(change.id, { up: true });
    case 'move':
      return put(change.id, { rack: change.rack, zone: change.zone });
  }
}

export function changesHealth(change: Change | undefined): boolean {
  return change?.type === 'fail' || change?.type === 'restore';
}

/** The members after the first `count` changes. */
export function membersAfter(
  { members, changes }: Pick<Plan, 'members' | 'changes'>,
  count: number,
): readonly Member[] {
  return changes.slice(0, count).reduce(changed, members);
}

/** All past and present members in the order in which they joined. A member's index here determines its colour. */
export function rosterOf({ members, changes }: Pick<Plan, 'members' | 'changes'>): readonly string[] {
  const ids = new Set(members.map(({ id }) => id));
  for (const change of changes) if (change.type === 'add') ids.add(change.member.id);
  return [...ids];
}

/**
 * Creates `count` members with unused names (n1, n2, …), assigned in turn to `racks` racks, or to none if that is 0.
 */
export function newMembers(taken: Iterable<string>, count: number, racks = 0): readonly Member[] {
  const known = new Set(taken);
  const members: Member[] = [];
  for (let i = 1; members.length < count; i += 1) {
    if (!known.has(`n${i}`)) members.push(member(`n${i}`, racks > 0 ? { rack: `r${((i - 1) % racks) + 1}` } : {}));
  }
  return members;
}
