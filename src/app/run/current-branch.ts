/** An old recording needs its own code only for its recorded events, so it goes on with the current code if it can. */
import type { StoreApi } from 'zustand/vanilla';
import { namesCorrection, namesMessage, withCurrentCode } from '#app/share/current-code.ts';
import { isSameEvent } from '#app/share/same-events.ts';
import { signature } from '#app/share/signature.ts';
import { stepsUntil } from '#app/share/steps.ts';
import { canonical } from '#base/fingerprint.ts';
import { slices } from '#hosts/event-loop.ts';
import { traceUntil } from '#model/trace.ts';
import type { Moment } from '#model/world.ts';
import { recordedEvents, type Branch } from './branch.ts';
import { replayWithProgress } from './replay-with-progress.ts';
import type { RunState } from './run-state.ts';

/** The events that the current code does not reproduce. No action after one of them tries it again. */
const changedEvents = new WeakSet<Moment>();

/** Returns the branch up to event `seq` with the current code, or the branch itself if that code has other events. */
export async function replayWithCurrentCode(store: StoreApi<RunState>, old: Branch, seq: number): Promise<Branch> {
  const { id, runId, name, parent, plugin, script, wholePlan } = old;
  const recorded = old.moments.slice(0, seq + 1);
  const { world } = recorded[seq]!;
  const namesLaterMessage = namesMessage({ ...old.scenario, plan: old.scenario.plan.slice(world.planned) });
  // A checkpoint holds the old code's state.
  if (old.origin !== undefined || namesLaterMessage || namesCorrection(plugin, old.scenario)) return old;
  if (recorded.some((moment) => changedEvents.has(moment))) return old;
  const trace = traceUntil(withCurrentCode(plugin, old.scenario), script, seq);
  const { branch } = await replayWithProgress(store, plugin, { trace, position: seq, checksum: null });
  const changed = await findChangedEvent(recorded, branch.moments);
  if (changed !== undefined) {
    changedEvents.add(changed);
    return old;
  }
  // What has been derived from the first moment, such as the rounds, is still valid.
  branch.moments[0] = recorded[0]!;
  for (let at = 1; at <= seq; at++) recordedEvents.set(branch.moments[at]!, recorded[at]!);
  const kept = stepsUntil(old.steps, seq);
  const steps = kept?.start ? { ...kept, start: withCurrentCode(plugin, kept.start) } : kept;
  return { ...branch, id, runId, name, parent, steps, ...(wholePlan && { wholePlan }) };
}

async function findChangedEvent(recorded: readonly Moment[], repeated: readonly Moment[]): Promise<Moment | undefined> {
  if (canonical(recorded[0]!.world) !== canonical(repeated[0]!.world)) return recorded[0];
  const pause = slices();
  for (const [seq, moment] of recorded.entries()) {
    if (seq >= repeated.length || !isSameEvent(moment, repeated[seq]!)) return moment;
    await pause();
  }
  const last = recorded.at(-1)!;
  return signature(last.world) === signature(repeated.at(-1)!.world) ? undefined : last;
}
