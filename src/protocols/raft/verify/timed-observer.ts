/** Adds what the deadlines and the list of lost writes need to Raft's observer. */
import { observeForced } from './forced-cluster.ts';
import { observeHealth } from '#protocols/shared/kit/verify/health.ts';
import { changesLeadership, observeLiveness, observeProgress, TIMING } from './liveness.ts';
import { initial, observeClaims, type RaftObserver } from './observer.ts';
import { observeTransfer } from './transfer.ts';

export const raftObserver: RaftObserver = {
  initial,
  observe(observed, moment, was) {
    const forced = observeForced(observed, moment, was);
    const claims = observeClaims(forced === observed.forced ? observed : { ...observed, forced }, moment, was, true);
    const health = observeHealth(observed.health, moment, was, TIMING);
    const isSame = health === observed.health && !changesLeadership(moment, was);
    const next = isSame ? observeProgress(claims, moment, was) : observeLiveness(claims, health, moment, was);
    if (isSame && observed.handover === null) return next;
    const isDisturbed = health.disturbances !== observed.health.disturbances;
    const handover = isDisturbed ? null : observeTransfer(observed.handover, observed.stable, health, moment, was);
    return handover === next.handover ? next : { ...next, handover };
  },
};
