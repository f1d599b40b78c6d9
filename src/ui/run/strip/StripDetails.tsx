/** The contents of the status bar's popover, which are complete at any screen width. */
import { isAttached, keepsHistory } from '#app/run/branch.ts';
import { idleLinesAt } from '#app/run/idle-lines.ts';
import { outcomeStrings } from '#app/narration/verdicts/strings/en.ts';
import { countSentBytes } from '#app/run/sent-bytes.ts';
import { withLabel } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { PropertyIcon } from '#ui/run/panels/properties/PropertyIcon.tsx';
import type { PropertyStatus, useOutcome } from '#ui/run/panels/properties/property-status.ts';
import type { History, Now } from '#ui/run/now.ts';
import styles from './Strip.module.css';
import { Verdict } from './Verdict.tsx';
import { stripStrings } from './strings/en.ts';

/** `waiting` has one line per pending operation. */
export function StripDetails({
  outcome: { statuses, worst, text },
  now,
  waiting,
}: {
  readonly outcome: ReturnType<typeof useOutcome>;
  readonly now: Now;
  readonly waiting: readonly string[];
}) {
  const strings = useStrings(stripStrings);
  const titles = statuses.map(({ title }) => title);
  return (
    <>
      <h3>
        <GlossaryText text={strings.properties} />
      </h3>
      {worst !== null && worst.state !== 'violated' && <p className={styles.outcome}>{text}</p>}
      <ul className={styles.all}>
        {statuses.map((status, index) => (
          <PropertyLine key={status.name} status={status} beside={titles.slice(0, index).join('. ')} />
        ))}
      </ul>
      {keepsHistory(now.branch) && (
        <>
          {' '}
          <h3>{strings.history}</h3>
          <p>
            {strings.operations(now.history.operations.length)}
            {now.history.operations.length > 0 && withLabel('', strings.outcomes(outcomesOf(now.history)))}{' '}
            <Verdict now={now} explain={(text) => <GlossaryText text={text} />} />
          </p>
        </>
      )}
      <ul className={styles.all}>
        {waiting.map((line) => (
          <li key={line} className={styles.waits}>
            {line}
          </li>
        ))}
      </ul>
      <IdleLines now={now} />
      <h3>{strings.cost}</h3>
      <CostTable now={now} />
    </>
  );
}

/** Lists the plan lines that had no effect, each with the reason and a link to its event. */
function IdleLines({ now: { branch, cursor } }: { readonly now: Now }) {
  const lab = useLab();
  const strings = useStrings(stripStrings);
  const lines = idleLinesAt(branch, cursor);
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{strings.idleLines}</h3>
      <ul className={styles.all}>
        {lines.map(({ seq, line, why }) => (
          <li key={seq}>
            <button type="button" className={`${controls.link} ${styles.link}`} onClick={() => lab.seek(seq)}>
              {strings.idleLine(line, why)}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

/** `beside` holds the titles above this line, whose glossary terms are already marked there. */
function PropertyLine({
  status: { title, state, failure, what },
  beside,
}: {
  readonly status: PropertyStatus;
  readonly beside: string;
}) {
  const lab = useLab();
  const strings = useStrings(stripStrings);
  const { states } = useStrings(outcomeStrings);
  const seq = failure?.seq ?? null;
  return (
    <li>
      <PropertyIcon state={state} size={14} /> <GlossaryText text={title} beside={beside} />{' '}
      <span className={styles.soft}>{states[state]}</span>
      {seq !== null && (
        <>
          {' '}
          ·{' '}
          <button type="button" className={`${controls.link} ${styles.link}`} onClick={() => lab.seek(seq)}>
            {strings.toViolation(seq)}
          </button>
        </>
      )}
      {what !== null && (
        <p>
          <GlossaryText text={what} />
        </p>
      )}
    </li>
  );
}

function CostTable({ now: { costs, branch, cursor } }: { readonly now: Now }) {
  const { costs: strings } = useStrings(panelStrings);
  const { bytes, ratio } = useStrings(measureStrings);
  const { sent, delivered, lost, forcedWrites, decided } = costs;
  const sentBytes = countSentBytes(branch.moments, cursor);
  const traffic: readonly (readonly [string, string])[] = [
    [strings.sent, String(sent)],
    [strings.delivered, String(delivered)],
    [strings.lost, String(lost)],
    [strings.bytes, bytes(sentBytes)],
  ];
  const others: typeof traffic = [
    [strings.forcedWrites, String(forcedWrites)],
    [strings.decided, String(decided)],
    [strings.messagesPer, ratio(sent, decided)],
    [strings.writesPer, ratio(forcedWrites, decided)],
    [strings.bytesPer, decided === 0 ? '–' : bytes(Math.round(sentBytes / decided))],
  ];
  // The lab sees neither the disks of attached programs nor their decisions.
  const rows = isAttached(branch) ? traffic : [...traffic, ...others];
  return (
    <table className={styles.table}>
      <tbody>
        {rows.map(([name, value]) => (
          <tr key={name}>
            <th scope="row">
              <GlossaryText text={name} />
            </th>
            <td>{value}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function outcomesOf({ operations }: History): { readonly ok: number; readonly fail: number; readonly unknown: number } {
  const counts = { ok: 0, fail: 0, unknown: 0 };
  for (const { returned } of items(operations)) if (returned !== null) counts[returned.outcome] += 1;
  return counts;
}
