/** One page, black on white in every theme. */
import { joinSentences } from '#base/prose.ts';
import { LogTable } from '#ui/run/panels/logs/LogTable.tsx';
import { dataUrlOf } from '#ui/run/pictures/svg.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import type { Block, Page } from './pages.ts';
import { worksheetStrings } from './strings/en.ts';
import styles from './worksheet.module.css';

export function PrintedPage({ page: { title, blocks } }: { readonly page: Page }) {
  return (
    <article className={styles.page} aria-label={title} data-picture="light">
      <h3>{title}</h3>
      {blocks.map((block, index) => (
        <PrintedBlock key={index} block={block} />
      ))}
    </article>
  );
}

function PrintedBlock({ block }: { readonly block: Block }) {
  const strings = useStrings(worksheetStrings);
  switch (block.type) {
    case 'text':
    case 'strong':
    case 'name':
    case 'room':
      return <p className={styles[block.type]}>{block.text}</p>;
    case 'picture':
      return (
        <img
          className={styles.picture}
          style={{ maxHeight: block.picture.height }}
          src={dataUrlOf(block.picture)}
          alt={block.text}
        />
      );
    case 'logs':
      return (
        <figure className={styles.logs} tabIndex={0}>
          <LogTable logs={block.logs} labelled />
          <figcaption>{joinSentences([block.text, strings.edges])}</figcaption>
        </figure>
      );
    case 'options':
      return (
        <ul className={styles.options}>
          {block.options.map((option) => (
            <li key={option}>{option}</li>
          ))}
        </ul>
      );
    case 'address':
      return (
        <div className={styles.address}>
          <p>
            {block.text}
            <a href={block.address} target="_blank" rel="noreferrer" data-long={block.address.length > TYPABLE}>
              {block.address}
            </a>
          </p>
          {block.code !== null && <img src={dataUrlOf(block.code)} alt={strings.code} />}
        </div>
      );
  }
}

/** Addresses longer than this many characters are printed small, since they are too long to type anyway. */
const TYPABLE = 150;
