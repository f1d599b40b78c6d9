import { use } from 'react';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { addressInManual, type ManualPage } from '#model/manual.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './docs.module.css';
import { DocsFrame } from './DocsFrame.tsx';
import { InEnglish } from './InEnglish.tsx';
import { contents, languageOfPage } from './manual.ts';
import { docsStrings } from './strings/en.ts';

interface Props {
  readonly name: string;
  readonly page: Promise<ManualPage>;
  readonly section: string | null;
}

/** One page of the manual. Its HTML comes from the build, and never from a user. */
export function Article({ name, page, section }: Props) {
  const strings = useStrings(docsStrings);
  const { title, html, headings } = use(page);
  const language = languageOfPage(name);
  const pages = contents.flatMap((group) => group.pages);
  const index = pages.findIndex((other) => other.name === name);
  const neighbours = index === -1 ? {} : { previous: pages[index - 1], next: pages[index + 1] };
  const outline = headings.length > 1 && (
    <nav className={`${styles.sidebar} ${styles.outline}`} aria-label={strings.onThisPage}>
      <p>{strings.onThisPage}</p>
      <ul lang={language} data-manual>
        {headings.map(({ anchor, title: text }) => (
          <li key={anchor}>
            <a href={addressInManual(name, anchor)}>{text}</a>
          </li>
        ))}
      </ul>
    </nav>
  );
  return (
    <DocsFrame name={name} title={title} language={language} section={section} aside={outline}>
      {language === FIXED_LANGUAGE && <InEnglish />}
      <div className={styles.prose} lang={language} data-manual dangerouslySetInnerHTML={{ __html: html }} />
      <footer className={styles.neighbours}>
        {(['previous', 'next'] as const).map((side) => {
          const other = neighbours[side];
          return other === undefined ? null : (
            <a key={side} href={addressInManual(other.name)} data-side={side}>
              <small>{strings[side]}</small>{' '}
              <span lang={languageOfPage(other.name)} data-manual>
                {other.title}
              </span>
            </a>
          );
        })}
      </footer>
    </DocsFrame>
  );
}
