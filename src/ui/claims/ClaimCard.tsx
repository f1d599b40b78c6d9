/** A claim that unfolds into its runs and what holds instead. */
import { Link } from 'lucide-react';
import { useEffect, useState } from 'react';
import { CLAIMS, type ClaimId } from '#app/claims/claims.ts';
import { claimWords } from '#app/claims/strings/strings.ts';
import { exhibitNamed } from '#app/plugins/plugins.ts';
import type { Exhibit } from '#model/plugin.ts';
import { GlossaryText } from '#ui/glossary/GlossaryText.tsx';
import { exhibits } from '#ui/shell/plugins.ts';
import controls from '#ui/theme/controls.module.css';
import { useWords } from '#ui/use-lab.ts';
import { claimAddress, writeClaimAddress } from './address.ts';
import styles from './claims.module.css';
import { reveal } from './reveal.ts';
import { RunButton } from './RunButton.tsx';
import { claimCardWords } from './strings/strings.ts';

export function ClaimCard({ id, addressed }: { readonly id: ClaimId; readonly addressed: boolean }) {
  const words = useWords(claimCardWords);
  const { claim } = useWords(claimWords)[id];
  const [open, setOpen] = useState(addressed);
  return (
    <details
      className={styles.card}
      open={addressed}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      onClickCapture={() => writeClaimAddress(id)}
    >
      <summary ref={addressed ? reveal : undefined}>
        <span className={styles.label}>{words.claim}</span> <q>{claim}</q>
      </summary>
      {open && <Body id={id} />}
    </details>
  );
}

function Body({ id }: { readonly id: ClaimId }) {
  const words = useWords(claimCardWords);
  const { runs, holds } = useWords(claimWords)[id];
  const exhibit = useExhibit(CLAIMS[id].glossary);
  const explained = (text: string) => (exhibit === null ? text : <GlossaryText text={text} exhibit={exhibit} />);
  return (
    <div className={styles.body}>
      <h4 className={styles.label}>{words.shows}</h4>
      {Object.entries(runs).map(([run, { shows }]) => (
        <div key={run}>
          <p>{explained(shows)}</p>
          <RunButton id={id} run={run} />
        </div>
      ))}
      <h4 className={styles.label}>{words.holds}</h4>
      <p>{explained(holds)}</p>
      <CopyLink id={id} />
    </div>
  );
}

/** null until its code is there. A card can be read without it. */
function useExhibit(name: string): Exhibit | null {
  const [exhibit, setExhibit] = useState<Exhibit | null>(null);
  useEffect(() => {
    void exhibitNamed(exhibits(), name).then((found) => setExhibit('kind' in found ? null : found));
  }, [name]);
  return exhibit;
}

function CopyLink({ id }: { readonly id: ClaimId }) {
  const words = useWords(claimCardWords);
  const [result, setResult] = useState<'copied' | 'notCopied' | null>(null);
  const copy = async (): Promise<void> => {
    try {
      await navigator.clipboard.writeText(new URL(claimAddress(id), location.href).href);
      setResult('copied');
    } catch {
      setResult('notCopied');
    }
  };
  return (
    <div className={styles.buttons}>
      <button type="button" className={controls.button} onClick={() => void copy()}>
        <Link size={13} aria-hidden />
        {words.copy}
      </button>
      <span aria-live="polite">{result !== null && words[result]}</span>
    </div>
  );
}
