/** Placements for schemes whose programs do not simply skip a failed member. */
import type { Member, Placement } from './placement.ts';

type Build = (members: readonly Member[]) => Placement;

/** Builds the placement from the running members alone. Its indices still refer to all of `members`. */
export function rebuildWithoutFailed(members: readonly Member[], build: Build): Placement {
  const running = [...members.keys()].filter((index) => members[index]!.up);
  const failed = [...members.keys()].filter((index) => !members[index]!.up);
  const rebuilt = build(running.map((index) => members[index]!));
  const renumber = (owners: Int32Array): Int32Array => owners.map((owner) => running[owner] ?? -1);
  const { figure } = rebuilt;
  return {
    ...delegateTo(rebuilt),
    members,
    figure: figure.shape === 'scores' ? figure : { ...figure, owners: renumber(figure.owners) },
    assign: (keys, segments) => renumber(rebuilt.assign(keys, segments)),
    *walk(key) {
      for (const index of rebuilt.walk(key)) yield running[index]!;
      yield* failed;
    },
  };
}

/** Leaves every key where it was, so a failed member's keys have no owner. `placeCopies` adds their other replicas. */
export function leaveInPlace(members: readonly Member[], build: Build): Placement {
  const healthy = build(asRunning(members));
  return {
    ...delegateTo(healthy),
    members,
    assign: (keys, segments) => healthy.assign(keys, segments).map((owner) => (members[owner]!.up ? owner : -1)),
    lookup(key) {
      const [owner] = healthy.walk(key);
      const steps = healthy.lookup(key);
      return members[owner!]!.up ? steps : steps.with(-1, { ...steps.at(-1)!, step: 'not-replaced' });
    },
  };
}

export function asRunning(members: readonly Member[]): readonly Member[] {
  return members.map((one) => ({ ...one, up: true }));
}

/** A placement may be an instance of a class, so spreading it would lose its methods. */
function delegateTo(placement: Placement): Omit<Placement, 'members' | 'assign'> {
  const { scheme, settings, figure, bytes } = placement;
  return {
    scheme,
    settings,
    figure,
    bytes,
    walk: (key) => placement.walk(key),
    lookup: (key) => placement.lookup(key),
    position: (key) => placement.position(key),
    points: () => placement.points(),
    probes: (keys) => placement.probes(keys),
  };
}
