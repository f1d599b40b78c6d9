/** All that the strip knows, in its popover: nothing of it depends on the width of the screen. */
import { isAttached } from '#app/run/branch.ts';
import { idleLinesAt } from '#app/run/idle-lines.ts';
import { items } from '#base/sequence.ts';
import { GlossaryText } from '#ui/glossary/GlossaryText.tsx';
import { panelWords } from '#ui/panels/strings/strings.ts';
import { useCatalogue, useLab, useWords } from '#ui/use-lab.ts';
import { measureWords } from '#ui/strings/strings.ts';
import { LawIcon } from '#ui/panels/properties/PropertyIcon.tsx';
import type { LawStatus } from '#ui/panels/properties/property-status.ts';
import type { History, Now } from '#ui/panels/now.ts';
import styles from './Strip.module.css';
import { Verdict } from './Verdict.tsx';
import { stripWords } from './strings/strings.ts';

/** `waiting`: a line for each operation that waits. */
export function StripDetails({
  laws,
  now,
  waiting,
}: {
  readonly laws: readonly LawStatus[];
  readonly now: Now;
  readonly waiting: readonly string[];
}) {
  const words = useWords(stripWords);
  const catalogue = useCatalogue();
  const titles = laws.map(({ law }) => catalogue.laws[law.name]?.title ?? '');
  return (
    <>
      <h3>
        <GlossaryText text={words.laws} />
      </h3>
      <ul className={styles.all}>
        {laws.map((standing, index) => (
          <LawLine key={standing.law.name} standing={standing} beside={titles.slice(0, index).join('. ')} />
        ))}
      </ul>
      <h3>{words.history}</h3>
      <p>
        {words.operations(now.history.operations.length)}
        {now.history.operations.length > 0 && `: ${words.outcomes(outcomesOf(now.history))}`}{' '}
        <Verdict now={now} explain={(text) => <GlossaryText text={text} />} />
      </p>
      <ul className={styles.all}>
        {waiting.map((line) => (
          <li key={line} className={styles.waits}>
            {line}
          </li>
        ))}
      </ul>
      <IdleLines now={now} />
      <h3>{words.cost}</h3>
      <CostTable now={now} />
    </>
  );
}

/** Each with why it did nothing, and the way there. */
function IdleLines({ now: { branch, cursor } }: { readonly now: Now }) {
  const lab = useLab();
  const words = useWords(stripWords);
  const lines = idleLinesAt(branch, cursor);
  if (lines.length === 0) return null;
  return (
    <>
      <h3>{words.idleLines}</h3>
      <ul className={styles.all}>
        {lines.map(({ seq, line, why }) => (
          <li key={seq}>
            <button type="button" className={styles.link} onClick={() => lab.seek(seq)}>
              {words.idleLine(line, why)}
            </button>
          </li>
        ))}
      </ul>
    </>
  );
}

/** `beside`: the titles above it, whose words are explained there. */
function LawLine({
  standing: { law, state, verdict },
  beside,
}: {
  readonly standing: LawStatus;
  readonly beside: string;
}) {
  const lab = useLab();
  const words = useWords(stripWords);
  const said = useCatalogue().laws[law.name];
  return (
    <li>
      <LawIcon state={state} size={14} /> <GlossaryText text={said?.title ?? law.name} beside={beside} />{' '}
      <span className={styles.soft}>
        {state === 'broken' ? words.isBroken : state === 'excused' ? words.excused : words.holds}
      </span>
      {verdict !== null && (
        <>
          {' '}
          ·{' '}
          <button type="button" className={styles.link} onClick={() => lab.seek(verdict.seq)}>
            {words.toViolation(verdict.seq)}
          </button>
          <p>
            <GlossaryText text={said?.violation(verdict.terms) ?? ''} />
          </p>
        </>
      )}
    </li>
  );
}

function CostTable({ now: { costs, branch } }: { readonly now: Now }) {
  const { costs: words } = useWords(panelWords);
  const { bytes, ratio } = useWords(measureWords);
  const { sent, delivered, lost, forcedWrites, decided } = costs;
  const traffic: readonly (readonly [string, string])[] = [
    [words.sent, String(sent)],
    [words.delivered, String(delivered)],
    [words.lost, String(lost)],
    [words.bytes, bytes(costs.bytes)],
  ];
  const others: typeof traffic = [
    [words.forcedWrites, String(forcedWrites)],
    [words.decided, String(decided)],
    [words.messagesPer, ratio(sent, decided)],
    [words.writesPer, ratio(forcedWrites, decided)],
    [words.bytesPer, decided === 0 ? '–' : bytes(Math.round(costs.bytes / decided))],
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
