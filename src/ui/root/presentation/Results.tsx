/** What the checkers say of the moment on screen. */
import { CircleX, ShieldCheck } from 'lucide-react';
import { propertyStatuses } from '#ui/run/panels/properties/property-status.ts';
import { useNow } from '#ui/run/now.ts';
import { Verdict } from '#ui/run/strip/Verdict.tsx';
import { stripStrings } from '#ui/run/strip/strings/strings.ts';
import { useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import styles from './presentation.module.css';

export function Results() {
  const strings = useStrings(stripStrings);
  const { properties } = useProtocolStrings();
  const now = useNow();
  const { violated } = now.checkState;
  const [first] = violated;
  return (
    <p className={styles.verdict}>
      {first === undefined ? (
        <strong>
          <ShieldCheck aria-hidden />{' '}
          {strings.holding(propertyStatuses(now).filter(({ state }) => state === 'holds').length)}
        </strong>
      ) : (
        <>
          <strong data-broken>
            <CircleX aria-hidden /> {strings.broken(violated.length)}:{' '}
            {violated.map(({ property }) => properties[property]?.title ?? property).join(' · ')}
          </strong>
          <span>{properties[first.property]?.violation(first.params)}</span>
        </>
      )}
      <Verdict now={now} />
    </p>
  );
}
