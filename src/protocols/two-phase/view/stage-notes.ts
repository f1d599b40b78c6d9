/** The line beside a server that names an earlier step which the chart does not show. An ordinary commit or abort has none. */
import { compareNodes } from '#model/strings/en-phrases.ts';
import type { EmittedNote } from '#protocols/shared/kit/view/stage.ts';
import { operationOf } from '#protocols/shared/transactions/node/placement.ts';
import type { NoteParams } from '#protocols/two-phase/node/notes.ts';
import { lookup } from '#protocols/two-phase/node/recent.ts';
import type { twoPhaseStageStrings } from '#protocols/two-phase/strings/stage.ts';
import type { TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';

type Notes = readonly EmittedNote<NoteParams>[];
type Strings = typeof twoPhaseStageStrings.en.notes;

/** `notes` are the server's recent ones, of which the latest comes first. `tid` is the transaction on the stage. */
export function noteOf(notes: Notes, tid: string, { answers }: TwoPhaseObserved, strings: Strings): string | undefined {
  const own = notes.filter((one) => 'tid' in one.with && one.with.tid === tid);
  if (lookup(answers, operationOf({ tid })) === 'abort' && hasBegunAfterAbort(notes, tid)) return strings.forgotAbort;
  if (own.some(({ note }) => note === 'inquiry-answered-from-log')) return strings.repliedFromLog;
  if (hasIgnoredPromise(own)) return strings.ignoredPromise;
  const peers = own.flatMap((one) => (one.note === 'peer-aborts-itself' ? [one.with.to] : []));
  if (peers.length > 0) return strings.sentAbort([...new Set(peers)].toSorted(compareNodes));
  return presumptionNote(own, strings);
}

/** Whether the server aborted a request, restarted, and then began that request again. */
function hasBegunAfterAbort(notes: Notes, tid: string): boolean {
  const begun = notes.findIndex((one) => one.note === 'begins' && one.with.tid === tid);
  const restart = notes.findIndex(({ note }, index) => index > begun && note === 'restarted');
  if (begun < 0 || restart < 0) return false;
  return notes
    .slice(restart)
    .some(
      (one) =>
        (one.note === 'decides-abort-timeout' || one.note === 'decides-abort-voted-no') &&
        operationOf(one.with) === operationOf({ tid }),
    );
}

/** A participant's own vote has ballot 0, which every promise rules out. */
function hasIgnoredPromise(notes: Notes): boolean {
  const vote = notes.findIndex(({ note }) => note === 'acceptor-takes-vote');
  return vote >= 0 && notes.slice(vote).some(({ note }) => note === 'acceptor-promises' || note === 'takes-over');
}

/** Marks the endings that differ from those of presumed abort, which is the default. */
function presumptionNote(notes: Notes, strings: Strings): string | undefined {
  const end = notes.find((one) => one.note === 'forgets')?.with;
  if (end?.variant === 'commit' && end.decision === 'commit' && !end.ended) return strings.needsNoAcks;
  const hasAllAcks = notes.some((one) => one.note === 'ack-counted' && one.with.count === one.with.of);
  return end?.variant === 'nothing' && hasAllAcks ? strings.gotAllAcks : undefined;
}
