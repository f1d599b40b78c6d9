/** This run: a headline, a picture, and one row per period. */
import { ChevronDown, ChevronRight, Download } from 'lucide-react';
import { useState } from 'react';
import { describeAssumptions } from '#app/play/summary/cluster-text.ts';
import { describeRow, summaryMarkdown, type SummaryRow } from '#app/play/summary/run-summary.ts';
import { summaryStrings } from '#app/play/summary/strings/en.ts';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { printRemark } from '#app/share/remark-lines.ts';
import { joinSentences } from '#base/prose.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import type { PictureContent } from './picture.ts';
import { RunPicture } from './RunPicture.tsx';
import { summaryViewStrings } from './strings/en.ts';
import styles from './summary.module.css';
import { Toolbar } from './Toolbar.tsx';
import { useRunSummary } from './use-run-summary.ts';

export function RunTab() {
  const strings = useStrings(summaryViewStrings);
  const { method } = useStrings(summaryStrings);
  const { branch, language } = useLabState(({ branch, language }) => ({ branch, language }));
  const { plugin, scenario } = branch;
  const { content, remarks } = useRunSummary();
  const { summary } = content;
  const markdown = (): string =>
    summaryMarkdown(summary, describeAssumptions(plugin, scenario, language), remarks.map(printRemark), language);
  const save = async (): Promise<void> => {
    const { savePicture } = await import('./save-picture.ts');
    await savePicture(content, joinSentences([summary.headline, summary.details]), `${scenario.protocol}-summary.png`);
  };
  return (
    <>
      <Toolbar markdown={markdown}>
        <button
          type="button"
          className={`${controls.plain} ${styles.save}`}
          aria-label={strings.savePicture}
          onClick={() => void save()}
        >
          <Download size={15} aria-hidden />
          <span>{strings.savePicture}</span>
        </button>
      </Toolbar>
      <h1 className={styles.headline}>{summary.headline}</h1>
      <p className={styles.details}>{summary.details}</p>
      <RunPicture content={content} />
      <Periods content={content} />
      <p className={styles.footnote}>{joinSentences([method, strings.clickRow])}</p>
    </>
  );
}

function Periods({ content }: { readonly content: PictureContent }) {
  const { headings } = useStrings(summaryStrings);
  const { rows, hasLeader } = content.summary;
  return (
    <table className={styles.periods}>
      <thead>
        <tr>
          <th data-column="from">{headings.from}</th>
          <th data-column="to">{headings.to}</th>
          <th data-column="cause">{headings.cause}</th>
          {hasLeader && <th data-column="leader">{headings.leader}</th>}
          {hasLeader && <th data-column="writes">{headings.writes}</th>}
          <th data-column="time">{headings.writeTime}</th>
        </tr>
      </thead>
      {rows.map((row) => (
        <RowGroup key={row.periods[0]!.event} content={content} row={row} />
      ))}
    </table>
  );
}

interface RowProps {
  readonly content: PictureContent;
  readonly row: SummaryRow;
}

/** A row with its remarks. That of a flapping leader opens to show its periods. */
function RowGroup({ content, row }: RowProps) {
  const { scenario, language } = useLabState(({ branch, language }) => ({ scenario: branch.scenario, language }));
  const [isOpen, setOpen] = useState(false);
  const { run, summary, remarks, strings } = content;
  const isFolded = row.periods.length > 1;
  const rowAt = (at: number) => summary.rows.findLast(({ periods }) => periods[0]!.from <= at) ?? summary.rows[0];
  return (
    <tbody>
      <Row content={content} row={row} fold={isFolded ? { isOpen, toggle: () => setOpen(!isOpen) } : null} />
      {isOpen &&
        row.periods.map((period) => (
          <Row
            key={period.event}
            content={content}
            row={describeRow(scenario, run.periods, [period], language)}
            fold={null}
          />
        ))}
      {remarks
        .filter(({ at }) => rowAt(at) === row)
        .map(({ at, text }) => (
          <tr key={`${at} ${text}`} className={styles.remark}>
            <td colSpan={summary.hasLeader ? 6 : 4}>{strings.quote(text)}</td>
          </tr>
        ))}
    </tbody>
  );
}

interface Fold {
  readonly isOpen: boolean;
  readonly toggle: () => void;
}

function Row({ content, row, fold }: RowProps & { readonly fold: Fold | null }) {
  const lab = useLab();
  const { hasLeader } = content.summary;
  const { event, actions, leader, epoch } = row.periods[0]!;
  const goThere = (): void => {
    lab.closePage();
    lab.pause();
    lab.seek(event + Math.max(0, actions.length - 1));
  };
  const Chevron = fold?.isOpen ? ChevronDown : ChevronRight;
  return (
    <tr className={styles.period} data-outage={row.isOutage || undefined}>
      <td data-column="from">{row.from}</td>
      <td data-column="to">{row.to}</td>
      <th data-column="cause" scope="row">
        <button type="button" aria-expanded={fold?.isOpen} onClick={fold?.toggle ?? goThere}>
          {row.cause}
          {fold !== null && <Chevron size={14} aria-hidden />}
        </button>
      </th>
      {hasLeader && (
        <td data-column="leader" data-none={leader === null || undefined}>
          {leader !== null && <span className={styles.dot} style={{ background: epochColour(epoch) }} />}
          {row.leader}
        </td>
      )}
      {hasLeader && <td data-column="writes">{row.writes}</td>}
      <td data-column="time">{row.writeTime}</td>
    </tr>
  );
}
