/** The choices for an action on a card, and when a write replaces the requests of a story. */
import type { Lab } from '#app/lab.ts';
import type { ServerAction } from '#app/play/faults/server-actions.ts';
import { controllerOf } from '#app/play/stepping/controller.ts';
import { isIntroduction } from '#app/play/stepping/mode.ts';
import { momentOf } from '#app/state.ts';
import type { Choice, ChoiceOf } from '#model/choice.ts';
import { addressRequest, type Cluster } from '#app/run/address-request.ts';
import { isWrite, parseIfValid } from '#app/plugins/command-kinds.ts';
import { cancelStoryRequests } from './script.ts';

/** A card's proposal or vote is meant to meet the script's request, so only its writes replace that. */
export function routeAction(lab: Lab, { kind, choices }: ServerAction): readonly Choice[] {
  const { exercise, guide } = controllerOf(lab);
  if ((kind !== 'write' && kind !== 'transact') || exercise !== null || guide?.wantedRequests.length) return choices;
  const cluster = clusterOf(lab);
  const request = choices.at(-1) as ChoiceOf<'request'>;
  const cancellation = writes(cluster, request.command) ? cancellationIn(lab) : [];
  return [...choices.slice(0, -1), ...cancellation, addressRequest(cluster, request)];
}

export function clusterOf({ store }: Lab): Cluster {
  const { plugin, scenario } = store.getState().branch;
  return { plugin, scenario, world: momentOf(store.getState()).world };
}

export const writes = ({ plugin }: Cluster, command: string): boolean =>
  isWrite(plugin, parseIfValid(plugin.commands, command));

/** Any write outside a task leaves an ordinary guide, and Back to the story then restores its script. */
export function cancellationIn(lab: Lab): readonly Choice[] {
  const { mode, guide, isFreePlay } = controllerOf(lab);
  const needsScript = isIntroduction(mode) || mode.kind === 'lesson' || guide?.store.getState().phase === 'task';
  return needsScript && !isFreePlay
    ? []
    : cancelStoryRequests(lab.run.store.getState(), lab.screen.firstRun.store.getState());
}
