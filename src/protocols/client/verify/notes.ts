/** Where the notes of clients come from in the papers. */
import type { ClientNote } from '#protocols/client/node/client.ts';
import { clientEnglish } from '#protocols/client/strings/en.ts';

type Origins<O> = { readonly [N in ClientNote]: O };

/** `usual`, but for those that have an origin of their own. */
export function clientNotes<O>(usual: O, others: Partial<Origins<O>> = {}): Origins<O> {
  const names = Object.keys(clientEnglish.notes) as ClientNote[];
  return Object.fromEntries(names.map((name) => [name, others[name] ?? usual])) as Origins<O>;
}
