/** Shows the myth that the run disproves, or the description of an experiment or of a run that takes no remarks. */
import { Eye, X } from 'lucide-react';
import { useState } from 'react';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { useComparison } from '#ui/shared/hooks/use-comparison.ts';
import { lazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { commonStrings } from '#ui/shared/strings/en.ts';
import styles from './Notices.module.css';

const ClaimBar = lazyPart(async () => (await import('#ui/pages/course/claims/ClaimBar.tsx')).ClaimBar);

export function ScenarioLine() {
  const claim = useLabState(({ provenance }) => provenance.claim);
  return claim === undefined ? <AboutLine /> : <ClaimBar shown={claim} />;
}

function AboutLine() {
  const strings = useStrings(commonStrings);
  const about = useLabState((state) => state.about);
  const [read, setRead] = useState('');
  // A comparison has the description as its title.
  if (useComparison() !== null || about === '' || about === read) return null;
  return (
    <div className={styles.scenarioLine} data-result>
      <Eye size={15} aria-hidden />
      <p className={styles.watch}>
        <GlossaryText text={about} />
      </p>
      <button
        type="button"
        className={`${controls.icon} ${styles.close}`}
        aria-label={strings.dismiss}
        onClick={() => setRead(about)}
      >
        <X size={14} aria-hidden />
      </button>
    </div>
  );
}
