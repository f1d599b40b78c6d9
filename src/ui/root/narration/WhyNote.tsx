/** The frame of an answer to Why?, for a round or a conclusion. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { dropsLastMessage } from '#app/run/last-messages.ts';
import { networkRepairsIn, startsOfActions } from '#app/run/user-actions.ts';
import { arrivalOf } from '#app/site/address/screen-place.ts';
import { withLabel } from '#base/prose.ts';
import type { Scripted } from '#model/trace.ts';
import { useNow } from '#ui/run/now.ts';
import { useReading } from '#ui/run/use-round.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { narrationStrings } from './strings/en.ts';
import styles from './WhyAnswer.module.css';

export function WhyNote({ children }: { readonly children: ReactNode }) {
  const { why, sharedRun } = useStrings(narrationStrings);
  const changes = useSharedChanges();
  return (
    <div className={styles.answer} role="note" tabIndex={0} aria-label={why}>
      {children}
      {changes !== '' && (
        <p data-line="shared">
          <b>{withLabel(sharedRun, '')}</b>
          {changes}
        </p>
      )}
    </div>
  );
}

const MOST_CHANGES = 3;

/** Says what the sender of a link did, until the receiver moves on. */
export function useSharedChanges(): string {
  const strings = useStrings(narrationStrings);
  const arrival = useStore(arrivalOf(useLab()));
  const reading = useReading();
  const { branch, moment, cursor } = useNow();
  const isOwn = useLabState(({ plugin }) => plugin.protocol.attached === undefined);
  if (arrival !== moment || reading === null || !isOwn) return '';
  const starts = new Set(startsOfActions(branch, branch.script));
  const repairs = new Set(networkRepairsIn(branch));
  const sharesRound = ([after, , choice]: Scripted): boolean =>
    repairs.has(choice) || dropsLastMessage(branch.moments[after]!.world, choice);
  const done = branch.script
    .filter(([after, , { type }]) => after < cursor && type !== 'client')
    .filter((line) => starts.has(line) || !sharesRound(line));
  if (done.length === 0) return '';
  const changes = done.slice(-MOST_CHANGES).map((line) => {
    const [after, at] = line;
    // One round tells all of a crashed server's lost messages, or all the network faults that Heal has ended.
    const round = sharesRound(line) ? reading.after(branch, after) : null;
    return strings.sharedChange(round?.text ?? reading.action(branch, after + 1), at);
  });
  return strings.sharedChanges(changes, done.length - changes.length);
}
