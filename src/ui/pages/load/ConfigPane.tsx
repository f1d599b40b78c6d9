/** Takes the place of the results while the user pastes a balancer's configuration file. */
import { X } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { configDraftOf } from '#app/site/files/config-draft.ts';
import { withConfigFile } from '#app/tool-pages/load/config-file.ts';
import { loadPage, openTest } from '#app/tool-pages/load/load-store.ts';
import { ConfigImport } from '#ui/pages/balancer-config/ConfigImport.tsx';
import { IconButton } from '#ui/shared/theme/IconButton.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './load.module.css';
import { loadPageStrings } from './strings/en.ts';

export function ConfigPane() {
  const lab = useLab();
  const strings = useStrings(loadPageStrings).config;
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    const main = ref.current!.closest('main')!;
    ref.current!.querySelector('textarea')!.focus();
    return () => main.focus();
  }, []);
  return (
    <section ref={ref} className={styles.config} aria-label={strings.title}>
      <header>
        <div>
          <h2>{strings.title}</h2>
          <p>{strings.text}</p>
        </div>
        <IconButton label={strings.close} onClick={() => configDraftOf(lab).setState({ isOpen: false })}>
          <X size={16} aria-hidden />
        </IconButton>
      </header>
      <ConfigImport onApply={(settings) => openTest(withConfigFile(loadPage.getState().test!, settings))} />
    </section>
  );
}
