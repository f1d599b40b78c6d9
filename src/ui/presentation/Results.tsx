/** What the judges say of the moment on screen. */
import { CircleX, ShieldCheck } from 'lucide-react';
import { lawStatuses } from '#ui/panels/properties/property-status.ts';
import { useNow } from '#ui/panels/now.ts';
import { Verdict } from '#ui/strip/Verdict.tsx';
import { stripWords } from '#ui/strip/strings/strings.ts';
import { useCatalogue, useWords } from '#ui/use-lab.ts';
import styles from './presentation.module.css';

export function Results() {
  const words = useWords(stripWords);
  const { laws } = useCatalogue();
  const now = useNow();
  const { broken } = now.judged;
  const [first] = broken;
  return (
    <p className={styles.verdict}>
      {first === undefined ? (
        <strong>
          <ShieldCheck aria-hidden /> {words.holding(lawStatuses(now).filter(({ state }) => state === 'holds').length)}
        </strong>
      ) : (
        <>
          <strong data-broken>
            <CircleX aria-hidden /> {words.broken(broken.length)}:{' '}
            {broken.map(({ law }) => laws[law]?.title ?? law).join(' · ')}
          </strong>
          <span>{laws[first.law]?.violation(first.terms)}</span>
        </>
      )}
      <Verdict now={now} />
    </p>
  );
}
