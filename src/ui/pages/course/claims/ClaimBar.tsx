/**
 * The bar above a run that was opened from a myth's card. It shows the myth, what the run shows and the card's other
 * runs.
 */
import { X } from 'lucide-react';
import { useState } from 'react';
import type { Scenario } from '#model/trace.ts';
import type { ClaimId } from '#app/learn/claims/claims.ts';
import { claimStrings } from '#app/learn/claims/strings/en.ts';
import type { ShownClaim } from '#app/share/provenance.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { showClaimCard } from '#ui/shared/claim-address.ts';
import styles from './claims.module.css';
import { RunButton } from './RunButton.tsx';
import { claimCardStrings } from './strings/en.ts';

export function ClaimBar({ shown }: { readonly shown: ShownClaim }) {
  const { run, seq } = shown;
  const id = shown.id as ClaimId;
  const lab = useLab();
  const strings = useStrings(claimCardStrings);
  const { claim, runs } = useStrings(claimStrings)[id];
  const { opened, changed } = useLabState(({ branch, branches: [first] }) => ({
    opened: first!.scenario,
    changed: branch.script.length > 0 || branch.scenario !== first!.scenario,
  }));
  const [closed, setClosed] = useState<Scenario | null>(null);
  if (closed === opened) return null;
  return (
    <section className={styles.bar} aria-label={strings.myth}>
      <dl aria-live="polite">
        <div>
          <dt>{strings.myth}</dt>
          <dd>
            <q>{claim}</q>
          </dd>
        </div>
        <div>
          <dt>{changed ? strings.showed : strings.showsAt(seq)}</dt>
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
          {strings.back}
        </button>
      </div>
      <button
        type="button"
        className={`${controls.icon} ${styles.close}`}
        aria-label={strings.close}
        onClick={() => setClosed(opened)}
      >
        <X size={16} aria-hidden />
      </button>
    </section>
  );
}
