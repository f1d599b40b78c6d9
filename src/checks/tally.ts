/** The cost of a run so far in messages and synced writes, computed from its moments. */
import type { Moment } from '#model/world.ts';

export interface Costs {
  readonly sent: number;
  readonly delivered: number;
  readonly lost: number;
  readonly forcedWrites: number;
  /** The number of distinct slots in `decides` facts. */
  readonly decided: number;
  /**
   * The most recently decided slots, in ascending order. Slots can be decided out of order, and are reported again by
   * nodes that learn of them late.
   */
  readonly slots: readonly number[];
}

/** At most this many slots are open at once, so any slot below the remembered ones has already been counted. */
const REMEMBERED = 32;

export const NO_COSTS: Costs = { sent: 0, delivered: 0, lost: 0, forcedWrites: 0, decided: 0, slots: [] };

export function addCosts(costs: Costs, moment: Moment): Costs {
  let { sent, delivered, lost, forcedWrites, decided, slots } = costs;
  for (const effect of moment.effects) {
    if (effect.type === 'send') {
      sent += 1;
    } else if (effect.type === 'persist') {
      forcedWrites += 1;
    } else if (effect.type === 'fact' && effect.fact.type === 'decides' && isNewSlot(slots, effect.fact.slot)) {
      decided += 1;
      slots = [...slots, effect.fact.slot].sort((a, b) => a - b).slice(-REMEMBERED);
    }
  }
  lost += moment.losses.length;
  if (moment.packet !== null && moment.losses.every(({ packet }) => packet !== moment.packet)) delivered += 1;
  return { sent, delivered, lost, forcedWrites, decided, slots };
}

/**
 * True if this slot has not been counted yet. Slot 0 is never counted: it means that a node finished another node's
 * decision.
 */
export function isNewSlot(slots: readonly number[], slot: number): boolean {
  if (slot <= 0 || slots.includes(slot)) return false;
  return slots.length < REMEMBERED || slot > slots[0]!;
}
