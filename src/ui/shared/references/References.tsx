/**
 * The full references of all works that the lab cites. The one that was clicked is highlighted and scrolled into view.
 */
import { useEffect, useRef } from 'react';
import { REFERENCES, type Reference } from '#app/site/references/references.ts';
import { DialogFrame } from '#ui/shared/dialog/DialogFrame.tsx';
import { useStrings } from '#ui/shared/use-lab.ts';
import styles from './references.module.css';
import { referenceStrings } from './strings/en.ts';

/** `cited` is the name of the clicked work, or null. `close` is given when the list opens on top of another view. */
export function References({
  cited,
  close,
}: {
  readonly cited: string | null;
  readonly close?: (() => void) | undefined;
}) {
  const strings = useStrings(referenceStrings);
  return (
    <DialogFrame title={strings.title} text={strings.text} wide close={close}>
      {(['works', 'reports'] as const).map((kind) => (
        <section key={kind} aria-label={strings[kind]}>
          <h3 className={styles.kind}>{strings[kind]}</h3>
          <ul className={styles.list}>
            {REFERENCES[kind].map((reference) => (
              <Entry key={reference.name} reference={reference} found={reference.name === cited} />
            ))}
          </ul>
        </section>
      ))}
    </DialogFrame>
  );
}

function Entry({
  reference: { name, by, title, where, url },
  found,
}: {
  readonly reference: Reference;
  readonly found: boolean;
}) {
  const item = useRef<HTMLLIElement>(null);
  useEffect(() => {
    if (found) item.current!.scrollIntoView({ block: 'center' });
  }, [found]);
  return (
    <li ref={item} className={styles.entry} tabIndex={-1} data-first={found || undefined}>
      <b>{name}</b>
      <span>
        {by !== '' && `${by}: `}
        <a href={url} target="_blank" rel="noreferrer">
          {title === '' ? new URL(url).pathname.slice(1) : title}
        </a>
        {where !== '' && `. ${where}`}
      </span>
    </li>
  );
}
