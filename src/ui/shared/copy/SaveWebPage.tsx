/** The button that downloads the moment on screen, together with the lab, as one HTML file. */
import { useState } from 'react';
import { linkTo } from '#app/site/address/address.ts';
import type { Lab } from '#app/lab.ts';
import { fitsInWebPage } from '#app/share/web-page-limit.ts';
import { linkInWebPage, TEMPLATE_FILE, writeWebPage } from '#app/share/web-page.ts';
import { shortName } from '#model/own-name.ts';
import { download } from '#ui/shared/files.ts';
import { savedPageHtml } from '#ui/shared/saved-page.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './copy.module.css';
import { copyStrings } from './strings/en.ts';

type Outcome = 'saved' | 'tooLarge' | 'noTemplate';

async function fetchTemplate(): Promise<string> {
  return (await fetch(TEMPLATE_FILE, { cache: 'no-cache' })).text();
}

async function saveWebPage(lab: Lab): Promise<Outcome> {
  const { branch, cursor } = lab.store.getState();
  const fragment = `#${(await linkTo(lab)).fragment}`;
  if (!(await fitsInWebPage(fragment))) return 'tooLarge';
  const template = savedPageHtml ?? (await fetchTemplate().catch(() => ''));
  if (linkInWebPage(template) === null) return 'noTemplate';
  const name = `${shortName(branch.scenario.protocol)}-event-${cursor}.html`;
  download(writeWebPage(template, fragment), name, 'text/html');
  return 'saved';
}

export function SaveWebPage({ onSaved }: { readonly onSaved?: () => void }) {
  const lab = useLab();
  const strings = useStrings(copyStrings);
  const [status, setStatus] = useState<Outcome | 'saving' | null>(null);
  const save = async (): Promise<void> => {
    if (status === 'saving') return;
    setStatus('saving');
    const outcome = await saveWebPage(lab).finally(() => setStatus(null));
    setStatus(outcome);
    if (outcome === 'saved') onSaved?.();
  };
  return (
    <>
      <button type="button" className={controls.button} onClick={() => void save()}>
        {status === 'saving' ? strings.saving : strings.save}
      </button>
      {(status === 'tooLarge' || status === 'noTemplate') && (
        <p className={styles.warning} role="alert">
          {strings[status]}
        </p>
      )}
    </>
  );
}
