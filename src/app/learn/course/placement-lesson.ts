/** The lesson in the placement tool. It has no run; the share of keys that move answers its question. */
import type { Language } from '#model/language.ts';
import type { Plan } from '#placement/lab/plan.ts';
import { StatsCalculator, type Answer } from '#placement/lab/stats.ts';
import { member } from '#placement/placement.ts';
import type { AnsweredQuestion } from './prepare.ts';
import { courseStrings } from './strings/en.ts';

/** The percentage of keys that move. */
export type Moved = readonly [ring: number, modulo: number];

/** The tolerance for "about", in percentage points. */
const TOLERANCE = 5;
/**
 * One token per node and twenty keys can be read at a glance, but such a small sample varies a lot. The names and the
 * hash function are chosen so that the nodes are well spread, and the shares that move equal their expected values.
 */
const PANES: Plan['panes'] = [
  { scheme: 'ring', settings: { points: 1, hash: 'sha256' } },
  { scheme: 'mod', settings: { hash: 'sha256' } },
];
export const LESSON_KEYS: readonly string[] =
  'newt owl moth crab cod bee swan calf doe hog lamb gnu wren koi bat hen mole ape seal wolf'.split(' ');

/** Returns a plan in which a5 joins these nodes. */
function growing(...nodes: readonly string[]): Plan {
  return {
    members: nodes.map((id) => member(id)),
    changes: [{ type: 'add', member: member('a5') }],
    keys: { kind: 'pasted', keys: LESSON_KEYS },
    replicas: 1,
    apart: 'nothing',
    panes: PANES,
  };
}

export const LESSON_PLAN = growing('a1', 'a2', 'a3', 'a4');

/** `rightWith` is a plan in which the wrong option would be right. */
export const PLACEMENT_OPTIONS: readonly { readonly moved: Moved; readonly rightWith?: Plan }[] = [
  { moved: [20, 20] },
  { moved: [50, 50], rightWith: growing('a2') },
  { moved: [20, 80] },
  { moved: [80, 20] },
];

/** Returns null if the statistics do not describe a change. */
function movedIn(paneStats: Answer['paneStats']): Moved | null {
  const [ring, modulo] = paneStats.map((stats) => ('moves' in stats ? stats.moves?.share : undefined));
  return ring === undefined || modulo === undefined ? null : [ring * 100, modulo * 100];
}

/** Returns the figures shown in the placement tool, if it shows the lesson's two schemes after one node has joined. */
export function movedOnScreen(answer: Answer | null): { readonly nodes: number; readonly moved: Moved } | null {
  if (answer === null) return null;
  const { plan, at } = answer.question;
  const moved = plan.panes === PANES && at === 1 && plan.changes[0]!.type === 'add' ? movedIn(answer.paneStats) : null;
  return moved === null ? null : { nodes: plan.members.length, moved };
}

export function movedBy(plan: Plan): Moved {
  return movedIn(new StatsCalculator(() => 0).computeStats({ plan, at: 1, follow: null }))!;
}

export function optionsTrueOf(measured: Moved): readonly number[] {
  return PLACEMENT_OPTIONS.flatMap(({ moved }, option) =>
    moved.every((share, i) => Math.abs(share - measured[i]!) <= TOLERANCE) ? [option] : [],
  );
}

export function placementKey(language: Language): AnsweredQuestion {
  const { before, ask, option } = courseStrings[language].placement;
  const options = PLACEMENT_OPTIONS.map(({ moved }) => option(...moved));
  return { before: [before], ask, options, right: optionsTrueOf(movedBy(LESSON_PLAN))[0]! };
}
