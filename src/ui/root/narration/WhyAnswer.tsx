/** The answer to Why?, in the place of the second line. */
import { useEffect, useMemo } from 'react';
import { tellEarlierFailure } from '#app/narration/rounds/news.ts';
import { whyOf } from '#app/play/stepping/why-state.ts';
import { explainEvent, explainRound, type WhyAnswer as Answer } from '#app/play/stepping/why.ts';
import { inPageNotation } from '#app/plugins/page-notation.ts';
import { BY_TIME } from '#app/screen/drawers.ts';
import { showsEvents } from '#app/play/stepping/timeline-view.ts';
import { useNow } from '#ui/run/now.ts';
import { SourceLink } from '#ui/run/SourceLink.tsx';
import { useCaptionEvent } from '#ui/run/use-caption.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useReading, useRound } from '#ui/run/use-round.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { Sentence } from './Sentence.tsx';
import { narrationStrings } from './strings/en.ts';
import { WhyNote } from './WhyNote.tsx';

export function WhyAnswer() {
  const lab = useLab();
  const { showInTimeline } = useStrings(narrationStrings);
  const answer = useAnswer();
  const followsEvents = useControl(() => showsEvents(lab));
  useEffect(() => {
    whyOf(lab).setState({ answer });
    return () => whyOf(lab).setState({ answer: null });
  }, [lab, answer]);
  if (answer === null) return null;
  return (
    <WhyNote>
      {answer.lines.map((line, index) => (
        <p key={index}>
          <Sentence text={inPageNotation(line)} />{' '}
        </p>
      ))}
      {!followsEvents && (
        <button type="button" className={controls.link} onClick={() => lab.screen.drawers.setState(BY_TIME)}>
          {showInTimeline}
        </button>
      )}
      <SourceLink />
    </WhyNote>
  );
}

function useAnswer(): Answer | null {
  const reading = useReading();
  const round = useRound().current?.round;
  const { branch } = useNow();
  const caption = useCaptionEvent(round);
  const known = caption ?? round?.to ?? 0;
  return useMemo(() => {
    if (reading === null) return null;
    const { voice } = reading;
    if (caption !== undefined || round === undefined) return explainEvent(voice, branch, known);
    const answer = explainRound(voice, branch, round);
    // A failure appears only in its own round, so a reader who arrives later finds it here.
    const earlier = tellEarlierFailure(reading, branch, Math.min(known, round.from - 1));
    return earlier === null ? answer : { ...answer, lines: [...answer.lines, earlier] };
  }, [reading, branch, round, caption, known]);
}
