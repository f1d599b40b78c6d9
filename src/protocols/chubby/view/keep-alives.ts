/** Draws KeepAlives and their replies as lines, as in figure 2 of the Chubby paper. */
import { joinSentences } from '#base/prose.ts';
import type { LockLine } from '#model/panels/lock-chart.ts';
import type { NodeId } from '#model/protocol.ts';
import type { CellObserved } from '#protocols/chubby/verify/observer.ts';
import type { ChubbyStrings } from '#protocols/chubby/strings/en.ts';

export function masterOf(own: CellObserved, epoch: number): LockLine['master'] {
  return epoch === own.epoch ? 'latest-master' : 'earlier-master';
}

/** A KeepAlive is drawn until it gets a reply, because its time in flight is less than one pixel wide. */
export function keepAliveLines(
  own: CellObserved,
  client: NodeId,
  { lines, time }: ChubbyStrings['view'],
): readonly LockLine[] {
  return (own.keepAlives[client] ?? []).flatMap(
    ({ master, epoch, sent, over, reply, received }): readonly LockLine[] => {
      const asked = lines.sent(client, master, epoch, time(sent));
      const up = { from: sent, master: masterOf(own, epoch) };
      if (reply === null)
        return [{ ...up, kind: 'unanswered', to: over, text: joinSentences([asked, lines.unanswered]) }];
      const given = lines.replied(master, client, reply.lease, time(reply.at));
      const down = { from: reply.at, master: masterOf(own, reply.epoch) };
      return [
        {
          ...up,
          kind: 'keep-alive',
          to: reply.at,
          text: joinSentences([asked, lines.answered(master, time(reply.at))]),
        },
        received === null
          ? { ...down, kind: 'undelivered', to: reply.at, text: joinSentences([given, lines.undelivered]) }
          : { ...down, kind: 'reply', to: received, text: joinSentences([given, lines.received(time(received))]) },
      ];
    },
  );
}
