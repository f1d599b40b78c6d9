/** Shows the verdict, what it means, and which other guarantees can be checked. */
import { firstItems } from '#base/cut-list.ts';
import { useEffect, useState } from 'react';
import {
  checkAgain,
  stopChecking,
  weakerVerdicts,
  type HistoryState,
} from '#app/tool-pages/histories/history-store.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import { joinSentences, withLabel } from '#base/prose.ts';
import { sentenceIn } from '#model/sentence.ts';
import { Citation } from '#ui/shared/references/Citation.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { Fact, Headline } from '#ui/shared/tool/Headline.tsx';
import tool from '#ui/shared/tool/tool.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { Basis, Offers } from './Basis.tsx';
import styles from './histories.module.css';
import { verdictStringsOf } from './verdict-strings.ts';
import { operationText, valueText } from './operation-text.ts';
import { historyStrings, type HistoryStrings } from './strings/en.ts';

/** The factor by which the user can raise the search limit after it is reached. */
const TIMES = 10;
/** The maximum number of states to list. */
const NAMED = 4;
const NAMED_KEYS = 10;

export function Verdict({
  opened,
  progress,
}: {
  readonly opened: OpenedHistory;
  readonly progress: HistoryState['progress'];
}) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  const language = useLabState((state) => state.language);
  const { checkResult, consistency, coverage, unusedFields, porcupine } = opened;
  const isWithheld = unusedFields.length > 0 || Boolean(porcupine?.disagreement ?? opened.failsWithNullReads);
  const { steps, firstBad, keys } = checkResult;
  const isEmpty = coverage.isEmpty && checkResult.verdict !== false;
  const verdict = isEmpty ? 'empty' : checkResult.verdict;
  const said = verdictStringsOf(strings, consistency);
  const tone = verdict === true ? 'good' : verdict === false ? 'bad' : 'warn';
  const text = isEmpty ? strings.nothingToCheck : { good: said.holds, bad: said.broken, warn: said.unknown }[tone];
  return (
    <Headline
      name={strings.verdict}
      text={text}
      marked={<span className={tool[tone]}>{text}</span>}
      why={
        <>
          <p>
            <Citation text={said.means} />
          </p>
          <Basis opened={opened} />
        </>
      }
      aside={
        <span className={tool.note}>
          {strings.basis.summary(opened.model, coverage.unchecked, coverage.operations)}
        </span>
      }
    >
      <Fact tone={tone}>
        {joinSentences([
          isEmpty ? strings.nothingToCheckText(coverage.unchecked < coverage.operations) : textOf(opened, strings),
          ...firstItems(
            unusedFields.map(({ text }) => strings.explanation(sentenceIn(text, language))),
            NAMED,
          ),
          ...(firstBad?.why === undefined ? [] : [strings.explanation(sentenceIn(firstBad.why, language))]),
          ...(keys === undefined
            ? []
            : [strings.failedKeys(keys.failed.slice(0, NAMED_KEYS).map(valueText), keys.failed.length, keys.total)]),
          ...[porcupine?.text, porcupine?.disagreement].flatMap((text) =>
            text ? [strings.explanation(sentenceIn(text, language))] : [],
          ),
        ])}
      </Fact>
      <Offers opened={opened} />
      <Weaker key={opened.model} opened={opened} />
      {progress !== null && <CheckingProgress progress={progress} />}
      {progress === null && verdict === 'unknown' && consistency === 'linearizable' && !isWithheld && (
        <button
          type="button"
          className={controls.button}
          onClick={() => void checkAgain(lab, { configurations: Math.max(1, steps) * TIMES })}
        >
          {strings.continue(TIMES)}
        </button>
      )}
    </Headline>
  );
}

/** Lists the weaker guarantees for a history that is not linearizable. Each one opens its own verdict. */
function Weaker({ opened }: { readonly opened: OpenedHistory }) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  const [known, setKnown] = useState<Awaited<ReturnType<typeof weakerVerdicts>>>([]);
  useEffect(() => {
    const wanted = new AbortController();
    weakerVerdicts(opened, wanted.signal).then(setKnown, () => undefined);
    return () => wanted.abort();
  }, [opened]);
  if (known.length === 0) return null;
  return (
    <ul className={styles.weaker} aria-label={strings.weaker}>
      {known.map(([promise, verdict]) => (
        <li key={promise} data-verdict={String(verdict)}>
          <button type="button" onClick={() => void checkAgain(lab, { consistency: promise })}>
            {withLabel(strings.verdicts[promise].name, verdict ? strings.holds : strings.violated)}
          </button>
        </li>
      ))}
    </ul>
  );
}

export function CheckingProgress({ progress }: { readonly progress: NonNullable<HistoryState['progress']> }) {
  const lab = useLab();
  const strings = useStrings(historyStrings);
  return (
    <div className={styles.working} role="status">
      <progress
        className={styles.progress}
        aria-label={strings.progress(progress)}
        {...(progress.part === 'reading' ? { value: progress.share } : {})}
      />
      <span>{strings.progress(progress)}</span>
      <button type="button" className={controls.button} onClick={() => stopChecking(lab)}>
        {strings.stop}
      </button>
    </div>
  );
}

function textOf(opened: OpenedHistory, strings: HistoryStrings): string {
  const { checkResult, consistency, milliseconds, transactions, coverage } = opened;
  const { verdict, firstBad, operations, steps } = checkResult;
  if (opened.unusedFields.length > 0) return strings.unusedFields;
  if (opened.porcupine?.disagreement) return strings.porcupineDisagrees;
  if (opened.failsWithNullReads) return strings.onlyWithoutNullReads;
  if (transactions !== null) {
    const { not, unknown } = transactions;
    if (not.length > 0) return strings.transactions.ruledOut(not);
    return unknown === null
      ? strings.transactions.clean(operations.length, milliseconds)
      : strings.transactions.unknown[unknown];
  }
  if (verdict === true) return strings.holdsText(coverage.operations - coverage.unchecked, steps, milliseconds);
  if (checkResult.lacksFinalRead) return strings.noFinalRead;
  if (checkResult.needsReadsAndWrites) return strings.needsReadsAndWrites;
  if (verdict === 'unknown') return consistency === 'linearizable' ? strings.unknownText(steps) : strings.weakUnknown;
  if (firstBad === null) return strings.weakViolated;
  const operation = operations[firstBad.operation]!;
  return strings.violatedText(
    String(operation.process),
    operationText(operation, true),
    operation.return ?? operation.call,
    [
      ...firstBad.states.slice(0, NAMED).map(valueText),
      ...(firstBad.states.length > NAMED ? [strings.otherStates] : []),
    ],
    firstBad.mayNotBeFirst !== true,
  );
}
