/** The inspector for a client operation: its call and return, and the events in between if there is room. */
import { withLabel } from '#base/prose.ts';
import type { OpId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { verdictAt } from '#app/narration/verdicts/verdict.ts';
import { OperationEvents } from '#ui/run/panels/clients/OperationEvents.tsx';
import { operationOf } from '#ui/run/panels/clients/operations.ts';
import { wrongText } from '#ui/run/panels/clients/wrong-text.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { useNow } from '#ui/run/now.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { Group, Pair, Pairs, ToEvent } from './Parts.tsx';
import styles from './Selected.module.css';

export function OperationInspector({ op, short = false }: { readonly op: OpId; readonly short?: boolean }) {
  const { selected, clients } = useStrings(drawerStrings);
  const { duration } = useStrings(measureStrings);
  const { branch, world, cursor } = useNow();
  const length = useLabState((state) => state.length);
  const operation = operationOf(branch.histories[length - 1]!, op);
  if (operation === null) return <p className={styles.soft}>{selected.notCalledYet}</p>;
  const { invoked } = operation;
  const { wrong } = verdictAt(branch, cursor);
  // Do not reveal a result that comes after the current event.
  const returned = operation.returned !== null && operation.returned.seq <= cursor ? operation.returned : null;
  return (
    <>
      {invoked.seq > cursor && <p className={styles.soft}>{selected.notCalledYet}</p>}
      {!short && wrong?.op === op && (
        <p className={styles.error}>
          <strong>{clients.verdict.wrong}</strong>
          {wrongText(wrong, clients.verdict)}
        </p>
      )}
      <Pairs>
        <Pair name={selected.called}>
          <ToEvent seq={invoked.seq}>{selected.at(duration(invoked.at), invoked.seq)}</ToEvent>
        </Pair>
        <Pair name={selected.returned}>
          {returned === null ? (
            selected.stillWaiting
          ) : (
            <ToEvent seq={returned.seq}>{selected.at(duration(returned.at), returned.seq)}</ToEvent>
          )}
        </Pair>
        {returned !== null && (
          <Pair name={selected.outcome}>
            {withLabel(clients.outcomes[returned.outcome], clients.outcomeTexts[returned.outcome])}
          </Pair>
        )}
        {returned !== null && (
          <Pair name={selected.result}>
            <code>
              {typeof returned.result === 'object'
                ? resultText(returned.result) || '–'
                : JSON.stringify(returned.result)}
            </code>
          </Pair>
        )}
        <Pair name={selected.took}>{duration(Math.max(0, (returned?.at ?? world.now) - invoked.at))}</Pair>
      </Pairs>
      {!short && invoked.seq <= cursor && (
        <Group title={clients.verdict.inside}>
          <OperationEvents operation={operation} />
        </Group>
      )}
    </>
  );
}
