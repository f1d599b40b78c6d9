/** Starts a comparison from the user's selection. */
import type { Branch } from '#app/run/branch.ts';
import { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { panelIdsIn } from '#app/screen/scenario-picture.ts';
import type { Shared } from '#app/share/shared.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { isSamePlugin, type ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { carriedMoments, carryOver } from '#app/play/repeat/carry-over.ts';
import { comparisonOf } from './comparison-status.ts';
import { Comparison } from './comparison.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { differences } from './differences.ts';
import { adoptSteps, findLeftOut, realise } from '#app/play/repeat/realise.ts';
import { inSlices } from '#hosts/event-loop.ts';
import type { Changed } from './changed-setup.ts';

/** Opens a second run next to the lab's run, replacing any existing one. Call only from the screen's queue. */
export async function openBeside(
  lab: Lab,
  plugin: ProtocolPlugin,
  shared: Shared,
): Promise<{ readonly comparison: Comparison; readonly loadError: LoadError | null }> {
  const second = addSecondLab(lab);
  const loadError = await second.run.openShared(plugin, shared, null);
  return { comparison: pairLabs(lab, second), loadError };
}

/** The new lab has a stand-in for its run. */
export function addSecondLab(lab: Lab): Lab {
  const { plugin, branch } = lab.store.getState();
  controllerOf(lab).interrupt();
  comparisonOf(lab).getState()?.end();
  return new Lab(lab.run.workers.openHost, plugin, branch.scenario, {}, lab.screen);
}

export function pairLabs(lab: Lab, second: Lab): Comparison {
  const status = comparisonOf(lab);
  const comparison = new Comparison([lab, second], () => status.setState(null, true));
  status.setState(comparison, true);
  return comparison;
}

/**
 * Compares the run on screen with one of its branches, or with the same choices in another setup. If the first
 * difference is in the past, both runs rewind to just before it. Runs of different protocols start from the beginning.
 */
export function compareWith(lab: Lab, other: Setup | Changed | Branch): Promise<void> {
  const task = async (): Promise<void> => {
    const { branch, cursor, time, language } = lab.store.getState();
    const shared =
      'moments' in other ? { ...atStart(traceOf(other)), steps: other.steps } : await repeatOn(branch, other);
    lab.run.remember();
    const { comparison } = await openBeside(lab, other.plugin, shared);
    const isSame = isSamePlugin(other.plugin, branch.plugin);
    const { drawers } = lab.screen;
    // The other protocol does not have the scenario's panels.
    if (!isSame && panelIdsIn(drawers.getState().picture).length > 0) drawers.setState({ picture: null });
    const past = isSame ? await differences(comparison.branches, time, language).next() : null;
    const seq = past === null ? 0 : past.done === true ? cursor : Math.min(cursor, Math.max(...past.value.events) - 1);
    await comparison.show([seq, seq], branch.moments[seq]!.world.now);
  };
  return lab.screen.act(lab.run, task, undefined);
}

/** Another cluster of the same start gets the steps as they were made. Any other setup gets what happened. */
async function repeatOn(branch: Branch, setup: Setup | Changed): Promise<Shared> {
  if ('wanted' in setup) {
    const { trace, moments, steps } = await realise(branch, setup, setup.wanted);
    return { ...atStart(trace), moments, steps };
  }
  const { trace, moments, repeated } = await carryOver(branch, setup);
  const run = { ...setup, script: [...trace.script], moments: [...moments] };
  return { ...atStart(trace), moments, steps: adoptSteps(run, repeated, branch) };
}

/** The actions that run B would leave out, or null if the search is aborted. */
export async function findSkipped(
  branch: Branch,
  setup: Setup | Changed,
  signal: AbortSignal,
): Promise<readonly string[] | null> {
  if ('wanted' in setup) return findLeftOut(setup, setup.wanted, signal);
  return branch.script.length === 0 ? [] : ((await inSlices(carriedMoments(branch, setup), signal))?.leftOut ?? null);
}

function traceOf({ scenario, script, moments }: Branch): Trace {
  return { version: 1, scenario, script, length: moments.length - 1 };
}

function atStart(trace: Trace): Shared {
  return { trace, position: 0, checksum: null };
}
