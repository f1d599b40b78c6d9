/** Shows how each scheme on screen looks up one key: every step, the owner and the replicas. */
import { X } from 'lucide-react';
import { useState } from 'react';
import { useStore } from 'zustand';
import { followKey, placement } from '#app/tool-pages/placement/placement-store.ts';
import { readKey, writeKey } from '#placement/key-list.ts';
import { rosterOf } from '#placement/lab/plan.ts';
import type { Followed } from '#placement/lab/stats.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';
import { stepText } from '#placement/strings/strings.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import type { ResultsProps } from './results.ts';
import styles from './placement.module.css';
import { placementViewStrings } from './strings/en.ts';

export function KeyLookup({ results }: ResultsProps) {
  const strings = useStrings(placementViewStrings).follow;
  const { follow, answer } = useStore(placement);
  const exercise = results[0]?.stats.exercise;
  // The field keeps the spaces that are typed around a key, although they are not part of it.
  const [typed, setTyped] = useState('');
  const type = (text: string): void => {
    setTyped(text);
    followKey(readKey(text));
  };
  return (
    <>
      <div className={styles.line}>
        <input
          type="text"
          className={controls.field}
          aria-label={strings.label}
          placeholder={exercise?.keys[0]!.name ?? strings.hint}
          value={readKey(typed) === (follow ?? '') ? typed : follow ? writeKey(follow) : ''}
          maxLength={200}
          spellCheck={false}
          autoCapitalize="off"
          onChange={({ target }) => type(target.value)}
        />
        {follow !== null && (
          <IconButton label={strings.stop} onClick={() => type('')}>
            <X size={15} aria-hidden />
          </IconButton>
        )}
      </div>
      {follow === null || (exercise && !results[0]!.stats.followed) ? (
        <p className={styles.soft}>{exercise ? strings.given(exercise.size) : strings.none}</p>
      ) : (
        <div aria-live="polite">
          {results.map(
            ({ scheme, title, stats: { followed } }) =>
              followed && (
                <Steps key={title} {...{ scheme, title, followed }} roster={rosterOf(answer!.question.plan)} />
              ),
          )}
        </div>
      )}
    </>
  );
}

function Steps({
  scheme,
  title,
  followed: { steps, replicas },
  roster,
}: {
  readonly scheme: string;
  readonly title: string;
  readonly followed: Followed;
  readonly roster: readonly string[];
}) {
  const strings = useStrings(placementViewStrings).follow;
  const language = useLabState((state) => state.language);
  return (
    <>
      <h3>{title}</h3>
      <ol className={styles.steps}>
        {steps.map((step, i) => (
          <li key={i} data-step={step.step}>
            {stepText(schemeNamed(scheme)!, step, language)}
          </li>
        ))}
      </ol>
      <p className={styles.copies}>
        {strings.copies(replicas.map((place) => roster[place]!))}
        {replicas.map((place) => (
          <i key={place} style={{ background: memberColour(place) }} aria-hidden />
        ))}
      </p>
    </>
  );
}
