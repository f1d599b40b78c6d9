/** What a walk does to steps, sizes, remarks and comparisons, and how it undoes that. */
import { READY_LAYOUTS, withoutSites, withReadyLayout, type ReadyLayout } from '#app/play/cluster/form.ts';
import { changeSteps } from '#app/play/compare/change-run.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { forPartner, partnersOf } from '#app/play/compare/partners.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { compareWith } from '#app/play/compare/start.ts';
import { handoutOf, isWriting, relatedRun, runOnScreen } from '#app/play/handout.ts';
import { addRun, moveRunUp, removeRun, setTitle, startWriting, writeHere } from '#app/play/remarks/author.ts';
import { goToRun } from '#app/play/remarks/reader.ts';
import { stepsOf } from '#app/play/repeat/step-list.ts';
import { foundersOf } from '#app/play/start/founders.ts';
import { siteNamesOf } from '#app/play/start/layout-names.ts';
import { plugins } from '#protocols/index.ts';
import { deleteStep, submitStep } from '#testing/app/edited-steps.ts';
import { submitCluster, typedForm } from '#testing/app/own-cluster.ts';
import { CORE_SUBJECTS } from './actions.ts';
import { reload } from './browsing.ts';
import { HANDOUT, RUNS, SCREEN } from './snapshot.ts';
import { pick, type Action, type Walker } from './walker.ts';

const TYPED_STEPS = ['crash leader', 'heal', 'crash n2', 'restart n2', 'isolate n3', 'write x = 7 on n1'];
const SIZES = [3, 4, 5, 2, 1];

const runsOf = ({ lab }: Walker) => handoutOf(lab).getState()?.runs ?? [];

/** Makes the user the author of the run on screen, as *Add a remark* does. Returns false if that is not offered. */
async function becomeAuthor(walker: Walker): Promise<boolean> {
  const { lab, controller } = walker;
  if (!controller.can.remark) return false;
  startWriting(lab);
  await walker.observe();
  if (relatedRun(lab) === null) addRun(lab);
  await walker.observe();
  return runOnScreen(lab) !== null;
}

export const EDITS = {
  async editStep({ lab, controller, state: { branch, time } }, _, option) {
    if (!controller.can.editSteps) return;
    const steps = stepsOf(branch);
    const index = Math.floor(option / 3) % steps.length;
    if (option % 3 === 0 || steps.length === 0)
      await submitStep(lab, null, {
        time: `${Math.ceil(time) + option} ms`,
        action: pick(TYPED_STEPS, (option / 3) | 0)!,
      });
    else if (option % 3 === 1) await deleteStep(lab, index);
    else await submitStep(lab, index, { time: `${steps[index]!.at + 5 * option} ms` });
  },
  /** Rebuilds the run from its steps as they are. */
  async rebuild(walker, before) {
    if (!walker.controller.can.editSteps) return;
    await changeSteps(walker.lab, stepsOf(walker.state.branch));
    await walker.expect('Steps', before, RUNS);
  },
  size: ({ lab }, _, option) => resizeRun(lab, option < 50 ? 3 + (option % 3) : 2),
  /** Tries up to three sizes and returns to the first. With an odd option, it reloads in between. */
  async sizes(walker, before, option) {
    const { plugin, scenario } = walker.state.branch;
    const others = Array.from({ length: 1 + (option % 3) }, (_, index) => pick(SIZES, Math.floor(option / 6) + index)!);
    for (const size of others) {
      await resizeRun(walker.lab, size);
      const resized = await walker.observe();
      if (option % 2 === 1) await reload(walker, resized);
    }
    await resizeRun(walker.lab, foundersOf(plugin, scenario).length);
    await walker.expect('Sizes', before, [...RUNS, ...HANDOUT]);
  },
  /** Enters a ready layout in "Your own cluster", or goes back to no sites. */
  async layout({ lab, controller }, _, option) {
    if (!controller.can.leaveRun) return;
    const form = typedForm(lab);
    const id = pick([...(Object.keys(READY_LAYOUTS) as ReadyLayout[]), null], option)!;
    await submitCluster(lab, id === null ? withoutSites(form) : withReadyLayout(form, id));
  },
  async site({ controller, state }, _, option) {
    const site = pick(siteNamesOf(state.branch.scenario), option);
    if (site === undefined) return;
    const node = `zone:${site}`;
    await controller.act([option < 40 ? { type: 'crash', node } : { type: 'restart', node }]);
  },
  async branch({ lab, state }, { isFreePlay }, option) {
    if (!isFreePlay) return;
    const { id } = pick(state.branches, option)!;
    if (option % 4 === 0) lab.renameBranch(id, `Branch ${option}`);
    else lab.openBranch(id);
  },
  async remark(walker, _, option) {
    if (await becomeAuthor(walker)) writeHere(walker.lab, option % 6 === 5 ? '' : walker.newText('Remark'));
  },
  async title(walker) {
    if (await becomeAuthor(walker)) setTitle(walker.lab, walker.newText('Title'));
  },
  async arrangeRuns(walker, _, option) {
    const { length } = runsOf(walker);
    if (length < 2 || !isWriting(walker.lab)) return;
    if (option % 2 === 0) moveRunUp(walker.lab, 1 + (option % (length - 1)));
    else removeRun(walker.lab, option % length);
  },
  /** Starts a comparison with another rule or protocol, or else locks, unlocks or ends it. */
  async compare(walker, { isFreePlay, subject }, option) {
    const { lab } = walker;
    const { branch } = walker.state;
    const comparison = comparisonOf(lab).getState();
    if (comparison !== null) {
      if (option % 3 === 2) return comparison.setLocked(option % 2 === 0);
      await comparison.keep(option % 3 === 0 ? 0 : 1);
      const after = await walker.look();
      // Keeping the run of another protocol opens that subject, and leaves the first run in its own workspace.
      if (after.subject === subject || after.undoable > 0) return;
      walker.model.forget(subject);
      return walker.model.begin(after);
    }
    if (!isFreePlay) return;
    const { plugin, scenario } = branch;
    const core = await Promise.all(
      plugins.filter(({ name }) => CORE_SUBJECTS.includes(name)).map(({ load }) => load()),
    );
    const partner = option % 2 === 0 ? undefined : pick(partnersOf(branch, core), option);
    const off = scenario.off.length > 0 ? [] : [pick(plugin.rules, option)!.id];
    await compareWith(lab, partner ? forPartner(branch, partner) : { plugin, scenario: { ...scenario, off } });
  },
} satisfies Record<string, Action>;

/** Returns false if there is nothing to undo or redo. */
async function travel(walker: Walker, direction: 'undo' | 'redo'): Promise<boolean> {
  const { past, future, latest } = walker.model.workspace;
  const [screens, depth] = direction === 'undo' ? [past, latest.undoable] : [future, latest.redoable];
  if (depth === 0) return false;
  const expected = screens.get(depth - 1);
  walker.lab[direction]();
  if (expected !== undefined) await walker.expect('Undo', expected, SCREEN);
  await walker.observe();
  return true;
}

export const UNDOING = {
  undo: (walker) => travel(walker, 'undo'),
  redo: (walker) => travel(walker, 'redo'),
  async undoRedo(walker, before, option) {
    let undone = 0;
    while (undone <= option % 5 && (await travel(walker, 'undo'))) undone += 1;
    for (; undone > 0; undone--) await travel(walker, 'redo');
    await walker.expect('Undo', before, [...SCREEN, 'undo']);
  },
  async goToRun(walker, before, option) {
    const { length } = runsOf(walker);
    if (length === 0) return;
    await goToRun(walker.lab, option % length);
    await walker.expect('Moving', before, HANDOUT);
  },
} satisfies Record<string, Action>;
