/** `WordTips` for a part of the first picture, which is shown before the glossary's code is fetched. */
import { Deferred } from '#ui/deferred.tsx';
import { lazyPart } from '#ui/lazy.tsx';
import type { WordTipsProps } from './WordTips.tsx';

const WordTips = lazyPart(async () => (await import('./WordTips.tsx')).WordTips);

export function LaterWordTips(props: WordTipsProps) {
  return (
    <Deferred fallback={null}>
      <WordTips {...props} />
    </Deferred>
  );
}
