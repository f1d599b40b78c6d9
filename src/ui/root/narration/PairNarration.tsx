/** The text under two runs: a line for each, and a headline at their conclusion or at a difference. */
import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { LETTERS, SIDES, type Side } from '#app/play/compare/pair.ts';
import { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { whyOf } from '#app/play/stepping/why-state.ts';
import { joinSentences } from '#base/prose.ts';
import type { Conclusion } from '#model/conclusion.ts';
import own from '#ui/run/compare/compare.module.css';
import { compareStrings } from '#ui/run/compare/strings/en.ts';
import { LineLink } from '#ui/run/LineLink.tsx';
import { useNow } from '#ui/run/now.ts';
import { usePanels } from '#ui/run/panels/use-panels.ts';
import { useRound } from '#ui/run/use-round.ts';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { LabContext, useStrings } from '#ui/shared/use-lab.ts';
import { OpenAnswer, WatchFromStart, WhyButton } from './Links.tsx';
import styles from './narration.module.css';
import { Say } from './RoundNarration.tsx';
import { SecondLine, useFailure } from './SecondLine.tsx';
import { Sentence } from './Sentence.tsx';
import { narrationStrings } from './strings/en.ts';
import { WhyNote } from './WhyNote.tsx';

export function PairNarration({ comparison }: ComparisonProps) {
  const { labs } = comparison;
  const strings = useStrings(compareStrings);
  const { narration, conclusion } = useStrings(narrationStrings);
  const { noDifference, mismatch } = useStrings(comparisonStrings);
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
      <div className={styles.head}>
        <h2>{ending === null ? name : conclusion}</h2>
        <WhyButton isOpen={isExplained} onToggle={(isOpen) => labs.forEach((lab) => whyOf(lab).setState({ isOpen }))} />
        {ending !== null && difference !== null && (
          <span className={styles.chapter} role="status">
            {difference}
          </span>
        )}
        <WatchFromStart />
      </div>
      <div className={styles.text} data-spoken>
        {ending === null && difference !== null && <Say text={difference}>{difference}</Say>}
        {ending !== null && ending.kind !== 'none' && (
          <Say text={ending.clauses.join('')}>
            {ending.clauses[0]}
            <span data-contrast={ending.kind}>{ending.clauses[1]}</span>
          </Say>
        )}
        {ending !== null && ending.mismatches.length > 0 && (
          <p className={own.mismatch} data-line="mismatch">
            {joinSentences([mismatch.lead, ...ending.mismatches.map(({ text }) => text)])}
          </p>
        )}
        {SIDES.map((side) => (
          <LabContext key={side} value={labs[side]}>
            <Line side={side} conclusion={ending?.conclusions[side]} isExplained={isExplained} />
          </LabContext>
        ))}
      </div>
    </section>
  );
}

interface LineProps {
  readonly side: Side;
  readonly conclusion: Conclusion | undefined;
  readonly isExplained: boolean;
}

function Line({ side, conclusion, isExplained }: LineProps) {
  const strings = useStrings(narrationStrings);
  const { current } = useRound();
  const failure = useFailure();
  const error = Object.values(useNow().world.nodes).find((record) => record.error !== null)?.error;
  const round = conclusion === undefined ? current?.round : undefined;
  const { text = strings.noRound, verdict = '' }: { text?: string; verdict?: string } = conclusion ?? round ?? {};
  return (
    <div className={own.line} data-letter={LETTERS[side]} data-kind={conclusion?.rank ?? round?.kind}>
      <p>
        <span className={own.letter}>{LETTERS[side]}</span>{' '}
        <span>
          <Sentence text={text.slice(0, text.length - verdict.length)} />
          <span data-result>{verdict}</span> {round && <small>{strings.place(current!.number, round.at)}</small>}
        </span>
      </p>
      <LineLink message={error ?? null} />
      {conclusion === undefined && verdict === '' && !isExplained && (
        <SecondLine
          failure={failure}
          network={round?.network}
          outlook={round?.kind === 'fault' ? 'always' : 'whileBroken'}
        />
      )}
      {conclusion === undefined && <OpenAnswer />}
      {isExplained && <Reasons conclusion={conclusion} />}
    </div>
  );
}

/** The rest of a run's conclusion, and the summary that a single run shows above its lock chart. */
function Reasons({ conclusion }: Pick<LineProps, 'conclusion'>): ReactNode {
  const { facts = [], details = [], lines = [] } = conclusion ?? {};
  const verdicts = lines.filter(({ kind }) => kind === 'violation' || kind === 'failure');
  const summaries = usePanels().flatMap((panel) => (panel.type === 'locks' ? [panel.summary] : []));
  const reasons = new Set([...[...facts, ...verdicts, ...summaries].map(({ text }) => text), ...details]);
  if (reasons.size === 0) return null;
  return (
    <WhyNote>
      <p>{joinSentences([...reasons])}</p>
    </WhyNote>
  );
}
