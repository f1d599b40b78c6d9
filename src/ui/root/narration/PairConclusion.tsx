/** The conclusion of a comparison. Each run has a column with its own headline, facts and steps. */
import { Fragment, useEffect, useRef, type ReactNode } from 'react';
import { useStore } from 'zustand';
import type { PairEnding } from '#app/play/compare/ending.ts';
import { LETTERS, mapPair, SIDES } from '#app/play/compare/pair.ts';
import type { Step } from '#app/play/compare/steps.ts';
import { comparisonStrings } from '#app/play/compare/strings/en.ts';
import { systemNames } from '#app/play/compare/titles.ts';
import { whyOf } from '#app/play/stepping/why-state.ts';
import { canWatchFromStart } from '#app/site/address/received-run.ts';
import { displayWidth } from '#base/display-width.ts';
import { joinSentences, withLabel } from '#base/prose.ts';
import type { Conclusion } from '#model/story/conclusion.ts';
import compare from '#ui/run/compare/compare.module.css';
import { compareStrings } from '#ui/run/compare/strings/en.ts';
import { LineLink } from '#ui/run/LineLink.tsx';
import { useNow } from '#ui/run/now.ts';
import { usePanels } from '#ui/run/panels/use-panels.ts';
import { useControl } from '#ui/run/use-controller.ts';
import type { ComparisonProps } from '#ui/shared/hooks/use-comparison.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { LabContext, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { WatchFromStart, WhyButton } from './Links.tsx';
import styles from './narration.module.css';
import own from './PairConclusion.module.css';
import { Sentence } from './Sentence.tsx';
import { narrationStrings } from './strings/en.ts';
import { WhyNote } from './WhyNote.tsx';

const MOST_FACTS = 2;
/** If either headline is longer, both get a smaller size. */
const WIDEST_HEADLINE = 70;

interface Props extends ComparisonProps {
  readonly ending: PairEnding;
  /** The state of a search for a further difference. */
  readonly difference: string | null;
}

export function PairConclusion({ comparison: { labs, branches }, ending, difference }: Props) {
  const { conclusions, steps, expandedSteps, mismatches } = ending;
  const { caveat, whyWithSteps } = useStrings(compareStrings);
  const { conclusion: title, why } = useStrings(narrationStrings);
  const { mismatch } = useStrings(comparisonStrings);
  const language = useLabState((state) => state.language);
  const isStacked = useMedia('(width < 700px)');
  // A presentation hides the bar above the runs, which otherwise has Watch from the start.
  const presenting = useLabState((state) => state.presenting);
  const hasRewind = useControl(canWatchFromStart) && presenting && !isStacked;
  const isExplained = useStore(whyOf(labs[0]), ({ isOpen }) => isOpen);
  const omitted = mapPair(steps, ({ length }, side) => expandedSteps[side].length - length);
  const isLong = conclusions.some(({ text }) => displayWidth(text) > WIDEST_HEADLINE);
  const whyButton = (count: number): ReactNode => (
    <WhyButton
      label={count === 0 ? why : whyWithSteps(count)}
      isOpen={isExplained}
      onToggle={(isOpen) => labs.forEach((lab) => whyOf(lab).setState({ isOpen }))}
    />
  );
  return (
    <>
      <div className={isStacked ? `${styles.head} ${own.head}` : hasRewind ? styles.head : controls.hidden}>
        <h2>{title}</h2>
        {hasRewind && <WatchFromStart />}
        {isStacked && whyButton(Math.max(...omitted))}
        {isStacked && <span className={compare.caveat}>{caveat}</span>}
      </div>
      {difference !== null && (
        <p className={own.facts} role="status">
          {difference}
        </p>
      )}
      <div className={own.text} data-long={isLong} data-spoken>
        {mismatches.length > 0 && (
          <p className={own.mismatch} data-line="mismatch">
            {joinSentences([mismatch.lead, ...mismatches.map(({ text }) => text)])}
          </p>
        )}
        <div className={own.columns}>
          {SIDES.map((side) => (
            <LabContext key={side} value={labs[side]}>
              <Column
                letter={LETTERS[side]}
                name={systemNames(branches, language)?.[side]}
                conclusion={conclusions[side]}
                steps={(isExplained ? expandedSteps : steps)[side]}
                {...{ isStacked, isExplained }}
              >
                {!isStacked && whyButton(omitted[side])}
              </Column>
            </LabContext>
          ))}
        </div>
      </div>
      {isStacked && (
        <div className={own.foot}>
          <WatchFromStart />
        </div>
      )}
    </>
  );
}

interface ColumnProps {
  readonly letter: string;
  readonly name: string | undefined;
  readonly conclusion: Conclusion;
  readonly steps: readonly Step[];
  readonly isStacked: boolean;
  readonly isExplained: boolean;
  readonly children: ReactNode;
}

function Column({ letter, name, conclusion, steps, isStacked, isExplained, children }: ColumnProps) {
  const { text, rank, facts, lines, details } = conclusion;
  const isHarm = rank === 'harm';
  const headline = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (isHarm) headline.current!.scrollIntoView({ block: 'nearest' });
  }, [isHarm]);
  const error = Object.values(useNow().world.nodes).find((record) => record.error !== null)?.error;
  const shown = facts
    .filter(({ isEssential }, index) => isEssential || (!isStacked && index < MOST_FACTS))
    .map((fact) => fact.text);
  const verdicts = lines.filter(({ kind }) => kind === 'violation' || kind === 'failure');
  const reasons = [...[...facts, ...verdicts].map((one) => one.text), ...details];
  return (
    <div className={own.column} data-letter={letter} data-kind={rank} data-urgent={isHarm || undefined}>
      <p ref={headline} className={own.headline} data-line="say">
        <span className={isStacked ? own.name : controls.hidden}>
          <span className={compare.letter}>{letter}</span> <span>{name && withLabel(name, '')}</span>
        </span>
        {isHarm ? <span>{text}</span> : <Sentence text={text} />}
      </p>
      <div className={own.facts}>
        {shown.length > 0 && <p>{joinSentences(shown)}</p>}
        {children}
        <LineLink message={error ?? null} />
        {isExplained && <Reasons texts={reasons.filter((one) => one !== text && !shown.includes(one))} />}
      </div>
      {steps.length > 0 && (
        <ol className={own.steps}>
          {steps.map((step) => (
            <StepLine key={step.request?.key ?? step.seq} {...step} />
          ))}
        </ol>
      )}
    </div>
  );
}

function StepLine({ at, title, request, notes }: Step) {
  const { millis } = useStrings(comparisonStrings).table;
  return (
    <li>
      <span className={own.time}>{millis(at)}</span>{' '}
      <p>
        {request === undefined ? (
          <span className={own.fault}>{title}</span>
        ) : (
          <>
            <span>{title}</span> <b>{request.result}</b> <span>{request.duration}</span>
          </>
        )}
        {notes.map((note) => (
          <Fragment key={note}>
            {' '}
            <small>{`· ${note}`}</small>
          </Fragment>
        ))}
        {/* A screen reader needs a pause before the next step. */}
        <span className={controls.hidden}>.</span>
      </p>
    </li>
  );
}

/** Adds the summary that a single run shows above its lock chart. */
export function Reasons({ texts }: { readonly texts: readonly string[] }): ReactNode {
  const summaries = usePanels().flatMap((panel) => (panel.type === 'locks' ? [panel.summary.text] : []));
  const reasons = new Set([...texts, ...summaries]);
  if (reasons.size === 0) return null;
  return (
    <WhyNote>
      <p>{joinSentences([...reasons])}</p>
    </WhyNote>
  );
}
