/** Converts between a plan with given positions and the texts of its form. */
import { checkListLength, checkListSize, readKeys, readServers } from '#placement/exercise.ts';
import { givenRingOf, keysOf } from '#placement/lab/keys.ts';
import { membersAfter, PLAN_LIMITS, type Plan } from '#placement/lab/plan.ts';
import { PlacementError, type Member } from '#placement/placement.ts';
import { readRingSize, writeEntries } from '#placement/read-positions.ts';
import { seatMembers } from '#placement/schemes/given-ring.ts';
import { applyChanges, placement, type ExerciseTexts } from './placement-store.ts';

export function writeExercise({ members, keys }: Pick<Plan, 'members' | 'keys'>): ExerciseTexts {
  const { size, positions } = givenRingOf(keys)!;
  return {
    size: String(size),
    servers: writeEntries(members.map(({ id, positions: own = [] }) => ({ name: id, positions: own }))),
    keys: writeEntries(keysOf(keys).names.map((name, key) => ({ name, positions: [positions[key]!] }))),
  };
}

/** Shows the exercise, or else its problem, which it also returns. Other servers start a new list of changes. */
export function enterExercise(texts: ExerciseTexts): PlacementError | null {
  let field: keyof ExerciseTexts = 'size';
  const error = attempt(() => {
    const size = readRingSize(texts.size);
    field = 'servers';
    const members = readFewServers(texts.servers, size);
    field = 'keys';
    checkListLength(texts.keys, PLAN_LIMITS);
    const typed = readKeys(texts.keys, size);
    const keys = { kind: 'pasted', keys: [...typed.keys()], ring: { size, positions: [...typed.values()] } } as const;
    checkListSize(keys.keys, PLAN_LIMITS);
    const { plan } = placement.getState();
    const hasSameServers = writeExercise({ members, keys }).servers === writeExercise(plan).servers;
    if (hasSameServers) placement.setState({ plan: { ...plan, keys }, problem: null });
    else placement.setState({ plan: { ...plan, keys, members, changes: [] }, at: 0, selected: null, problem: null });
  });
  const { members, keys } = placement.getState().plan;
  placement.setState({ draft: { members, keys, texts, problem: error && { field, error } } });
  return error;
}

/** Lets the typed servers join one after the other, unless one of them has a problem. */
export function addTypedServers(text: string): PlacementError | null {
  const { plan, at } = placement.getState();
  const { size } = givenRingOf(plan.keys)!;
  const members = membersAfter(plan, at);
  return attempt(() => {
    const joining = readFewServers(text, size);
    seatMembers([...members, ...joining], size);
    const taken = joining.find(({ id }) => members.some((other) => other.id === id));
    if (taken) throw new PlacementError('taken-name', { member: taken.id });
    checkListSize(
      joining.map(({ id }) => id),
      { ...PLAN_LIMITS, positions: PLAN_LIMITS.changes - at },
    );
    applyChanges(...joining.map((member) => ({ type: 'add', member }) as const));
  });
}

function readFewServers(text: string, size: number): readonly Member[] {
  checkListLength(text, PLAN_LIMITS);
  const members = readServers(text, size);
  checkListSize(
    members.flatMap(({ id, positions }) => positions!.map(() => id)),
    PLAN_LIMITS,
  );
  return members;
}

function attempt(work: () => void): PlacementError | null {
  try {
    work();
    return null;
  } catch (error) {
    if (error instanceof PlacementError) return error;
    throw error;
  }
}
