/** On the Why card: the common claims that the event on screen contradicts. */
import { useMemo } from 'react';
import { claimsContradictedAt } from '#app/claims/contradictions.ts';
import { claimStrings } from '#app/claims/strings/strings.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { useNow } from '#ui/run/now.ts';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { claimAddress, showClaimCard } from '#ui/shared/claim-address.ts';
import styles from './WhyCard.module.css';
import { panelStrings } from '#ui/run/panels/strings/strings.ts';

export function ContradictedClaims() {
  const lab = useLab();
  const strings = useStrings(panelStrings).why;
  const texts = useStrings(claimStrings);
  const { branch, cursor } = useNow();
  const ids = useMemo(() => claimsContradictedAt(branch, cursor), [branch, cursor]);
  return ids.map((id) => (
    <div key={id} className={styles.contradicted}>
      <p>
        {strings.contradicts}{' '}
        <a
          href={claimAddress(id)}
          onClick={(event) => {
            if (event.ctrlKey || event.metaKey || event.shiftKey) return;
            event.preventDefault();
            showClaimCard(lab, id);
          }}
        >
          <q>{texts[id].claim}</q>
        </a>
      </p>
      <p>
        <GlossaryText text={texts[id].holds} />
      </p>
    </div>
  ));
}
