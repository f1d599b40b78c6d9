/** Any single failure: a row for each failure, and a column for each site in which the leader can be. */
import { Check } from 'lucide-react';
import { useState } from 'react';
import {
  hasFailed,
  survivesAll,
  type Cell,
  type CellRun,
  type Failure,
  type Survey,
} from '#app/play/summary/fill-survey.ts';
import { describeCell, describeMethod, describeSurvey, surveyMarkdown } from '#app/play/summary/survival-text.ts';
import { survivalStrings } from '#app/play/summary/strings/en-survival.ts';
import { joinSentences, withFullStop } from '#base/prose.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { summaryViewStrings } from './strings/en.ts';
import styles from './summary.module.css';
import { Segments, Toolbar } from './Toolbar.tsx';
import { useSurvey } from './use-survey.ts';

/** The room that the rows' titles and each column need. */
const TITLES_PX = 230;
const COLUMN_PX = 230;

export function FailuresTab() {
  const strings = useStrings(summaryViewStrings);
  const { branch, language } = useLabState(({ branch, language }) => ({ branch, language }));
  const survey = useSurvey(branch.plugin, branch.scenario);
  const finished = survey?.isComplete ? survey : null;
  const { headline = strings.running, details = '' } = finished ? describeSurvey(finished, language) : {};
  return (
    <>
      <Toolbar markdown={finished && (() => surveyMarkdown(branch.plugin, finished, language))} />
      <div role="status">
        <h1
          className={styles.headline}
          data-state={finished === null ? 'running' : survivesAll(finished) ? 'passes' : 'fails'}
        >
          {headline}
        </h1>
        <p className={styles.details}>{details}</p>
      </div>
      {survey !== null && <FailureTable survey={survey} />}
      {survey !== null && (
        <p className={styles.footnote}>{joinSentences([describeMethod(survey, language), strings.clickCell])}</p>
      )}
    </>
  );
}

/** Failures of one kind of thing are ruled off from the others. */
function groupOf({ kind }: Failure): string {
  return kind.startsWith('site') || kind === 'none' ? kind : 'server';
}

function FailureTable({ survey }: { readonly survey: Survey }) {
  const strings = useStrings(summaryViewStrings);
  const { headings, failure: titleOf } = useStrings(survivalStrings);
  const { leaderSites, failures, cells } = survey;
  const showsOne = useMedia(`(width < ${TITLES_PX + COLUMN_PX * leaderSites.length}px)`) && leaderSites.length > 1;
  const [picked, pick] = useState<string | null>(null);
  const chosen = leaderSites.includes(picked) ? picked : leaderSites[0]!;
  const sites = showsOne ? [chosen] : leaderSites;
  return (
    <>
      {showsOne && (
        <div className={styles.leaderIn}>
          <span aria-hidden>{strings.leaderIn}</span>
          <Segments
            label={strings.leaderIn}
            options={leaderSites as string[]}
            current={chosen!}
            nameOf={String}
            choose={pick}
          />
        </div>
      )}
      <table className={styles.failures} data-columns={sites.length} aria-busy={!survey.isComplete}>
        <thead>
          <tr>
            <th>
              <span className={controls.hidden}>{headings.failure}</span>
            </th>
            {sites.map((site) => (
              <th key={site}>
                {site !== null && <b className={showsOne ? controls.hidden : undefined}>{headings.leaderIn(site)}</b>}
                <span className={styles.cell}>
                  <span>{headings.outage}</span> <span>{headings.writeTime}</span>
                </span>
              </th>
            ))}
          </tr>
        </thead>
        {[...Map.groupBy(failures, groupOf)].map(([group, rows]) => (
          <tbody key={group}>
            {rows.map((failure) => (
              <tr key={titleOf(failure)}>
                <th scope="row">{titleOf(failure)}</th>
                {sites.map((site) => {
                  const cell = cells.find((one) => one.failure === failure && one.leaderIn === site);
                  return <td key={site}>{cell && <Result survey={survey} cell={cell} />}</td>;
                })}
              </tr>
            ))}
          </tbody>
        ))}
      </table>
    </>
  );
}

function Result({ survey, cell }: { readonly survey: Survey; readonly cell: Cell }) {
  const language = useLabState((state) => state.language);
  const open = useOpenRun(survey, cell);
  const { outage, worst, write } = describeCell(survey, cell, language);
  const { traces, outageMs, verdict } = cell;
  if (traces === null) return <span className={styles.cell}>{outage}</span>;
  const isQuiet = verdict === 'survives' && outageMs!.median === 0;
  return (
    <span className={styles.cell} data-tone={hasFailed(cell) ? 'fails' : isQuiet ? 'quiet' : 'pauses'}>
      <button type="button" className={styles.median} onClick={() => open(traces.median)}>
        {isQuiet && <Check size={14} aria-hidden />}
        {outage}
      </button>{' '}
      {worst !== null && (
        <button type="button" className={styles.worst} onClick={() => open(traces.worst)}>
          {worst}
        </button>
      )}{' '}
      <span className={styles.write} data-warns={verdict === 'no-client' || undefined}>
        {write}
      </span>
    </span>
  );
}

/** Opens a run just before its failure, with its figures above it. */
function useOpenRun({ cluster }: Survey, cell: Cell): (run: CellRun) => void {
  const lab = useLab();
  const { about } = useStrings(summaryViewStrings);
  const survival = useStrings(survivalStrings);
  const { failure, leaderIn, verdict } = cell;
  return ({ trace, failsAfter, outageMs, writeMs }) => {
    const isServed = verdict === 'survives' || verdict === 'no-client';
    const sentences = [
      about.failure(survival.failure(failure), leaderIn),
      isServed ? about.outage(outageMs) : withFullStop(survival.cell[verdict]),
      ...(writeMs === null ? [] : [about.writeTime(writeMs)]),
      ...(isServed && writeMs === null ? [withFullStop(survival.cell.noClient(cluster.clients[0]!))] : []),
    ];
    const shared = { trace, position: failsAfter, checksum: null, about: joinSentences(sentences) };
    void lab.openShared(lab.store.getState().plugin, shared, null);
  };
}
