/** A citation, such as 'Raft §3.4; BHG §7.5': each work that it names leads to its full reference. */
import { type ComponentType } from 'react';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';

interface Props {
  readonly text: string;
}

/** Where the list of works cannot be fetched, the text stands alone. */
const Links = lazyPart((): Promise<ComponentType<Props>> =>
  import('./CitationLinks.tsx').then(
    ({ CitationLinks }) => CitationLinks,
    () =>
      ({ text }: Props) =>
        text,
  ),
);

export function Citation({ text }: Props) {
  return (
    <LazyPart fallback={text}>
      <Links text={text} />
    </LazyPart>
  );
}
