/** Copies the steps as a plan or as a command, and says whether that gives exactly this run. */
import { useState } from 'react';
import { commandFor } from '#app/play/steps/command-text.ts';
import { planOf } from '#app/play/steps/plan-text.ts';
import type { Row } from '#app/play/steps/rows.ts';
import { stepStrings } from '#app/play/steps/strings/en.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './steps.module.css';

type Result = keyof (typeof stepStrings.en)['copy']['results'];

/** `text` is null if there is nothing to copy. */
interface Prepared {
  readonly text: string | null;
  readonly result: Result;
}

/** The message stays until `rows` change. */
export function CopyButtons({ rows }: { readonly rows: readonly Row[] }) {
  const lab = useLab();
  const strings = useStrings(stepStrings).copy;
  const copier = useCopy();
  const [status, setStatus] = useState<{ readonly rows: readonly Row[]; readonly result: Result }>();
  const preparePlan = async (): Promise<Prepared> => {
    const { branch } = lab.store.getState();
    const { text, isExact, config } = await planOf(branch);
    if (!isExact) return { text, result: 'inexact' };
    return { text, result: config === branch.scenario.config ? 'exact' : 'neverWaits' };
  };
  const prepareCommand = async (): Promise<Prepared> => {
    const command = await commandFor(lab);
    return { text: command?.text ?? null, result: command?.kind ?? 'tooLong' };
  };
  const copy = async (preparing: Promise<Prepared>): Promise<void> => {
    setStatus(undefined);
    // The clipboard keeps its contents if the promise of the text is rejected.
    const promised = preparing.then(({ text }) => text ?? Promise.reject(new Error('There is nothing to copy.')));
    const isCopied = await copier.copy(promised).catch(() => false);
    const { text, result } = await preparing;
    setStatus({ rows, result: isCopied || text === null ? result : 'refused' });
  };
  return (
    <>
      <span className={styles.copies}>
        <button type="button" className={controls.link} onClick={() => void copy(preparePlan())}>
          {strings.plan}
        </button>
        <button type="button" className={controls.link} onClick={() => void copy(prepareCommand())}>
          {strings.command}
        </button>
      </span>
      <p className={styles.hint} role="status">
        {status?.rows === rows && strings.results[status.result]}
      </p>
      {status?.rows === rows && status.result === 'refused' && copier.notice}
    </>
  );
}
