/** Lists the events that an operation caused between its call and its return. Each line links to its event. */
import { useMemo } from 'react';
import { eventsInside } from '#app/narration/verdicts/verdict-details.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { nowOf, type Operation } from '#ui/run/now.ts';
import { describeMoment, headline } from '#ui/run/panels/why/describe-moment.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import styles from './Verdict.module.css';

/** The maximum number of events listed. A longer list shows the first events and the very last one. */
const MOST = 40;

export function OperationEvents({ operation: { client, invoked, returned } }: { readonly operation: Operation }) {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const strings = useStrings(panelStrings);
  const { clients } = useStrings(drawerStrings);
  const { duration } = useStrings(measureStrings);
  const { branch, cursor } = useLabState((state) => ({ branch: state.branch, cursor: state.cursor }));
  const to = Math.min(returned?.seq ?? Infinity, Math.max(cursor, invoked.seq));
  const [lines, hidden] = useMemo(() => {
    const all = eventsInside(branch, client, invoked.seq, to);
    const seqs = all.length > MOST ? [...all.slice(0, MOST - 1), all.at(-1)!] : all;
    const items = seqs.map((seq) => {
      const now = nowOf(branch, seq);
      const event = describeMoment(now, language);
      return { seq, at: now.world.now, node: event.node ?? '', text: headline(event) };
    });
    return [items, all.length - seqs.length];
  }, [branch, client, invoked.seq, to, language]);
  return (
    <ol className={styles.inside} aria-label={clients.verdict.inside}>
      {lines.map(({ seq, at, node, text }) => (
        <li key={seq}>
          <button
            type="button"
            className={styles.event}
            aria-current={seq === cursor}
            title={strings.toEvent(seq)}
            onClick={() => lab.seek(seq)}
          >
            <span className={styles.when}>{duration(at)}</span>
            <span className={styles.where}>{node}</span>
            <span>{text}</span>
          </button>
        </li>
      ))}
      {hidden > 0 && <li className={styles.soft}>{strings.more(hidden)}</li>}
    </ol>
  );
}
