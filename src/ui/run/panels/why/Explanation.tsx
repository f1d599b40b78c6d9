/** The area that explains the event on screen, after any further sentences about its round. */
import { propertyTitle, violationText } from '#app/plugins/property-strings.ts';
import { joinSentences, withLabel } from '#base/prose.ts';
import { useNow } from '#ui/run/now.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { useRound } from '#ui/run/use-round.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './WhyCard.module.css';
import { useMomentText, WhyCard } from './WhyCard.tsx';
import { headline } from './describe-moment.ts';

/**
 * Announces the run to screen readers: every event while stepping, with violations first, and only violations during
 * playback.
 */
function Announcer() {
  const strings = useStrings(drawerStrings);
  const language = useLabState((state) => state.language);
  const playing = useLabState(({ status }) => status === 'playing');
  const {
    checkState,
    cursor,
    branch: { plugin },
  } = useNow();
  const fresh = checkState.violated.find(({ seq }) => seq === cursor);
  const violation =
    fresh === undefined
      ? ''
      : `${withLabel(strings.why.violated(propertyTitle(plugin, language, fresh.property)), violationText(plugin, language, fresh.property, fresh.params))} `;
  return (
    <div className={controls.hidden} role="status" aria-live="polite">
      {violation}
      {!playing && <Headline />}
    </div>
  );
}

function Headline() {
  return headline(useMomentText());
}

export function Explanation() {
  const { why } = useStrings(drawerStrings);
  const { current } = useRound();
  const { cursor } = useNow();
  const details = current?.round.to === cursor ? current.round.details : undefined;
  return (
    <>
      <section className={styles.explanation} data-part="why" tabIndex={0} aria-label={why.card}>
        <div className={styles.content}>
          {details !== undefined && <p className={styles.details}>{joinSentences(details)}</p>}
          <WhyCard />
        </div>
      </section>
      <Announcer />
    </>
  );
}
