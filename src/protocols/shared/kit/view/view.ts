/** The parts of a view that all plugins share: clients, crashed servers, legends and titled fields. */
import type { CommandLanguage } from '#model/spec.ts';
import type { Field } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import type { LegendMark, NodeView, View } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { clientView } from '#protocols/shared/client/view/view.ts';
import type { ClientStrings } from '#protocols/shared/client/strings/en.ts';
import { diskOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';

type Kind = { readonly kind: 'server' | 'client' };

interface Parts<S, M, D, G> extends Pick<
  View<S, M, D, G>,
  | 'message'
  | 'valueText'
  | 'panels'
  | 'topics'
  | 'main'
  | 'decision'
  | 'asksAboutElections'
  | 'epochsRise'
  | 'roster'
  | 'coloursMeanServers'
> {
  readonly strings: {
    readonly client: ClientStrings;
    readonly view: { readonly legend: { readonly [M in LegendMark]?: string } };
  };
  readonly commands: CommandLanguage;
  readonly server: (record: NodeRecord<S, D>, id: NodeId) => NodeView;
  /** Overrides the default client view. `state` is null if the client is down. */
  readonly client?: (state: Extract<S, { readonly kind: 'client' }> | null) => NodeView;
}

export function viewOf<S extends Kind, M, D extends Kind, G>({
  strings,
  commands,
  server,
  client = (state) => clientView(state as ClientState | null, commands, strings.client),
  ...rest
}: Parts<S, M, D, G>): View<S, M, D, G> {
  return {
    ...rest,
    node(record, id) {
      const { state, durable } = record;
      if (state?.kind !== 'client' && durable?.kind !== 'client') return server(record, id);
      return client(state?.kind === 'client' ? (state as Extract<S, { readonly kind: 'client' }>) : null);
    },
    legend: Object.entries(strings.view.legend).map(([mark, text]) => ({
      mark: mark as LegendMark,
      text: text as string,
    })),
  };
}

/**
 * Shows a running server with `up`, and a crashed one from its disk with the given `role`. An epoch of 0 means none.
 */
export function serverNode<S extends Kind, D extends Kind>(
  record: NodeRecord<S, D>,
  { role, epoch, fields, up }: ServerParts<NonNullable<Memory<S, D>>, NonNullable<Disk<S, D>>>,
): NodeView {
  const state = memoryOf(record);
  if (state !== null) return up(state);
  const disk = diskOf(record);
  return disk === null ? downNode(role, []) : downNode(role, fields(disk), epoch(disk) || null);
}

type Memory<S extends Kind, D extends Kind> = ReturnType<typeof memoryOf<S, D>>;
type Disk<S extends Kind, D extends Kind> = ReturnType<typeof diskOf<S, D>>;

interface ServerParts<S, D> {
  readonly role: string;
  readonly epoch: (disk: D) => number;
  readonly fields: (disk: D) => readonly Field[];
  readonly up: (state: S) => NodeView;
}

/** A server that is down: only its disk is left. */
export function downNode(role: string, fields: readonly Field[], epoch: number | null = null): NodeView {
  return { role, tone: 'idle', epoch, timer: null, fields };
}

/** Pairs each value with its title, in the order of the values. Undefined values are omitted. */
export function titled<N extends string>(
  titles: { readonly [name in N]: string },
  on: Field['on'],
  values: { readonly [name in N]?: string | undefined },
): readonly Field[] {
  return Object.entries<string | undefined>(values).flatMap(([name, value]) =>
    value === undefined ? [] : [{ name: titles[name as N], value, on }],
  );
}

/** Lists all fields of a message except its type. */
export function fieldsOfMessage(message: object, textOf: (name: string, value: never) => string): readonly Field[] {
  return Object.entries(message)
    .filter(([name]) => name !== 'type')
    .map(([name, value]) => ({ name, value: textOf(name, value as never), on: 'memory' }));
}
