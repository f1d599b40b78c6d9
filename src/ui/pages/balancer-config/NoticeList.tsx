/** Lists directives with their lines, and what the lab has to say about each. */
import { useState } from 'react';
import { useStore } from 'zustand';
import type { Notice } from '#balancing/config/parsed.ts';
import { sentenceOnPage } from '#model/setting-titles.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLabState } from '#ui/shared/use-lab.ts';
import { loadPage } from '#app/tool-pages/load/load-store.ts';
import styles from './config.module.css';
import { configStrings } from './strings/en.ts';

const PAGE = 50;

interface Props {
  readonly notices: readonly Notice[];
  /** Makes the line numbers buttons. */
  readonly onSelect?: (line: number) => void;
}

export function NoticeList({ notices, onSelect }: Props) {
  const language = useLabState((state) => state.language);
  const strings = configStrings[language];
  const plugin = useStore(loadPage, ({ test }) => test!.plugin);
  const [shown, setShown] = useState(PAGE);
  return (
    <ul className={styles.notices}>
      {notices.slice(0, shown).map(({ line, directive, reason }) => (
        <li key={`${line} ${directive}`}>
          {onSelect === undefined ? (
            <span>{strings.line(line)}</span>
          ) : (
            <button type="button" className={styles.line} onClick={() => onSelect(line)}>
              {strings.line(line)}
            </button>
          )}
          <div>
            <code>{directive}</code>
            <p>{sentenceOnPage(reason, language, plugin)}</p>
          </div>
        </li>
      ))}
      {notices.length > shown && (
        <li>
          <button type="button" className={controls.button} onClick={() => setShown(shown + PAGE)}>
            {strings.showMore(Math.min(PAGE, notices.length - shown))}
          </button>
        </li>
      )}
    </ul>
  );
}
