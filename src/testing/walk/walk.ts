/**
 * A seeded walk over ordinary actions in the core subjects. It checks the places where one run or mode gives way to
 * another: Undo, a link, a reload and a tab must each bring back the screen that the user saw.
 */
import { startIntroduction } from '#app/learn/open/introduction.ts';
import { Rng } from '#base/rng.ts';
import { plugins } from '#protocols/index.ts';
import { stubFrames } from '#testing/app/frames.ts';
import { ACTIONS, CORE_SUBJECTS, type ActionName } from './actions.ts';
import { readView } from './view.ts';
import { openLab, Walker, type Counts } from './walker.ts';

type Step = readonly [action: ActionName, option: number];

export interface Walk {
  /** A scenario such as `raft/new-leader`, or `introduction`. */
  readonly start: string;
  readonly steps: readonly Step[];
}

/** The walk up to the step that failed. */
interface Failure extends Walk {
  readonly error: Error;
}

const STEPS_PER_WALK = 30;
const OPTIONS = 60;
/** Any other action has a weight of 1. */
const WEIGHTS: Partial<Record<ActionName, number>> = {
  next: 8,
  end: 5,
  experiment: 5,
  undo: 5,
  backNext: 4,
  crash: 4,
  link: 4,
  back: 3,
  play: 3,
  heal: 3,
  request: 3,
  lose: 3,
  isolate: 2,
  task: 2,
};

/** Half of Raft's walks that are not in a story begin with the introduction. */
export async function planWalk(seed: number): Promise<Walk> {
  const rng = new Rng(seed);
  const subject = CORE_SUBJECTS[seed % CORE_SUBJECTS.length]!;
  const { scenarios } = await plugins.find(({ name }) => name === subject)!.load();
  const wantsStory = rng.below(2) === 0;
  const { id } = rng.pick(scenarios.filter(({ isStory = false }) => isStory === wantsStory));
  const isIntroduction = subject === 'raft' && !wantsStory && rng.below(2) === 0;
  const names = (Object.keys(ACTIONS) as ActionName[]).flatMap((name) =>
    Array<ActionName>(WEIGHTS[name] ?? 1).fill(name),
  );
  const steps = Array.from({ length: STEPS_PER_WALK }, (): Step => [rng.pick(names), rng.below(OPTIONS)]);
  return { start: isIntroduction ? 'introduction' : `${subject}/${id}`, steps };
}

export async function takeWalk({ start, steps }: Walk, counts: Counts = new Map()): Promise<Failure | null> {
  stubFrames();
  const walker = new Walker(await openLab(start === 'introduction' ? '' : `#/${start}`), counts);
  if (start === 'introduction') await startIntroduction(walker.lab);
  let taken = 0;
  try {
    while (taken < steps.length) await takeStep(walker, steps[taken++]!);
    return null;
  } catch (error) {
    return { start, steps: steps.slice(0, taken), error: error as Error };
  } finally {
    walker.lab.dispose();
  }
}

async function takeStep(walker: Walker, [action, option]: Step): Promise<void> {
  const before = await readView(walker.lab);
  const { undoable } = walker.state;
  await ACTIONS[action](walker, before, option);
  const { story } = await readView(walker.lab);
  const { problem, waypoints } = walker.state;
  // A notice of the kind `choice` explains why an action was not possible.
  walker.check('Action', problem === null || problem.kind === 'choice' ? null : `${problem.title} ${problem.detail}`);
  if (action === 'rule' || action === 'size' || action === 'restart')
    walker.check('Story', story === before.story ? null : 'it is forgotten');
  const added = waypoints.past[undoable];
  if (added !== undefined && action !== 'reload') walker.clickedOn.set(added, before);
}

/** Removes every step without which the same check still fails. */
export async function shrinkWalk(failure: Failure): Promise<Failure> {
  let shortest = failure;
  for (let index = failure.steps.length - 2; index >= 0; index--) {
    const shorter = await takeWalk({ ...shortest, steps: shortest.steps.toSpliced(index, 1) });
    if (shorter !== null && shorter.error.cause === failure.error.cause) shortest = shorter;
  }
  return shortest;
}

/** Takes one walk per seed while there is time, and returns the number of failures. */
export async function soakWalks(from: number, hasTime: () => boolean, print: (line: string) => void): Promise<number> {
  const counts: Counts = new Map();
  let [seed, failures] = [from, 0];
  do {
    const failure = await takeWalk(await planWalk(seed), counts);
    if (failure !== null) {
      const { start, steps, error } = await shrinkWalk(failure);
      print(`${start} ${steps.map((step) => step.join(':')).join(' ')}\n  ${error.message}`);
      print(`  npm run soak -- walk --from ${seed} --minutes 0`);
      failures += 1;
    }
    seed += 1;
  } while (hasTime());
  const checks = [...counts].map(([name, count]) => `${name} ${count}`).join(', ');
  print(`walk: seeds ${from} to ${seed - 1}, ${failures} failed. Checks: ${checks}`);
  return failures;
}
