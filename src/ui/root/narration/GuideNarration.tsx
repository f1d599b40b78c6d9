/** The narration of a run with a guide: its rounds with their captions, and then its summary as the conclusion. */
import { ArrowRight, X } from 'lucide-react';
import { useStore } from 'zustand';
import type { GuidePlayer } from '#app/learn/guide/guide-player.ts';
import { canOpen, openNext, skipIntroduction } from '#ui/run/guide/open-next.ts';
import { guideStrings } from '#ui/run/guide/strings/en.ts';
import { verdictOf } from '#ui/run/guide/verdict.ts';
import { useControl, useController } from '#ui/run/use-controller.ts';
import { useSmallWindow } from '#ui/run/use-layout.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useLabState, useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import conclusion from './Conclusion.module.css';
import { WatchFromStart } from './Links.tsx';
import styles from './narration.module.css';
import { RoundNarration } from './RoundNarration.tsx';
import { Sentence } from './Sentence.tsx';
import { narrationStrings } from './strings/en.ts';
import { useGuideParts } from './use-guide-parts.tsx';

interface Props {
  readonly player: GuidePlayer;
}

export function GuideNarration({ player }: Props) {
  const strings = useStrings(guideStrings);
  const state = useStore(player.store);
  const scenarioId = useLabState((now) => now.scenarioId);
  const parts = useGuideParts(player, {
    opening: useProtocolStrings().scenarios[scenarioId ?? '']?.title ?? '',
    verdict: (right) => verdictOf(strings, player.guide, { ...state, right }),
  });
  const isIntroducing = useControl((now) => now.isIntroducing);
  const controller = useController();
  // A caption stays while one of its words is looked up.
  const onClick = (): void => {
    if (isIntroducing && controller.isPlaying) controller.togglePlay();
  };
  if (state.phase === 'ended' && player.waits) return <Summary player={player} />;
  return (
    <RoundNarration
      {...parts}
      {...(isIntroducing && state.phase !== 'task' && { name: strings.introduction.name })}
      textAttributes={{ onClick }}
      hidesWhy={isIntroducing}
      frame={{ ...parts.frame, 'aria-label': strings.guide, 'data-phase': state.phase }}
      tools={
        <span className={styles.tools}>
          {parts.tools}
          {isIntroducing ? <Skip /> : <Close player={player} />}
        </span>
      }
    />
  );
}

function Skip() {
  const lab = useLab();
  return (
    <button type="button" className={controls.plain} data-first onClick={() => skipIntroduction(lab)}>
      {useStrings(guideStrings).introduction.skip}
      <X size={15} aria-hidden />
    </button>
  );
}

function Close({ player }: Props) {
  return (
    <IconButton label={useStrings(guideStrings).leave} onClick={() => player.end()}>
      <X size={15} aria-hidden />
    </IconButton>
  );
}

function Summary({ player }: Props) {
  const lab = useLab();
  const [strings, { guide }] = [useStrings(narrationStrings), useStrings(guideStrings)];
  const { saw, next } = player.guide.end;
  // The introduction's suggestions fit in one row, which keeps the logs in view.
  const isInRow = player.options.isIntroduction === true;
  const isCompact = useSmallWindow() && isInRow;
  const close = (
    <span className={styles.tools}>
      <Close player={player} />
    </span>
  );
  return (
    <section
      className={`${styles.narration} ${conclusion.conclusion}`}
      aria-label={guide}
      data-part="round"
      data-kind="ending"
      data-phase="ended"
      data-dense={player.guide.isGenerated ?? (isInRow || undefined)}
    >
      <div className={conclusion.result}>
        <div className={styles.head}>
          <h2>{strings.conclusion}</h2>
          <WatchFromStart />
          {isCompact && close}
        </div>
        <div className={styles.text} data-spoken>
          {saw.map((line, index) => (
            <p key={line} data-line={index === 0 ? 'say' : 'summary'} data-length="long">
              <GlossaryText text={line} beside={saw.slice(0, index).join(' ')} Plain={Sentence} />
            </p>
          ))}
        </div>
      </div>
      <div
        className={conclusion.next}
        data-actions
        data-row={isInRow || undefined}
        data-compact={isCompact || undefined}
      >
        {!isCompact && (
          <div className={styles.head}>
            {next.some(canOpen) && <h2>{strings.whatNext}</h2>}
            {close}
          </div>
        )}
        {next.filter(canOpen).map(({ text, opens }) => (
          <button key={opens} type="button" className={conclusion.experiment} onClick={() => openNext(lab, opens)}>
            <ArrowRight size="1em" aria-hidden />
            <b>{text}</b>
          </button>
        ))}
      </div>
    </section>
  );
}
