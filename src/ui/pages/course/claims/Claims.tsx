/** The list of myths on the Myths page. */
import { useEffect, useState } from 'react';
import { TOPICS } from '#app/learn/claims/claim.ts';
import { CLAIM_IDS, CLAIMS } from '#app/learn/claims/claims.ts';
import learn from '#ui/pages/course/learn.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { claimInAddress } from '#ui/shared/claim-address.ts';
import { ClaimCard } from './ClaimCard.tsx';
import styles from './claims.module.css';
import { reveal } from './reveal.ts';
import { claimCardStrings } from './strings/en.ts';

/** How much of an unknown name the error message repeats. */
const LONGEST_NAME = 60;

export function Claims() {
  const strings = useStrings(claimCardStrings);
  const { name, visit } = useAddressedClaim();
  return (
    <>
      {name !== null && CLAIM_IDS.every((id) => id !== name) && (
        <p key={name} ref={reveal} tabIndex={-1} className={styles.failed} role="alert">
          {strings.unknown(name.slice(0, LONGEST_NAME))}
        </p>
      )}
      <div key={visit} className={styles.topics}>
        {TOPICS.map((topic) => (
          <div key={topic} className={learn.card}>
            <h2>{strings.topics[topic]}</h2>
            {CLAIM_IDS.filter((id) => CLAIMS[id].topic === topic).map((id) => (
              <ClaimCard key={id} id={id} addressed={id === name} />
            ))}
          </div>
        ))}
      </div>
    </>
  );
}

/** Returns the myth named in the address. `visit` increases each time the address changes while the page is open. */
function useAddressedClaim() {
  const [addressed, setAddressed] = useState(() => ({ name: claimInAddress(), visit: 0 }));
  useEffect(() => {
    const read = (): void => setAddressed(({ visit }) => ({ name: claimInAddress(), visit: visit + 1 }));
    window.addEventListener('hashchange', read);
    return () => window.removeEventListener('hashchange', read);
  }, []);
  return addressed;
}
