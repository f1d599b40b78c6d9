/** The text under two runs: a line for each and a headline at a difference, or else their conclusions. */
import { useStore } from 'zustand';
import { LETTERS, SIDES, type Side } from '#app/play/compare/pair.ts';
import { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { whyOf } from '#app/play/stepping/why-state.ts';
import own from '#ui/run/compare/compare.module.css';
import { compareStrings } from '#ui/run/compare/strings/en.ts';
import { LineLink } from '#ui/run/LineLink.tsx';
import { useNow } from '#ui/run/now.ts';
import { useRound } from '#ui/run/use-round.ts';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { LabContext, useStrings } from '#ui/shared/use-lab.ts';
import { OpenAnswer, WatchFromStart, WhyButton } from './Links.tsx';
import styles from './narration.module.css';
import { PairConclusion, Reasons } from './PairConclusion.tsx';
import { Say } from './RoundNarration.tsx';
import { SecondLine, useFailure } from './SecondLine.tsx';
import { Sentence } from './Sentence.tsx';
import { narrationStrings } from './strings/en.ts';

export function PairNarration({ comparison }: ComparisonProps) {
  const { labs } = comparison;
  const strings = useStrings(compareStrings);
  const { narration } = useStrings(narrationStrings);
  const { noDifference } = useStrings(comparisonStrings);
  const { finding, isSearching, ending } = useStore(comparison.store);
  const isExplained = useStore(whyOf(labs[0]), ({ isOpen }) => isOpen);
  const found = finding && (finding.difference?.sentence ?? noDifference(finding.until, finding.isFirst));
  const difference = isSearching ? strings.searching : found;
  const name = finding === null ? strings.both : finding.isFirst ? strings.first : strings.next;
  return (
    <section
      className={`${styles.narration} ${own.narration}`}
      aria-label={narration}
      data-part="round"
      data-kind={ending === null ? 'pair' : 'ending'}
    >
      {ending !== null ? (
        <PairConclusion {...{ comparison, ending, difference }} />
      ) : (
        <>
          <div className={styles.head}>
            <h2>{name}</h2>
            <WhyButton
              isOpen={isExplained}
              onToggle={(isOpen) => labs.forEach((lab) => whyOf(lab).setState({ isOpen }))}
            />
            <WatchFromStart />
          </div>
          <div className={styles.text} data-spoken>
            {difference !== null && <Say text={difference}>{difference}</Say>}
            {SIDES.map((side) => (
              <LabContext key={side} value={labs[side]}>
                <Line side={side} isExplained={isExplained} />
              </LabContext>
            ))}
          </div>
        </>
      )}
    </section>
  );
}

function Line({ side, isExplained }: { readonly side: Side; readonly isExplained: boolean }) {
  const strings = useStrings(narrationStrings);
  const { current } = useRound();
  const failure = useFailure();
  const error = Object.values(useNow().world.nodes).find((record) => record.error !== null)?.error;
  const round = current?.round;
  const { text = strings.noRound, verdict = '' }: { text?: string; verdict?: string } = round ?? {};
  return (
    <div className={own.line} data-letter={LETTERS[side]} data-kind={round?.kind}>
      <p>
        <span className={own.letter}>{LETTERS[side]}</span>{' '}
        <span>
          <Sentence text={text.slice(0, text.length - verdict.length)} />
          <span data-result>{verdict}</span> {round && <small>{strings.place(current!.number, round.at)}</small>}
        </span>
      </p>
      <LineLink message={error ?? null} />
      {verdict === '' && !isExplained && (
        <SecondLine
          failure={failure}
          network={round?.network}
          outlook={round?.kind === 'fault' ? 'always' : 'whileBroken'}
        />
      )}
      <OpenAnswer />
      {isExplained && <Reasons texts={[]} />}
    </div>
  );
}
