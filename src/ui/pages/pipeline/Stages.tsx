/** The stages in order, each with the bytes that leave it and its settings. Their bars share one scale. */
import { ChevronLeft, ChevronRight } from 'lucide-react';
import type { CSSProperties } from 'react';
import { useStore } from 'zustand';
import { changeSettings, chooseSource, moveStage, pipeline } from '#app/tool-pages/pipeline/pipeline-store.ts';
import {
  allowedChunkSizes,
  CHUNK_SIZES,
  chunkSizeFor,
  type PipelineResult,
  type StageName,
} from '#chunking/pipeline.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './pipeline.module.css';
import { pipelineStrings } from './strings/en.ts';
import { useResult } from './use-result.ts';

type Stage = PipelineResult['outputs'][number]['stage'];

export function Stages() {
  const strings = useStrings(pipelineStrings);
  const order = useStore(pipeline, ({ settings }) => settings.order);
  const outputs = useResult()?.outputs ?? [];
  const most = Math.max(1, ...outputs.map(({ bytes }) => bytes));
  const shareOf = (bytes: number) => ({ '--share': `${(100 * bytes) / most}%` }) as CSSProperties;
  const stages: readonly Stage[] = ['input', ...order, 'redundancy'];
  return (
    <ol className={styles.stages} aria-label={strings.stagesLabel}>
      {stages.map((stage) => {
        const at = outputs.findIndex((output) => output.stage === stage);
        const [before, output] = [outputs[at - 1]?.bytes ?? 0, outputs[at]];
        const count = stage === 'input' ? strings.files : stage === 'chunk' ? strings.chunks : null;
        return (
          <li key={stage} className={styles.stage} data-stage={stage}>
            <div className={styles.stageHead}>
              <h2>{strings.stages[stage]}</h2>
              {stage !== 'input' && stage !== 'redundancy' && <MoveButtons stage={stage} order={order} />}
            </div>
            <div className={styles.bar} aria-hidden>
              <div className={styles.before} style={shareOf(before)} />
              <div className={styles.after} style={shareOf(output?.bytes ?? 0)} />
            </div>
            <p className={styles.amount}>
              {output !== undefined && (
                <>
                  <span>
                    <strong>{strings.number(output.bytes)}</strong> {strings.unit(output.bytes)}
                  </span>
                  <span data-saves={output.bytes < before}>
                    {count?.(output.pieces) ?? strings.change(before, output.bytes)}
                  </span>
                </>
              )}
            </p>
            <div className={styles.settings}>
              <StageSettings stage={stage} inputBytes={outputs[0]?.bytes ?? 0} />
            </div>
          </li>
        );
      })}
    </ol>
  );
}

function MoveButtons({ stage, order }: { readonly stage: StageName; readonly order: readonly StageName[] }) {
  const strings = useStrings(pipelineStrings);
  return ([-1, 1] as const).map((by) => {
    const label = (by < 0 ? strings.earlier : strings.later)(strings.stages[stage]);
    return (
      <button
        key={by}
        type="button"
        className={controls.icon}
        aria-label={label}
        title={label}
        // A disabled button would lose the focus when its stage reaches the end.
        aria-disabled={order[order.indexOf(stage) + by] === undefined}
        onClick={() => moveStage(stage, by)}
      >
        {by < 0 ? <ChevronLeft size={16} aria-hidden /> : <ChevronRight size={16} aria-hidden />}
      </button>
    );
  });
}

const SETTING_OF = {
  chunk: 'chunker',
  deduplicate: 'hash',
  compress: 'compression',
  encrypt: 'encryption',
  redundancy: 'redundancy',
} as const;

function StageSettings({ stage, inputBytes }: { readonly stage: Stage; readonly inputBytes: number }) {
  const { fields, options, chunkSize } = useStrings(pipelineStrings);
  const settings = useStore(pipeline, (state) => state.settings);
  const source = useStore(pipeline, (state) => state.source);
  if (stage === 'input')
    return <Select label={fields.source} options={options.source} value={source} onChange={chooseSource} />;
  const name = SETTING_OF[stage];
  return (
    <>
      <Select<string>
        label={fields[name]}
        options={options[name]}
        value={settings[name]}
        onChange={(value) => changeSettings({ [name]: value, ...(name === 'redundancy' && { failed: [] }) })}
      />
      {stage === 'chunk' && (
        <select
          className={controls.field}
          aria-label={fields.chunkSize}
          value={chunkSizeFor(settings, inputBytes)}
          onChange={({ target }) => changeSettings({ chunkSize: Number(target.value) })}
        >
          {CHUNK_SIZES.map((size) => (
            <option key={size} value={size} disabled={!allowedChunkSizes(inputBytes).includes(size)}>
              {chunkSize(size, settings.chunker === 'cdc')}
            </option>
          ))}
        </select>
      )}
    </>
  );
}

interface SelectProps<Value extends string> {
  readonly label: string;
  readonly options: Readonly<Record<Value, string>>;
  readonly value: Value;
  readonly onChange: (value: Value) => void;
}

function Select<Value extends string>({ label, options, value, onChange }: SelectProps<Value>) {
  return (
    <select
      className={controls.field}
      aria-label={label}
      value={value}
      onChange={({ target }) => onChange(target.value as Value)}
    >
      {Object.entries<string>(options).map(([option, text]) => (
        <option key={option} value={option}>
          {text}
        </option>
      ))}
    </select>
  );
}
