/** A panel's tooltip, fetched when it is first needed. */
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import type { TipTarget } from './use-tip.ts';

const Tip = lazyPart(async () => (await import('./Tip.tsx')).Tip);

export function LaterTip({ tip }: { readonly tip: TipTarget }) {
  return (
    tip.mark !== null && (
      <LazyPart>
        <Tip tip={tip} />
      </LazyPart>
    )
  );
}
