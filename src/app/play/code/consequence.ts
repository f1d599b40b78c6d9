/** Visits the stored run in which a rule's absence does harm, and remembers the way back. */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { Reading } from '#app/narration/rounds/reading.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import type { Bookmark } from '#app/play/stepping/modes.ts';
import { beatsIn } from '#app/play/stepping/round-at.ts';
import type { Branch } from '#app/run/branch.ts';
import { decodeLink } from '#app/share/codec.ts';
import { momentOf } from '#app/state.ts';
import type { Version } from '#app/work/workspace.ts';
import { fail } from '#base/assert.ts';
import { cachedPerObject } from '#base/maps.ts';
import type { PluginSource } from '#model/plugin.ts';
import type { RuleId } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import { asFinding, withOldCodeKept } from '#app/share/shared.ts';
import { isChangedBy } from './changes.ts';
import { stepOfEvent, stepOfRound, type ShownStep } from './steps.ts';

export interface Visit {
  readonly rule: RuleId;
  readonly from: Bookmark;
  /** The drawer shows `step` while the run is at `stop`, even if the round's headline is about another server. */
  readonly step: ShownStep;
  readonly stop: Moment;
  readonly violation: Moment;
}

export const visitOf = cachedPerObject((_lab: Lab) => createStore<Visit | null>(() => null));

/** A visit lasts as long as Undo would lead back, so it outlives the user's own changes to the stored run. */
export function isVisiting({ from }: Visit, { screen: { work } }: Lab): boolean {
  const isOwn = ({ viewpoints }: Version): boolean => viewpoints[0]!.entry === from.record.viewpoints[0]!.entry;
  return !isOwn(work.record) && work.record.past.some(isOwn);
}

export async function visitViolation(
  lab: Lab,
  plugins: readonly PluginSource[],
  rule: RuleId,
  fragment: string,
): Promise<void> {
  const opened = await lab.fetched('', decodeLink(plugins, `#${fragment}`));
  if (opened === null) return;
  if (opened.plugin === null) fail(`The run without ${rule} does not open: ${opened.loadError.kind}`);
  const controller = controllerOf(lab);
  const earlier = visitOf(lab).getState();
  const left = controller.interrupt();
  const from = earlier !== null && isVisiting(earlier, lab) ? earlier.from : left;
  const run = withOldCodeKept(asFinding(opened.plugin, { ...opened.shared, position: 0 }));
  await lab.openShared(opened.plugin, run, null, true);
  const { branch, language } = lab.store.getState();
  const violation = branch.moments.at(-1)!;
  const { step, to } = findStop(await readingOf(branch, language), branch, rule);
  await controller.showRound(to);
  visitOf(lab).setState({ rule, from, step, stop: momentOf(lab.store.getState()), violation }, true);
}

/** The first step that the rule would have changed. One that a round tells takes precedence over a routine one. */
function findStop(reading: Reading, branch: Branch, rule: RuleId): { readonly step: ShownStep; readonly to: number } {
  const { voice } = reading;
  const { moments } = branch;
  const isChanged = (step: ShownStep | null): step is ShownStep =>
    step !== null && step.moment.world.seq < moments.length && isChangedBy(rule, branch, step);
  const stepAt = ({ seq }: { readonly seq: number }): ShownStep | null => stepOfEvent(voice, moments, seq);
  let round = reading.after(branch, 0);
  for (; round !== null && round.from < moments.length; round = reading.after(branch, round.to)) {
    const step = [stepOfRound(voice, moments, round), ...beatsIn(round).map(stepAt)].find(isChanged);
    if (step !== undefined) return { step, to: round.to };
  }
  const { world } = moments.find((moment) => isChanged(stepAt(moment.world))) ?? moments.at(-1)!;
  return { step: stepAt(world)!, to: world.seq };
}
