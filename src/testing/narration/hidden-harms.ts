/** Compares what went wrong in a run with the part of its conclusion that the page shows without *Why?*. */
import type { Concluded } from '#app/narration/rounds/conclusion/conclude.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import type { Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { lostWrites, observedLosses } from '#checks/lost-writes.ts';
import { serversIn } from '#model/servers.ts';
import { TWO_HOLDERS } from '#protocols/shared/locks/story/holders.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';

/** The headline and two facts. */
const VISIBLE_LINES = 3;
/** Longer than any election or retry. */
const LASTING_MS = 2_000;
const LOSS_PROPERTIES = ['AcknowledgedWritesSurvive', 'ReadValuesSurvive', 'NoLostUpdate', 'Durable', 'FilesSurvive'];

/** The kinds of harm that the run has, but its conclusion leaves out. */
export function hiddenHarms(branch: Branch, { conclusion, topics }: Concluded): readonly string[] {
  const { event, stuck } = conclusion;
  const { plugin, scenario, moments, checkStates, histories, writes } = branch;
  const { world } = moments[event]!;
  const { observed } = checkStates[event]!;
  const locks = observed as Partial<LockObserved> | null;
  const { state, results } = outcomeAt(branch, event, 'en');
  const visible = [conclusion, ...conclusion.facts].slice(0, VISIBLE_LINES);
  const shown = topics.slice(0, VISIBLE_LINES).flat();
  const shownAsLoss = visible.flatMap(({ rank }, line) => (rank === 'harm' || rank === 'loss' ? topics[line]! : []));
  const showsBlockage = visible.some(({ rank }) => rank === 'blocked');

  const losses = [
    ...lostWrites(writes[event]!, serversIn(world, scenario), world),
    ...observedLosses(plugin, observed, histories[event]!).map(({ op }) => op),
    ...results.flatMap(({ name, failure }) => (failure !== null && LOSS_PROPERTIES.includes(name) ? [name] : [])),
  ];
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
    'an excused loss': state !== 'violated' && losses.length > 0 && !losses.some((one) => shownAsLoss.includes(one)),
    'two lock holders': hadTwoHolders && !shown.includes(TWO_HOLDERS),
    'a lasting blockage': !showsBlockage && (hasLongWait || stuck.some((node) => !shown.includes(node))),
  };
  return Object.entries(isHidden).flatMap(([harm, hidden]) => (hidden ? [harm] : []));
}
