/** Sentences only: what cannot be decided and why, what a read may miss, what a synchronisation chose. */
import type { StatementsPanel } from '#model/panels.ts';
import { Empty, Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';

export function Statements({ panel: { title, statements, empty } }: { readonly panel: StatementsPanel }) {
  return statements.length === 0 ? <Empty text={empty} /> : <Lines lines={statements} label={title} />;
}
