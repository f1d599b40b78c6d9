/** The servers, which the user can fail, and the result of reading the files back from the others. */
import { CircleCheck, CircleX, Download, Server, ServerOff } from 'lucide-react';
import { useId } from 'react';
import { useStore } from 'zustand';
import { pipeline, toggleServer } from '#app/tool-pages/pipeline/pipeline-store.ts';
import { joinSentences, spaceAfter } from '#base/prose.ts';
import { REDUNDANCY } from '#chunking/pipeline.ts';
import { download } from '#ui/shared/files.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './pipeline.module.css';
import { pipelineStrings } from './strings/en.ts';
import { useResult } from './use-result.ts';

export function ReadBack() {
  const strings = useStrings(pipelineStrings);
  const { redundancy, failed } = useStore(pipeline, (state) => state.settings);
  const stored = useResult()?.outputs.at(-1);
  const { data, parity } = REDUNDANCY[redundancy];
  const heading = useId();
  return (
    <section className={styles.panel} aria-labelledby={heading}>
      <div className={styles.panelHead}>
        <h2 id={heading}>{strings.readTitle}</h2>
      </div>
      <p className={controls.soft}>
        {strings.serversHint(data, data + parity, stored === undefined ? 0 : stored.bytes / stored.pieces)}
      </p>
      <div className={styles.servers} role="group" aria-label={strings.serversLabel}>
        {Array.from({ length: data + parity }, (_, server) => {
          const isFailed = failed.includes(server);
          const role = data === 1 ? 'copy' : server < data ? 'data' : 'parity';
          const Icon = isFailed ? ServerOff : Server;
          return (
            <button
              key={server}
              type="button"
              className={controls.button}
              data-role={role}
              aria-pressed={isFailed}
              onClick={() => toggleServer(server)}
            >
              <Icon size={18} aria-hidden />
              <span>
                {strings.server(server + 1)} <small>{strings.roles[isFailed ? 'failed' : role]}</small>
              </span>
            </button>
          );
        })}
      </div>
      <div role="status" className={styles.status}>
        <Verdict />
      </div>
      <RestoredFiles />
    </section>
  );
}

/** Lets the user save their own files as they were read back. */
function RestoredFiles() {
  const strings = useStrings(pipelineStrings);
  const result = useResult();
  if (result?.job.source !== 'files') return null;
  return result.restored.map((file, at) => (
    <button
      key={at}
      type="button"
      className={`${controls.plain} ${styles.save}`}
      onClick={() => download(file, result.fileNames[at]!, 'application/octet-stream')}
    >
      <Download size={14} aria-hidden />
      <span>{strings.save(result.names[at]!)}</span>
    </button>
  ));
}

/** A short form of the verdict for the top of the page, because the servers are out of sight in a small window. */
export function ReadSummary() {
  const { summaries } = useStrings(pipelineStrings);
  const differences = useResult()?.differences;
  if (differences === undefined || differences?.length === 0) return null;
  const state = differences === null ? 'lost' : differences.every((offset) => offset === null) ? 'intact' : 'wrong';
  const Icon = state === 'intact' ? CircleCheck : CircleX;
  return (
    <span className={styles.summary} data-good={state === 'intact'}>
      <Icon size={15} aria-hidden />
      {summaries[state]}
    </span>
  );
}

function Verdict() {
  const strings = useStrings(pipelineStrings);
  const result = useResult();
  if (result === null) return null;
  const { job, names, differences } = result;
  if (names.length === 0) return <p className={controls.soft}>{strings.nothingStored}</p>;
  const { data, parity } = REDUNDANCY[job.settings.redundancy];
  const margin = parity - job.settings.failed.length;
  if (differences === null)
    return <Banner isGood={false} title={strings.lost} lines={[strings.tooFew(data + margin, data)]} />;
  const wrong = differences.flatMap((offset, at) => (offset === null ? [] : [strings.difference(names[at]!, offset)]));
  if (wrong.length > 0) return <Banner isGood={false} title={strings.different(wrong.length)} lines={wrong} />;
  return <Banner isGood title={strings.identical(names.length)} lines={[strings.margin(margin)]} />;
}

interface BannerProps {
  readonly isGood: boolean;
  readonly title: string;
  readonly lines: readonly string[];
}

function Banner({ isGood, title, lines }: BannerProps) {
  const Icon = isGood ? CircleCheck : CircleX;
  return (
    <div className={styles.verdict} data-good={isGood}>
      <Icon size={20} aria-hidden />
      <p>
        <strong>{title}</strong>
        {spaceAfter(title)}
        {joinSentences(lines)}
      </p>
    </div>
  );
}
