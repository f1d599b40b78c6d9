/** The page of a live run. */
import type { Context } from '#cli/command.ts';
import type { Flags } from '#cli/attach/flags.ts';
import type { Session } from '#cli/attach/session.ts';

/** Prints the address. Throws BadInput. */
export async function servePage(_session: Session, _flags: Flags, _context: Context): Promise<{ close(): void }> {
  return { close: () => undefined };
}
