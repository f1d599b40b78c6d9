/** The title, remarks and further runs that `run` and `replay` keep from their input. */
import { replayToBranch } from '#app/narration/rounds/tell-run.ts';
import { followPin, pinAt } from '#app/play/remarks/pins.ts';
import { findPlace, whereOf } from '#app/play/remarks/places.ts';
import {
  findExcess,
  noteAsRemark,
  openHandout,
  simulatedRunsOf,
  type SavedHandout,
  type SavedRun,
} from '#app/share/handout.ts';
import { parseWhere, plainTitle, type SavedRemark } from '#app/share/remark-lines.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import type { Trace } from '#model/trace.ts';
import { BadInput, type Context } from './command.ts';
import { sourcesOfRuns, type Whole } from './input.ts';
import { cli, LANGUAGE } from './strings/strings.ts';

const strings = cli.handout;

export interface InputHandout extends SavedHandout {
  /** The index of the run that the link or file opens by itself. */
  readonly own: number;
}

export const ownRunOf = ({ runs, own }: InputHandout): SavedRun => runs[own] as SavedRun;

/**
 * Opens all runs of the input. Returns null if it has no handout. One that cannot be opened gives null and a warning,
 * or throws BadInput if the command would save a copy without it.
 */
export async function openInputHandout(
  context: Context,
  input: Whole | undefined,
  flags: { readonly save?: string | undefined; readonly html?: string | undefined },
): Promise<InputHandout | null> {
  const listed = input?.handout;
  if (listed === undefined) return null;
  const refuse = (why: string): null => {
    if ((flags.save ?? flags.html) !== undefined) throw new BadInput(strings.notOpened(why));
    context.warn(strings.onlyOwnRun(why));
    return null;
  };
  if ('problem' in listed) return refuse(listed.problem[LANGUAGE]);
  if (listed.own === null) return refuse(strings.otherRun);
  const opened = await openHandout(sourcesOfRuns(context), listed, input);
  return 'problem' in opened ? refuse(opened.problem[LANGUAGE]) : { ...opened, own: listed.own };
}

/**
 * Adds a title and remarks to the handout, or makes one of `run`. Returns null if there is neither a handout nor
 * anything to add. Throws BadInput.
 */
export function extendHandout(
  handout: InputHandout | null,
  { plugin, shared, second }: Pick<SavedRun, 'plugin' | 'shared' | 'second'>,
  title: string | undefined,
  added: readonly SavedRemark[] = [],
): InputHandout | null {
  if (handout === null && title === undefined && added.length === 0) return null;
  if (plugin.protocol.attached !== undefined) throw new BadInput(strings.takesNone);
  const note = shared.about === undefined ? [] : [noteAsRemark(shared.about, 0)];
  const { runs, own, ...old }: InputHandout = handout ?? {
    title: '',
    runs: [{ plugin, shared, remarks: note }],
    own: 0,
  };
  const extended = {
    title: title === undefined ? old.title : plainTitle(title).trim(),
    runs: runs.with(own, {
      plugin,
      shared,
      second: runs[own]!.second ?? second,
      remarks: [...runs[own]!.remarks, ...added],
    }),
    own,
  };
  const excess = findExcess(extended.title, extended.runs);
  if (excess !== null) throw new BadInput(excess.problem[LANGUAGE]);
  return extended;
}

/**
 * Moves the remarks of the input's own run to the run that the options have made of it, as the page does after an edit.
 * `isIntact` is false for a recording that has been edited, whose original events are unknown.
 */
export async function moveRemarks(
  context: Context,
  handout: InputHandout,
  trace: Trace,
  isIntact: boolean,
): Promise<InputHandout> {
  const run = ownRunOf(handout);
  const { plugin, shared } = run;
  const isSame =
    findDifference(plugin.protocol, shared.trace.scenario, trace.scenario) === null &&
    shared.trace.script.length === trace.script.length;
  if (isIntact && isSame) return handout;
  const branches = isIntact ? [shared.trace, trace].map((one) => replayToBranch(plugin, one)) : null;
  const move = async (remark: SavedRemark): Promise<SavedRemark> => {
    if (branches === null) return { ...remark, needsCheck: true };
    const [before, after] = branches;
    const old = await findPlace(before!, remark.where);
    if (old === null) return remark;
    const { place, isMoved } = await followPin(after!, await pinAt(before!, old));
    if (!isMoved) return remark;
    // A time or `end` means the same in every run, but the number of an event does not.
    const isNumbered = ['event', 'conclusion'].includes(parseWhere(remark.where)!.kind);
    return { ...remark, where: isNumbered ? whereOf(place) : remark.where, needsCheck: true };
  };
  const remarks: SavedRemark[] = [];
  for (const remark of run.remarks) remarks.push(await move(remark));
  const unchecked = remarks.filter(({ needsCheck }) => needsCheck).length;
  if (unchecked > 0) context.warn(strings.toCheck(unchecked));
  return { ...handout, runs: handout.runs.with(handout.own, { ...run, remarks }) };
}

/** The runs that `replay` checks. It says so if the handout has key placements too. */
export function runsToReplay(context: Context, handout: SavedHandout): readonly SavedRun[] {
  const { length } = handout.runs.filter(({ placement }) => placement);
  if (length > 0) context.warn(strings.placements(length));
  return simulatedRunsOf(handout);
}

/** Names each remark that a reader will not meet while stepping through the run. */
export async function warnOfUnplacedRemarks(context: Context, { plugin, shared, remarks }: SavedRun): Promise<void> {
  if (remarks.length === 0) return;
  const branch = replayToBranch(plugin, shared.trace);
  for (const { where, text } of remarks)
    if ((await findPlace(branch, where)) === null) context.warn(strings.unplaced(where, text));
}
