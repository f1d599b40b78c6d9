/** What was read from a configuration, and the button that hands it over. */
import { useMemo } from 'react';
import { useStore } from 'zustand';
import { configDraftOf } from '#app/site/files/config-draft.ts';
import type { ParsedConfig } from '#balancing/config/read.ts';
import type { Pool } from '#balancing/pool.ts';
import { balancerSettings } from '#balancing/settings.ts';
import { balancingStrings } from '#balancing/strings/strings.ts';
import type { Env } from '#model/protocol.ts';
import { sentenceIn, TextError } from '#model/sentence.ts';
import content from '#ui/shared/page/content.module.css';
import page from '#ui/shared/page/page.module.css';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState } from '#ui/shared/use-lab.ts';
import styles from './config.module.css';
import { NoticeList } from './NoticeList.tsx';
import { PicksTable } from './PicksTable.tsx';
import { configStrings } from './strings/en.ts';

interface Props {
  readonly config: ParsedConfig;
  readonly onSelect: (line: number) => void;
  readonly onApply: (settings: Env['config'], name: string) => void;
}

function trySettings(pool: Pool): Env['config'] | TextError {
  try {
    return balancerSettings(pool);
  } catch (error) {
    if (error instanceof TextError) return error;
    throw error;
  }
}

export function PoolPreview({ config: { product, pools }, onSelect, onApply }: Props) {
  const language = useLabState((state) => state.language);
  const strings = configStrings[language];
  const store = configDraftOf(useLab());
  const wanted = useStore(store, (draft) => draft.pool);
  const chosen = pools.find(({ name }) => name === wanted) ?? pools[0]!;
  const { name, method, pool, warnings } = chosen;
  const notModelled = useMemo(() => chosen.notModelled(), [chosen]);
  const settings = useMemo(() => trySettings(pool), [pool]);
  const apply = (values: Env['config']): void => {
    store.setState({ isOpen: false, applied: { pool: name, notModelled } });
    onApply(values, name);
  };
  return (
    <>
      <header className={styles.poolHead}>
        {pools.length === 1 ? (
          <strong>{name}</strong>
        ) : (
          <label>
            {strings.pool}
            <select
              className={controls.field}
              value={name}
              onChange={({ target }) => store.setState({ pool: target.value })}
            >
              {pools.map((one) => (
                <option key={one.name}>{one.name}</option>
              ))}
            </select>
          </label>
        )}
        <span>{strings.summary(balancingStrings[language].products[product], pool.servers.length)}</span>
        <span className={page.chip}>{method}</span>
      </header>
      <div className={styles.findings}>
        <PicksTable pool={pool} />
        {notModelled.length === 0 ? (
          <p className={styles.hint}>{strings.allModelled}</p>
        ) : (
          <section>
            <h3>{strings.notModelled(notModelled.length)}</h3>
            <NoticeList notices={notModelled} onSelect={onSelect} />
          </section>
        )}
        {warnings.length > 0 && (
          <section>
            <h3>{strings.warnings(warnings.length)}</h3>
            <NoticeList notices={warnings} onSelect={onSelect} />
          </section>
        )}
      </div>
      {settings instanceof TextError ? (
        <p className={page.problem}>{sentenceIn(settings.said, language)}</p>
      ) : (
        <button
          type="button"
          className={`${controls.primary} ${content.action} ${styles.apply}`}
          onClick={() => apply(settings)}
        >
          {strings.apply}
        </button>
      )}
    </>
  );
}
