/** What a picture adds to a cell whose own server does not know its outcome. */
import type { LogCell, MatrixCell } from '#model/panels/panels.ts';
import type { Inquiry } from './inquiry.ts';

/** `safe`: it cannot be lost, and may already be committed elsewhere. `open`: it is not committed anywhere. */
export type CellFate = 'safe' | 'open' | 'lost';

export type AskedCell = Pick<LogCell | MatrixCell, 'state' | 'subject'>;

export function isUndecided({ state, subject }: AskedCell): boolean {
  return subject !== undefined && state !== 'committed' && state !== 'applied' && state !== 'learned';
}

/** Undefined if the cell's own state is all that is known. With a rule off, even a committed entry can be lost. */
export function fateOf(inquiry: Inquiry | null, cell: AskedCell): CellFate | undefined {
  if (inquiry?.doubt !== null || !isUndecided(cell)) return undefined;
  const status = inquiry.statusOf(cell.subject!);
  return status === 'committed' ? 'safe' : status;
}

/**
 * The marks that a legend explains. Without arguments, a dashed cell is merely `local`, which means that its server does not
 * know it to be committed, and one that is struck out is `doomed`, which means that it conflicts with a committed one.
 */
export function marksToExplain(
  hasArguments: boolean,
  cells: readonly AskedCell[],
): readonly (CellFate | 'local' | 'doomed')[] {
  if (hasArguments) return ['safe', 'open', 'lost'];
  return cells.some(({ state }) => state === 'doomed') ? ['local', 'doomed'] : ['local'];
}

/** The mark that a cell is drawn with: its fate, or else its state. */
export function markOf(inquiry: Inquiry | null, cell: AskedCell): string {
  return fateOf(inquiry, cell) ?? (cell.state === 'accepted' ? 'local' : cell.state);
}
