/** The manual: its index, one of its pages, or the glossary. */
import { BookA, Keyboard, Library } from 'lucide-react';
import { useEffect } from 'react';
import { GLOSSARY_PATH, addressInManual } from '#model/manual.ts';
import { Card } from '#ui/shared/page/Card.tsx';
import content from '#ui/shared/page/content.module.css';
import { Section } from '#ui/shared/page/Section.tsx';
import { ViewFrame, type PageProps } from '#ui/shared/page/ViewFrame.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { Article } from './Article.tsx';
import styles from './docs.module.css';
import { Glossary } from './Glossary.tsx';
import { InEnglish } from './InEnglish.tsx';
import { addressOfTerm, contents, languageOfPage, loadPage } from './manual.ts';
import { docsStrings } from './strings/en.ts';

const MAX_NAME_LENGTH = 60;

export function Docs({ title, path, query }: PageProps) {
  const strings = useStrings(docsStrings);
  const parameters = new URLSearchParams(query);
  const name = path.replace(/\.md$/, '');
  const section = parameters.get('section');
  if (name === '') return <Index title={title} text={strings.text} />;
  if (name === GLOSSARY_PATH) return <Glossary subject={parameters.get('subject')} term={section} />;
  const page = loadPage(name);
  if (page === null) return <MissingPage name={name.slice(0, MAX_NAME_LENGTH)} />;
  return <Article name={name} page={page} section={section} />;
}

/** The page's text has probably moved, so this searches the manual for its name. */
function MissingPage({ name }: { readonly name: string }) {
  const lab = useLab();
  const { notFound } = useStrings(docsStrings);
  useEffect(() => lab.openDialog({ type: 'palette', manualQuery: name.replaceAll(/[-/]/g, ' ').trim() }), [lab, name]);
  return <Index title={notFound.title} text={notFound.text(name)} />;
}

function Index({ title, text }: { readonly title: string; readonly text: string }) {
  const lab = useLab();
  const strings = useStrings(docsStrings);
  return (
    <ViewFrame title={title} text={text}>
      <InEnglish />
      <ul className={content.cards}>
        <Card {...strings.glossary} icon={<BookA aria-hidden />} opens={addressOfTerm(null)} />
        <Card {...strings.keys} icon={<Keyboard aria-hidden />} opens={() => lab.openDialog({ type: 'help' })} />
        <Card
          {...strings.references}
          icon={<Library aria-hidden />}
          opens={() => lab.openDialog({ type: 'references', cited: null })}
        />
      </ul>
      <div lang="en" data-manual>
        {contents.map((group) => (
          <Section key={group.title} title={group.title}>
            <ul className={`${content.rows} ${styles.index}`}>
              {group.pages.map((page) => (
                <li key={page.name} lang={languageOfPage(page.name)}>
                  <a href={addressInManual(page.name)}>
                    <strong>{page.title}</strong> <small>{page.text}</small>
                  </a>
                </li>
              ))}
            </ul>
          </Section>
        ))}
      </div>
    </ViewFrame>
  );
}
