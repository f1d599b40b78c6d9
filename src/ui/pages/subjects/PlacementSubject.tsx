import { useMemo } from 'react';
import { KEY_PLACEMENT } from '#app/site/subjects/subjects.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { LivePicture } from './picture/LivePicture.tsx';
import { RingPicture } from './picture/RingPicture.tsx';
import { outlineOfPlacement } from './placement-outline.ts';
import { subjectPageStrings } from './strings/en.ts';
import { SubjectView } from './SubjectView.tsx';

/** The key placement page. It is a separate file because it loads every placement scheme. */
export function PlacementSubject() {
  const { caption, picture } = useStrings(subjectPageStrings).keyPlacement;
  const language = useLabState((state) => state.language);
  const outline = useMemo(() => outlineOfPlacement(language), [language]);
  return (
    <SubjectView
      subject={KEY_PLACEMENT}
      outline={outline}
      picture={
        <LivePicture caption={caption}>{(paused) => <RingPicture still={paused} label={picture} />}</LivePicture>
      }
    />
  );
}
