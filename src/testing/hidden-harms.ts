/** Compares what went wrong in a run with the part of its English conclusion that the page shows without *Why?*. */
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { lostWrites } from '#checks/lost-writes.ts';
import type { Conclusion } from '#model/conclusion.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';

/** The headline and two facts. */
const VISIBLE_LINES = 3;
/** Longer than any election or retry. */
const LASTING_MS = 2_000;
const LOSS_PROPERTIES = ['AcknowledgedWritesSurvive', 'ReadValuesSurvive', 'NoLostUpdate', 'Durable', 'FilesSurvive'];

const LOSS = /\blost\b|cannot be restored|different bytes|acknowledge.* but /;
const TWO_HOLDERS = /at the same time|while c\d still held|still thinks it holds \S+, but the lock belongs to/;
/** A server that is stuck while the others work counts as part of the state. In the ring, it cannot hand over a copy. */
const STUCK_SERVER = /cut off|keeps? trying|acts as a leader|LOOKING|but not on/;

/** The kinds of harm that the run has, but its conclusion leaves out. */
export function hiddenHarms(branch: Branch, conclusion: Conclusion): readonly string[] {
  const { event, stuck } = conclusion;
  const { plugin, scenario, moments, checkStates, histories, writes } = branch;
  const { world } = moments[event]!;
  const { observed } = checkStates[event]!;
  const locks = observed as Partial<LockObserved> | null;
  const { state, results } = outcomeAt(branch, event, 'en');
  const visible = [conclusion, ...conclusion.facts].slice(0, VISIBLE_LINES);
  const shows = (pattern: RegExp): boolean => visible.some(({ text }) => pattern.test(text));
  // A violation and its evidence take two of the visible lines, so a stuck server may come further down.
  const tellsStuckServer =
    shows(STUCK_SERVER) || (state === 'violated' && conclusion.facts.some(({ text }) => STUCK_SERVER.test(text)));
  const showsBlockage = visible.some(({ rank }) => rank === 'blocked');

  const hasLoss =
    lostWrites(writes[event]!, scenario.servers, world).length > 0 ||
    (plugin.lostWrites?.(observed).length ?? 0) > 0 ||
    results.some(({ name, failure }) => failure !== null && LOSS_PROPERTIES.includes(name));
  const hadTwoHolders =
    (locks?.counts?.overlaps ?? 0) > 0 || results.some(({ name, failure }) => failure !== null && name === 'OneHolder');
  const hasLongWait = items(histories[event]!.operations).some(({ client, invoked, returned }) => {
    // A client that is working under its lock is not waiting.
    if (locks?.ledger && locks.beliefs?.some((one) => one.client === client && one.to === null)) return false;
    const then = moments[invoked.seq]!.world;
    const { status, boots } = world.nodes[client]!;
    const isWaiting = returned === null && status === 'up' && boots === then.nodes[client]!.boots;
    return isWaiting && world.now - then.now >= LASTING_MS;
  });

  const isHidden = {
    'a violation': state === 'violated' && conclusion.rank !== 'harm',
    'an excused loss': state !== 'violated' && hasLoss && !shows(LOSS),
    'two lock holders': hadTwoHolders && !shows(TWO_HOLDERS),
    'a lasting blockage': !showsBlockage && (hasLongWait || (stuck.length > 0 && !tellsStuckServer)),
  };
  return Object.entries(isHidden).flatMap(([harm, hidden]) => (hidden ? [harm] : []));
}
