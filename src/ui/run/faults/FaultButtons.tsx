/** The same list as the context menu, as a row of buttons: what a menu offers is never hidden behind a gesture alone. */
import { explainRefusal } from '#model/strings/strings.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './faults.module.css';
import { perform } from './perform.ts';
import { faultLabel, keyLabel, targetLabel, type FaultTarget } from './target.ts';
import { useFaults } from './use-faults.ts';
import { faultStrings } from './strings/strings.ts';

/** Keep `target` the same object between renders where that is easy: the list is made anew for a new one. */
export function FaultButtons({ target }: { readonly target: FaultTarget }) {
  const lab = useLab();
  const strings = useStrings(faultStrings);
  const faults = useFaults(target);
  const { keys, language } = useLabState(({ preferences, language }) => ({ keys: preferences.keys, language }));
  if (faults.length === 0) return <p className={styles.gone}>{strings.gone}</p>;
  return (
    <div className={styles.buttons} role="group" aria-label={targetLabel(strings, target)}>
      {faults.map((fault) => (
        <button
          key={faultLabel(strings, fault)}
          type="button"
          className={styles.button}
          aria-disabled={fault.refused !== null}
          title={fault.refused === null ? undefined : explainRefusal(fault.refused, language)}
          onClick={() => perform(lab, fault)}
        >
          {faultLabel(strings, fault)}
          {keys && fault.key !== null && <kbd className={styles.key}>{keyLabel(strings, fault.key)}</kbd>}
        </button>
      ))}
    </div>
  );
}
