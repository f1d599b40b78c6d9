/** What the command line and exports say of clients. */
import type { CommandLanguage } from '#model/spec.ts';
import type { Plain } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import type { ClientState } from '#protocols/client/node/client.ts';

type Kind = { readonly kind: 'server' | 'client' };

/** null: it is a server. `more`: what else a protocol reports of its clients; a client that is down has no state. */
export function clientReport<S extends Kind, D extends Kind>(
  { status, state, durable }: NodeRecord<S, D>,
  commands: CommandLanguage,
  more: (client: ClientState | null) => { readonly [field: string]: Plain } = () => ({}),
): { readonly [field: string]: Plain } | null {
  if (state?.kind !== 'client' && durable?.kind !== 'client') return null;
  const client = state?.kind === 'client' ? (state as unknown as ClientState) : null;
  const waitsFor = client?.current == null ? null : commands.print(client.current.command);
  return { status, role: 'client', ...more(client), waitsFor };
}
