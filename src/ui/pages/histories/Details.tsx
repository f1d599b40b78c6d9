/** Describes the selected operation, and explains the chart's marks. */
import diagram from '#ui/shared/tool/diagram.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import type { OpenedHistory } from '#app/tool-pages/histories/open-history.ts';
import { operationText, valueText } from './operation-text.ts';
import { textOf, type ChartModel } from './chart/chart-model.ts';
import styles from './histories.module.css';
import { historyStrings } from './strings/en.ts';

export function Details({
  model,
  checkResult,
  selected,
}: {
  readonly model: ChartModel;
  readonly checkResult: OpenedHistory['checkResult'];
  readonly selected: number | null;
}) {
  const strings = useStrings(historyStrings);
  const operation = selected === null ? undefined : model.operations[selected];
  if (operation === undefined) return <p className={`${diagram.details} ${styles.details}`}>{strings.keys}</p>;
  const bar = model.bars.find(({ id }) => id === selected);
  const failed = bar?.failed === true;
  const text = bar === undefined ? operationText(operation, true) : textOf(model, bar);
  const wrong = checkResult.firstBad?.operation === selected ? checkResult.firstBad : null;
  const place = checkResult.order?.indexOf(selected!) ?? -1;
  return (
    <section className={`${diagram.details} ${styles.details}`}>
      <h3>
        <code>{failed ? strings.failedOperation(text) : text}</code>
      </h3>
      <p>
        {[
          strings.process(String(operation.process)),
          strings.called(operation.call),
          operation.return === null ? strings.neverReturned : strings.returned(operation.return),
        ].join(' · ')}
      </p>
      {wrong !== null && <p className={styles.wrong}>{strings.firstWrong}</p>}
      {wrong !== null && wrong.states.length > 0 && (
        <>
          <h4>{strings.statesBefore}</h4>
          <ul>
            {wrong.states.map((state, index) => (
              <li key={index}>
                <code>{valueText(state)}</code>
              </li>
            ))}
            {wrong.hasMoreStates && <li>{strings.otherStates}</li>}
          </ul>
        </>
      )}
      {place >= 0 && <p>{strings.place(place + 1)}</p>}
    </section>
  );
}

export function Legend({ model }: { readonly model: ChartModel }) {
  const { legend } = useStrings(historyStrings);
  const absent = {
    failed: !model.bars.some(({ failed }) => failed),
    wrong: model.wrong === null,
    band: model.bands.length === 0,
    reads: false,
    changes: false,
    unknown: false,
  };
  const shown = (['reads', 'changes', 'unknown', 'failed', 'wrong', 'band'] as const).filter((mark) => !absent[mark]);
  return (
    <p className={diagram.legend}>
      {shown.map((mark) => (
        <span key={mark} className={styles.mark} data-mark={mark}>
          {legend[mark]}
        </span>
      ))}
    </p>
  );
}
