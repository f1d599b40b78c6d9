/** Lets the user paste, choose or drop an nginx or HAProxy file, and turns one of its pools into settings. */
import { FileUp } from 'lucide-react';
import { useDeferredValue, useEffect, useId, useMemo, useRef, type DragEvent } from 'react';
import { useStore } from 'zustand';
import { configDraftOf, setConfigText } from '#app/site/files/config-draft.ts';
import { lenientTextOfFile } from '#app/site/files/file-text.ts';
import type { Lab } from '#app/lab.ts';
import { configLines, productOf } from '#balancing/config/detect.ts';
import { ConfigError } from '#balancing/config/parsed.ts';
import { readConfig, type ParsedConfig } from '#balancing/config/read.ts';
import { MAX_CONFIG_BYTES } from '#balancing/limits.ts';
import { balancingStrings } from '#balancing/strings/strings.ts';
import type { Env } from '#model/protocol.ts';
import { sentenceIn } from '#model/sentence.ts';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';
import styles from './config.module.css';
import { ConfigEditor, type EditorHandle } from './ConfigEditor.tsx';
import { PoolPreview } from './PoolPreview.tsx';
import { configStrings } from './strings/en.ts';

const SAMPLES = {
  nginx: `upstream shop {
    server 10.0.1.11:8080 weight=3 max_fails=3 fail_timeout=5s;
    server 10.0.1.12:8080 weight=2 max_fails=3 fail_timeout=5s;
    server 10.0.1.13:8080;
    server 10.0.1.20:8080 backup;
}

server {
    listen 80;
    location / {
        proxy_pass http://shop;
        proxy_connect_timeout 500ms;
        proxy_read_timeout 2s;
        proxy_next_upstream_tries 2;
    }
}
`,
  haproxy: `defaults
    mode http
    timeout connect 500ms
    timeout server 2s
    retries 2
    option redispatch

backend shop
    balance roundrobin
    option httpchk GET /health
    default-server check inter 1s maxconn 50
    server web1 10.0.1.11:8080 weight 3
    server web2 10.0.1.12:8080 weight 2
    server web3 10.0.1.13:8080
    server spare 10.0.1.20:8080 backup
`,
} as const;

const MAX_MEGABYTES = MAX_CONFIG_BYTES / 1_000_000;

function tryReading(text: string): ParsedConfig | ConfigError | null {
  try {
    return text.trim() === '' ? null : readConfig(text);
  } catch (error) {
    if (error instanceof ConfigError) return error;
    throw error;
  }
}

async function loadFile(lab: Lab, file: File | undefined): Promise<void> {
  if (file === undefined) return;
  if (file.size > MAX_CONFIG_BYTES) return configDraftOf(lab).setState({ problem: 'tooLarge' });
  const bytes = await file.arrayBuffer().catch(() => null);
  if (bytes === null) return configDraftOf(lab).setState({ problem: 'unreadable' });
  const text = lenientTextOfFile(new Uint8Array(bytes));
  if (productOf(configLines(text)) === null) configDraftOf(lab).setState({ problem: 'otherKind' });
  else setConfigText(lab, text, file.name);
}

/** `onApply` receives settings of the subject `balancer`, and the name of the pool. */
export function ConfigImport({ onApply }: { readonly onApply: (settings: Env['config'], name: string) => void }) {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const strings = configStrings[language];
  const id = useId();
  const editor = useRef<EditorHandle>(null);
  const { text, name, problem } = useStore(configDraftOf(lab));
  const readText = useDeferredValue(text);
  const result = useMemo(() => tryReading(readText), [readText]);
  const mistake = result instanceof ConfigError ? result : null;
  const wrongLine = mistake?.line ?? null;
  const previousLength = useRef(0);
  useEffect(() => {
    // Scroll to a mistake after a paste or a new file, but not while the user is typing.
    const isNew = name !== '' || Math.abs(readText.length - previousLength.current) > 20;
    if (wrongLine !== null && isNew) editor.current!.reveal(wrongLine);
    previousLength.current = readText.length;
  }, [wrongLine, readText, name]);
  const select = (line: number): void => editor.current!.select(line);
  const drop = (event: DragEvent): void => {
    if (event.dataTransfer.files.length === 0) return;
    // The site's own handler would guess the file's kind.
    event.preventDefault();
    void loadFile(lab, event.dataTransfer.files[0]);
  };
  return (
    <div className={styles.import} onDropCapture={drop}>
      <div className={styles.columns}>
        <div className={styles.column}>
          <label className={styles.label} htmlFor={id}>
            {strings.label} <span>{name}</span>
          </label>
          <ConfigEditor
            ref={editor}
            id={id}
            text={text}
            placeholder={SAMPLES.nginx.split('\n\n', 1)[0]!}
            wrongLine={wrongLine}
            problemId={mistake === null ? undefined : `${id}-mistake`}
            onChange={(typed) => setConfigText(lab, typed, '')}
          />
          <Sources />
        </div>
        <div className={styles.column}>
          {problem !== null && (
            <p className={page.problem} role="alert">
              {strings.problems[problem](MAX_MEGABYTES)}
            </p>
          )}
          {mistake !== null && (
            <p id={`${id}-mistake`} className={page.problem} role="status">
              {wrongLine !== null && (
                <button type="button" className={styles.line} onClick={() => select(wrongLine)}>
                  {strings.line(wrongLine)}
                </button>
              )}{' '}
              {sentenceIn(mistake.reason, language)}
            </p>
          )}
          {result === null && <p className={styles.waiting}>{strings.waiting}</p>}
          {result !== null && !(result instanceof ConfigError) && (
            <PoolPreview config={result} onSelect={select} onApply={onApply} />
          )}
        </div>
      </div>
    </div>
  );
}

/** The examples are offered only while they cannot replace anything of the user's. */
function Sources() {
  const lab = useLab();
  const language = useLabState((state) => state.language);
  const strings = configStrings[language];
  const input = useRef<HTMLInputElement>(null);
  const isFree = useStore(
    configDraftOf(lab),
    ({ text }) => text.trim() === '' || Object.values<string>(SAMPLES).includes(text),
  );
  return (
    <>
      <div className={styles.actions}>
        <button type="button" className={controls.button} onClick={() => input.current!.click()}>
          <FileUp size={15} aria-hidden />
          {strings.choose}
        </button>
        {isFree &&
          (['nginx', 'haproxy'] as const).map((product) => (
            <button
              key={product}
              type="button"
              className={controls.button}
              onClick={() => setConfigText(lab, SAMPLES[product], '')}
            >
              {strings.sample(balancingStrings[language].products[product])}
            </button>
          ))}
        <input
          ref={input}
          type="file"
          hidden
          onChange={({ target }) => {
            void loadFile(lab, target.files?.[0]);
            target.value = '';
          }}
        />
      </div>
      <p className={styles.hint}>{strings.hint(MAX_MEGABYTES)}</p>
    </>
  );
}
