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
import { SecondText, useFailure, useSecondLine, type Second } from './SecondLine.tsx';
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
            {!isExplained && (
              <LabContext value={labs[0]}>
                <SecondLines comparison={comparison} />
              </LabContext>
            )}
          </div>
        </>
      )}
    </section>
  );
}

function Line({ side, isExplained }: { readonly side: Side; readonly isExplained: boolean }) {
  const strings = useStrings(narrationStrings);
  const { current } = useRound();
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
      <OpenAnswer />
      {isExplained && <Reasons texts={[]} />}
    </div>
  );
}

/** The second line of the run in context. A sentence that ends in a verdict has none. */
function useSecondOfRun(): Second | null {
  const round = useRound().current?.round;
  const outlook = round?.kind === 'fault' ? 'always' : 'whileBroken';
  const line = useSecondLine({ failure: useFailure(), network: round?.network, outlook });
  return round?.verdict ? null : line;
}

/** Hooks read one run, so this reads A's line and passes it to a component that reads B's. */
function SecondLines({ comparison }: ComparisonProps) {
  const ofA = useSecondOfRun();
  return (
    <LabContext value={comparison.labs[1]}>
      <BothSecondLines {...{ comparison, ofA }} />
    </LabContext>
  );
}

/** A line that both runs share is shown once, without a letter. */
function BothSecondLines({ comparison, ofA }: ComparisonProps & { readonly ofA: Second | null }) {
  const ofB = useSecondOfRun();
  const isShared = ofA?.text === ofB?.text;
  return [ofA, isShared ? null : ofB].map(
    (line, side) =>
      line && (
        <LabContext key={side} value={comparison.labs[side]!}>
          <div className={own.second}>
            {!isShared && <span className={own.letter}>{LETTERS[side]}</span>} <SecondText {...line} />
          </div>
        </LabContext>
      ),
  );
}
