/** What a restarted site of three-phase commit keeps, loses and forgets, and what it does next. */
import { items } from '#base/sequence.ts';
import type { Recovery, Restart } from '#model/story/story.ts';
import type { Durable, Message, DecisionRecord, Entry, SiteState } from '#protocols/three-phase/node/state.ts';
import { receiversOf } from '#protocols/shared/kit/story/events.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  { moment, state, memory, oldDisk, disk }: Restart<SiteState, Message, Durable>,
  strings: RestartStrings,
): Recovery {
  const { next } = strings;
  const stored = disk?.entries ?? {};
  const entries = Object.values(stored);
  const had =
    memory === null ? Object.values(oldDisk?.entries ?? {}) : Object.values(memory.live).map(({ entry }) => entry);
  const missing = had.filter((entry) => stored[entry.tid]?.state !== entry.state);
  const working = missing.filter((entry) => entry.state === 'q').length;
  const decided = decisionsOn(disk);
  const known = new Set(decided.map(({ tid }) => tid));
  const waits = receiversOf({ moment }, 'DecisionReq').length > 0 ? next.asks : next.waits;
  const hasDecided = entries.some(({ tid }) => !(tid in state.live));
  return {
    kept: describeRecords(entries, entries.length > 0 ? [] : decided, strings),
    lost: [
      ...describeRecords(
        missing,
        decisionsOn(memory ?? oldDisk).filter(({ tid }) => !known.has(tid)),
        strings,
      ),
      had.some(({ tid, elected }) => elected > (stored[tid]?.elected ?? Infinity)) && strings.newestCoordinator,
    ],
    forgotten: [working > 0 && strings.undecided(working)],
    next: hasDecided ? next.decidesAlone : waits,
  };
}

function decisionsOn(disk: Pick<SiteState, 'endings'> | null): readonly DecisionRecord[] {
  return disk === null ? [] : items(disk.endings).filter((ending) => ending != null);
}

function describeRecords(
  entries: readonly Entry[],
  decided: readonly DecisionRecord[],
  strings: RestartStrings,
): Recovery['kept'] {
  const count = (letter: Entry['state'], say: (count: number) => string): string | false => {
    const { length } = entries.filter(({ state }) => state === letter);
    return length > 0 && say(length);
  };
  return [
    count('w', strings.yesVotes),
    count('p', strings.preCommits),
    count('pa', strings.preAborts),
    decided.length > 0 && strings.decisions(decided.map(({ outcome }) => outcome)),
  ];
}
