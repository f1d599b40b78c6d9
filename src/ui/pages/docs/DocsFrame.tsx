/** The frame of a page of the manual: the contents on the left, and the text beside them. */
import { useEffect, useId, useLayoutEffect, useRef, type ReactNode } from 'react';
import { entryState } from '#app/site/address/history.ts';
import type { Language } from '#model/language.ts';
import { GLOSSARY_PATH, addressInManual } from '#model/manual.ts';
import { useMedia } from '#ui/shared/hooks/use-media.ts';
import { PhoneLanguageSwitch, usePageFrame } from '#ui/shared/page/ViewFrame.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './docs.module.css';
import { contents, languageOfPage } from './manual.ts';
import { docsStrings } from './strings/en.ts';

interface Props {
  readonly name: string;
  readonly title: string;
  /** The language of the title, if it may differ from the reader's. */
  readonly language?: Language;
  /** The `data-section` to scroll to. */
  readonly section: string | null;
  /** Shown to the right of the text if there is room. */
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

export function DocsFrame({ name, title, language, section, aside, children }: Props) {
  const strings = useStrings(docsStrings);
  const narrow = useMedia('(width < 900px)');
  const frame = usePageFrame(title);
  const heading = useId();
  const main = frame.ref;
  useEffect(() => {
    // After Back, the frame has restored the position at which the reader left.
    if (section === null || 'scrollTop' in entryState()) return;
    const target = main.current!.querySelector<HTMLElement>(`[data-section="${CSS.escape(section)}"]`);
    target?.scrollIntoView();
    target?.focus({ preventScroll: true });
  }, [main, section]);
  return (
    <main {...frame} className={styles.frame} aria-labelledby={heading}>
      {narrow ? (
        <div className={styles.top}>
          <details className={styles.folded}>
            <summary>{strings.contents}</summary>
            <Contents current={name} />
          </details>
          <PhoneLanguageSwitch />
        </div>
      ) : (
        <Contents current={name} />
      )}
      <article className={styles.text}>
        <h1 id={heading} lang={language} data-manual>
          {title}
        </h1>
        {children}
      </article>
      {aside}
    </main>
  );
}

/** Each page mounts its own sidebar, which must not jump when the reader follows one of its links. */
let sidebarScrollTop = 0;

function Contents({ current }: { readonly current: string }) {
  const strings = useStrings(docsStrings);
  const sidebar = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = sidebar.current!;
    element.scrollTop = sidebarScrollTop;
    const top = element.querySelector<HTMLElement>('[aria-current]')?.offsetTop ?? 0;
    if (top < element.scrollTop || top > element.scrollTop + element.clientHeight - 40)
      element.scrollTop = top - element.clientHeight / 2;
  }, []);
  const link = (name: string, title: string, language?: Language) => (
    <li key={name} lang={language}>
      <a href={addressInManual(name)} aria-current={name === current ? 'page' : undefined}>
        {title}
      </a>
    </li>
  );
  return (
    <nav
      ref={sidebar}
      className={styles.sidebar}
      aria-label={strings.contents}
      onScroll={({ currentTarget }) => void (sidebarScrollTop = currentTarget.scrollTop)}
    >
      <ul>{[link('', strings.overview), link(GLOSSARY_PATH, strings.glossary.title)]}</ul>
      {contents.map(({ title, pages }) => (
        <div key={title} lang="en" data-manual>
          <p>{title}</p>
          <ul aria-label={title}>{pages.map((page) => link(page.name, page.title, languageOfPage(page.name)))}</ul>
        </div>
      ))}
    </nav>
  );
}
