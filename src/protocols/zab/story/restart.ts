/** What a restarted ZAB server keeps, loses and forgets, and what it does next. */
import type { Recovery, Restart } from '#model/story/story.ts';
import type { Durable, Message, ServerState } from '#protocols/zab/node/state.ts';
import { lastLogged } from '#protocols/zab/node/history.ts';
import { NO_ZXID, zxidText } from '#protocols/zab/node/zxid.ts';
import type { ZabStoryStrings } from '#protocols/zab/strings/en-story.ts';
import { hasNote } from '#protocols/shared/kit/story/find-notes.ts';
import type { RestartStrings } from '#protocols/shared/kit/strings/en-restart.ts';

export function describeRestart(
  { moment, state, memory, oldDisk, disk }: Restart<ServerState, Message, Durable>,
  strings: RestartStrings,
  story: ZabStoryStrings,
): Recovery {
  const { forgets, next } = strings;
  const had = memory ?? oldDisk ?? state;
  const [lastBefore, last] = [lastLogged(had), lastLogged(state)];
  const accepted = disk?.acceptedEpoch ?? 0;
  const { zxid, through } = state.snapshot;
  return {
    kept: [
      accepted > 0 && (accepted === state.currentEpoch ? strings.currentEpoch : strings.epoch)(accepted),
      last !== NO_ZXID && strings.history(zxidText(last)),
    ],
    lost: [
      lastBefore > last &&
        (last === NO_ZXID ? strings.history(zxidText(lastBefore)) : strings.historyAfter(zxidText(last))),
      had.acceptedEpoch > accepted && strings.epoch(had.acceptedEpoch),
    ],
    forgotten: [memory?.leading != null && forgets.leading, memory?.following != null && forgets.leader],
    next: state.role === 'STOPPED' ? next.refuses : next.looks,
    remark: hasNote(moment, 'snapshot-uncommitted')
      ? story.snapshotsWholeLog(zxid)
      : through > zxid && story.loadsFuzzySnapshot(zxid),
  };
}
