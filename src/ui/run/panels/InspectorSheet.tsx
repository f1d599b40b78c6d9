/** On a phone what is selected comes up from below, inside the area that it stands in; it takes no focus and covers nothing. */
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLabState } from '#ui/shared/use-lab.ts';

const Sheet = lazyPart(async () => (await import('./MoreTabs.tsx')).Sheet);

/** The element around it is a column. */
export function InspectorSheet() {
  const selecting = useLabState(({ selection }) => selection !== null);
  return (
    selecting && (
      <LazyPart>
        <Sheet />
      </LazyPart>
    )
  );
}
