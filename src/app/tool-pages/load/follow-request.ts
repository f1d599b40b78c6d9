/** Opens a second of a measured run on the one request that matters in it: the slowest, or that of a wrong answer. */
import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Origin } from '#app/share/origin.ts';
import { BY_TIME } from '#app/screen/drawers.ts';
import type { Lead } from '#model/focus.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { CHECKPOINT_MS, type WrongAnswer } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { openSecond, openSeconds, type MeasuredRun } from './open-second.ts';

/** Earlier seconds are opened too, to show a request from its start, if all of them then have about this many events. */
const MOST_EVENTS = 30_000;

export interface Followed extends Lead {
  readonly origin: Origin;
  readonly wrong: WrongAnswer | null;
}

/** The request that the run with this origin was opened on. */
export const followed = createStore<Followed | null>(() => null);

/** Returns the run that was opened, or null if the user has asked for something else. */
type Opener = (from: Millis) => Promise<Branch | null>;

async function land(lab: Lab, open: Opener, time: Millis, find: (branch: Branch) => Lead | null) {
  let branch = await open(time);
  let lead = branch && find(branch);
  // A write that ended before the run began reveals its own start only once it is in the run.
  while (branch !== null && lead !== null && lead.since < branch.origin!.world.now) {
    const { world, checkpoint } = branch.origin!;
    const seconds = Math.ceil((world.now - lead.since) / CHECKPOINT_MS);
    const perSecond = checkpoint.seq / (world.now / CHECKPOINT_MS);
    if (branch.moments.length + seconds * perSecond > MOST_EVENTS) break;
    branch = await open(lead.since);
    lead = branch && find(branch);
  }
  if (branch === null || lead === null) return null;
  showLead(lab, lead);
  return { ...lead, origin: branch.origin! };
}

/** Shows the end of the request, where the timeline has all of its way behind the cursor. */
export function showLead(lab: Lab, { focus, event }: Lead): void {
  lab.pause();
  lab.seek(event);
  lab.timeline.setState({ focus });
  lab.screen.drawers.setState(BY_TIME);
}

/** `wrong` must have happened at `time`. A subject that cannot follow requests opens at that time. */
export async function followRequest(
  lab: Lab,
  plugin: ProtocolPlugin,
  run: MeasuredRun,
  time: Millis,
  wrong: WrongAnswer | null = null,
): Promise<void> {
  const source = plugin.views[FIXED_LANGUAGE].focus;
  if (source === undefined) return openSecond(lab, plugin, run, time, wrong?.seq);
  const find = ({ moments, checkStates, origin }: Branch): Lead | null => {
    if (wrong === null) return source.findSlowest(moments, time - (time % CHECKPOINT_MS));
    const event = wrong.seq - origin!.checkpoint.seq;
    return event < moments.length ? source.findWrong(wrong, event, moments, checkStates[event]!.observed) : null;
  };
  const lead = await land(lab, (from) => openSeconds(lab, plugin, run, from, time), time, find);
  followed.setState(lead && { ...lead, wrong }, true);
}
