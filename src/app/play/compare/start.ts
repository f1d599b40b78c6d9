/** Starts a comparison from the user's selection. */
import type { Branch } from '#app/run/branch.ts';
import { Lab } from '#app/lab.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { panelIdsIn } from '#app/screen/scenario-picture.ts';
import type { Shared } from '#app/share/shared.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Trace } from '#model/trace.ts';
import { carryOver } from '#app/play/repeat/carry-over.ts';
import { comparisonOf } from './comparison-status.ts';
import { Comparison } from './comparison.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { differences } from './differences.ts';
import { keepOutcome } from '#app/play/repeat/step-list.ts';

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
export function compareWith(lab: Lab, other: Setup | Branch): Promise<void> {
  const task = async (): Promise<void> => {
    const { branch, cursor, time, language } = lab.store.getState();
    const shared = 'moments' in other ? atStart(traceOf(other)) : await repeatOn(branch, other);
    lab.run.remember();
    const { comparison } = await openBeside(lab, other.plugin, shared);
    const isSame = other.plugin === branch.plugin;
    const { drawers } = lab.screen;
    // The other protocol does not have the scenario's panels.
    if (!isSame && panelIdsIn(drawers.getState().picture).length > 0) drawers.setState({ picture: null });
    const past = isSame ? await differences(comparison.branches, time, language).next() : null;
    const seq = past === null ? 0 : past.done === true ? cursor : Math.min(cursor, Math.max(...past.value.events) - 1);
    await comparison.show([seq, seq], branch.moments[seq]!.world.now);
  };
  return lab.screen.act(lab.run, task, undefined);
}

async function repeatOn(branch: Branch, setup: Setup): Promise<Shared> {
  const { trace, moments, repeated } = await carryOver(branch, setup);
  keepOutcome({ moments }, repeated);
  return { ...atStart(trace), moments };
}

function traceOf({ scenario, script, moments }: Branch): Trace {
  return { version: 1, scenario, script, length: moments.length - 1 };
}

function atStart(trace: Trace): Shared {
  return { trace, position: 0, checksum: null };
}
