/** The verdict on the client history, with a link to the first wrong operation. */
import { verdictAt } from '#app/narration/verdicts/verdict.ts';
import { goToFirstWrong } from '#ui/run/panels/clients/first-wrong.ts';
import type { Now } from '#ui/run/now.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Strip.module.css';
import { stripStrings } from './strings/en.ts';

interface Props {
  readonly now: Pick<Now, 'branch' | 'cursor'>;
  /** Marks glossary terms in a verdict that is not a button. */
  readonly explain?: (text: string) => React.ReactNode;
}

export function Verdict({ now: { branch, cursor }, explain = (text) => text }: Props) {
  const lab = useLab();
  const strings = useStrings(stripStrings);
  const verdict = verdictAt(branch, cursor);
  const bad = verdict.violated !== null;
  if (verdict.violated !== null && verdict.promise === 'sequential')
    return (
      <button
        type="button"
        className={styles.wrong}
        data-bad
        title={strings.toWrong(verdict.violated)}
        onClick={() => lab.seek(verdict.violated!)}
      >
        {strings.notSequential}
      </button>
    );
  if (verdict.wrong !== null)
    return (
      <button
        type="button"
        className={styles.wrong}
        data-bad={bad || undefined}
        title={strings.toWrong(verdict.wrong.seq)}
        onClick={() => goToFirstWrong(lab)}
      >
        {bad ? strings.notLinearizable : strings.notPromised}
      </button>
    );
  if (verdict.state === 'asking' || verdict.state === 'lost')
    return <span>{explain(verdict.state === 'asking' ? strings.asking : strings.unknown)}</span>;
  return verdict.state === 'holds' && verdict.hasResults ? (
    <span className={styles.holds}>{explain(strings.linearizable)}</span>
  ) : null;
}
