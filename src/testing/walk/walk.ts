/**
 * A seeded walk over ordinary actions in the core subjects, in a fake browser. `model.ts` remembers what the user has seen,
 * and each check is named after the invariant that it tests. They are listed in `src/testing/README.md`.
 */
import { Rng } from '#base/rng.ts';
import { plugins } from '#protocols/index.ts';
import { FakeBrowser } from '#testing/app/fake-tab.ts';
import { CLICKS, CORE_SUBJECTS, MOVES, OPTIONS } from './actions.ts';
import { BROWSING } from './browsing.ts';
import { EDITS, UNDOING } from './edits.ts';
import { checkRecordings } from './recordings.ts';
import { compareSnapshots, HANDOUT, RUNS, type Snapshot } from './snapshot.ts';
import { Walker, type Action, type Counts } from './walker.ts';

const ACTIONS = { ...MOVES, ...CLICKS, ...EDITS, ...UNDOING, ...BROWSING } satisfies Record<string, Action>;

type ActionName = keyof typeof ACTIONS;

type Step = readonly [action: ActionName, option: number];

interface Walk {
  /** A scenario such as `raft/new-leader`, or `introduction`. */
  readonly start: string;
  readonly steps: readonly Step[];
}

/** The walk up to the step that failed. */
interface Failure extends Walk {
  readonly error: Error;
}

const STEPS_PER_WALK = 40;
/** The time between two actions. The address may need longer to follow. */
const PAUSE_MS = 150;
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
  reload: 5,
  remark: 5,
  editStep: 4,
  undoRedo: 2,
  size: 2,
  sizes: 2,
  layout: 2,
  site: 2,
  historyBack: 2,
  otherTab: 2,
};

/** A comparison's screen offers no other actions. */
const IN_COMPARISON: ReadonlySet<string> = new Set([
  ...['next', 'end', 'back', 'play', 'seek', 'crash', 'isolate', 'request', 'heal', 'restart', 'rule', 'compare'],
  ...Object.keys({ ...UNDOING, ...BROWSING }),
]);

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

/** Reads a walk as the soak prints it. */
export function parseWalk(text: string): Walk {
  const [start = '', ...words] = text.split(' ');
  const steps = words
    .map((word) => word.split(':'))
    .map(([action, option = 0]) => [action as ActionName, Number(option)] as const);
  return { start, steps };
}

export async function takeWalk({ start, steps }: Walk, counts: Counts = new Map()): Promise<Failure | null> {
  const browser = new FakeBrowser();
  let taken = 0;
  try {
    const walker = new Walker(await browser.openTab(start === 'introduction' ? '' : `#/${start}`), counts);
    walker.model.begin(await walker.look());
    while (taken < steps.length) await takeStep(walker, steps[taken++]!);
    await checkRecordings(walker);
    return null;
  } catch (error) {
    return { start, steps: steps.slice(0, taken), error: error as Error };
  } finally {
    await browser.close();
  }
}

async function takeStep(walker: Walker, [action, option]: Step): Promise<void> {
  if (walker.lab.paired !== null && !IN_COMPARISON.has(action)) return;
  const { workspace } = walker.model;
  const before = workspace.latest;
  const isGuided = walker.controller.guide !== null;
  await walker.tab.movePointer();
  await ACTIONS[action](walker, before, option);
  walker.lab.screen.work.endTyping();
  await walker.tab.wait(PAUSE_MS);
  const after = await walker.observe();
  const { problem } = walker.state;
  // A notice of the kind `choice` explains why an action was not possible, and one of the kind `storage` tells of a second draft.
  const isExpected = problem === null || problem.kind === 'choice' || problem.kind === 'storage';
  walker.check('Action', isExpected ? null : `${problem.title} ${problem.detail}`);
  if (action === 'rule' || action === 'size' || action === 'restart')
    walker.check('Story', after.story === before.story ? null : 'it is forgotten');
  if (action in MOVES && !isGuided) walker.check('Moving', describeEdit(before, after));
  if ((action in CLICKS || action in EDITS) && walker.model.workspace === workspace) {
    const change = compareSnapshots(before, after, ['script', 'steps', 'remarks']);
    walker.check(
      'Undo',
      change !== null && after.undoable <= before.undoable ? `it is not offered when ${change}` : null,
    );
  }
}

/** A reader's Next round also leads to the handout's next run. */
function describeEdit(before: Snapshot, after: Snapshot): string | null {
  const isSameRun = compareSnapshots(before, after, ['place']) === null || before.parts.handout.length < 2;
  return compareSnapshots(before, after, [...HANDOUT, 'undo', ...(isSameRun ? RUNS : [])]);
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
