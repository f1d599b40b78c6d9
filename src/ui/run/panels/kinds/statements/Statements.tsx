/** A panel of plain sentences, for example why a value cannot be decided or what a read may miss. */
import type { StatementsPanel } from '#model/panels/panels.ts';
import { Empty, Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';

export function Statements({ panel: { title, statements, empty } }: { readonly panel: StatementsPanel }) {
  return statements.length === 0 ? <Empty text={empty} /> : <Lines lines={statements} label={title} />;
}
