/** The links in a citation. This is a separate file because it imports the list of all works. */
import { useState } from 'react';
import { partsOf, type Reference } from '#app/site/references/references.ts';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './references.module.css';
import { referenceStrings } from './strings/en.ts';

const References = lazyPart(async () => (await import('./References.tsx')).References);

export function CitationLinks({ text }: { readonly text: string }) {
  const lab = useLab();
  const strings = useStrings(referenceStrings);
  const [shown, setShown] = useState<Reference | null>(null);
  const show = (reference: Reference): void => {
    // If a dialog is open, show the reference on top of it.
    const { dialog, page } = lab.store.getState();
    if (dialog !== page) setShown(reference);
    else lab.openDialog({ type: 'references', cited: reference.name });
  };
  return (
    <>
      {partsOf(text).map(({ text: part, reference }, index) =>
        reference === null ? (
          part
        ) : (
          <button
            key={index}
            type="button"
            className={styles.cited}
            title={strings.open}
            onClick={() => show(reference)}
          >
            {part}
          </button>
        ),
      )}
      {shown !== null && (
        <LazyPart>
          <References cited={shown.name} close={() => setShown(null)} />
        </LazyPart>
      )}
    </>
  );
}
