/** Above a run that was opened from a card: the claim, what the run shows, and the card's other runs. */
import { X } from 'lucide-react';
import { useState } from 'react';
import type { Scenario } from '#model/trace.ts';
import { claimWords } from '#app/claims/strings/strings.ts';
import { GlossaryText } from '#ui/glossary/GlossaryText.tsx';
import controls from '#ui/theme/controls.module.css';
import { useLab, useLabState, useWords } from '#ui/use-lab.ts';
import { showClaimCard } from './address.ts';
import styles from './claims.module.css';
import { RunButton } from './RunButton.tsx';
import type { ShownClaim } from './shown-claims.ts';
import { claimCardWords } from './strings/strings.ts';

export function ClaimBar({ shown: { id, run, seq } }: { readonly shown: ShownClaim }) {
  const lab = useLab();
  const words = useWords(claimCardWords);
  const { claim, runs } = useWords(claimWords)[id];
  const { opened, changed } = useLabState(({ branch, branches: [first] }) => ({
    opened: first!.scenario,
    changed: branch.script.length > 0 || branch.scenario !== first!.scenario,
  }));
  const [closed, setClosed] = useState<Scenario | null>(null);
  if (closed === opened) return null;
  return (
    <section className={styles.bar} aria-label={words.claim}>
      <dl aria-live="polite">
        <div>
          <dt>{words.claim}</dt>
          <dd>
            <q>{claim}</q>
          </dd>
        </div>
        <div>
          <dt>{changed ? words.showed : words.showsAt(seq)}</dt>
          <dd>
            <strong>
              <GlossaryText text={runs[run]!.shows} />
            </strong>
          </dd>
        </div>
      </dl>
      <div className={styles.buttons}>
        {Object.keys(runs).map((name) => (
          <RunButton key={name} id={id} run={name} current={name === run} />
        ))}
        <button type="button" className={controls.button} onClick={() => showClaimCard(lab, id)}>
          {words.back}
        </button>
      </div>
      <button
        type="button"
        className={`${controls.icon} ${styles.close}`}
        aria-label={words.close}
        onClick={() => setClosed(opened)}
      >
        <X size={16} aria-hidden />
      </button>
    </section>
  );
}
