/** Says what a restarted server keeps, what it has lost or forgotten, and what it does next. */
import { diskAtRestart } from '#kernel/disks.ts';
import { serversIn } from '#model/servers.ts';
import type { Recovery } from '#model/story/story.ts';
import type { Moment, World } from '#model/world.ts';
import type { ToldRecovery } from './strings/en-faults.ts';
import type { Voice } from './voice.ts';

const phrasesIn = (list: Recovery['kept']): readonly string[] => list.filter((phrase) => phrase !== false);

/** Null unless a server is running again and its subject describes restarts. `memory` is its state at the crash. */
export function recoveryIn(
  { roundTable, scenario }: Voice,
  moment: Moment,
  was: World,
  memory: unknown,
): ToldRecovery | null {
  const choice = moment.choice!;
  if (choice.type !== 'restart' || moment.node === null || !serversIn(was, scenario).includes(choice.node)) return null;
  const { state, timers } = moment.world.nodes[choice.node]!;
  if (state === null || roundTable?.recovery === undefined) return null;
  const recovery = roundTable.recovery({
    moment,
    state,
    timers: Object.keys(timers),
    memory,
    oldDisk: was.nodes[choice.node]!.durable,
    disk: diskAtRestart(was, choice),
  });
  const lost = phrasesIn(recovery.lost);
  return {
    disk: choice.disk ?? 'own',
    // A backup may hold the same kind of record about an earlier transaction.
    kept: phrasesIn(recovery.kept).filter((phrase) => !lost.includes(phrase)),
    lost,
    forgotten: lost.length > 0 ? null : (phrasesIn(recovery.forgotten)[0] ?? null),
    next: recovery.next,
    remark: recovery.remark || null,
  };
}
