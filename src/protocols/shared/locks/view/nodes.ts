/** The appearance of clients, the resource and lock servers on the stage and in the inspector. */
import { joinPhrases } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeView } from '#model/view.ts';
import { downNode, titled } from '#protocols/shared/kit/view/view.ts';
import type { LockRecord } from '#protocols/shared/locks/verify/records.ts';
import type { ClientState } from '#protocols/shared/locks/node/client-turn.ts';
import type { ResourceDisk } from '#protocols/shared/locks/node/resource.ts';
import { lockCommands } from '#protocols/shared/locks/text/commands.ts';
import type { LockViewStrings } from '#protocols/shared/locks/strings/en-view.ts';
import { listText } from '#protocols/shared/locks/strings/list.ts';
import { keptLocks, lockInUse } from './actions.ts';
import type { ServiceView } from './service-view.ts';

/** `log` is the log's view of a lock server, or null if there is no log. */
export function nodeView(record: LockRecord, log: NodeView | null, service: ServiceView, strings: LockViewStrings) {
  const { state, durable } = record;
  if (state?.kind === 'client') return clientView(state, service, strings);
  if (durable?.kind === 'client') return downNode(strings.roles.client, []);
  const resource = state ?? durable;
  if (resource?.kind === 'resource') return resourceView(resource, strings);
  const plain = state === null ? downNode(strings.roles.down, []) : downNode(strings.roles.server, []);
  const usual: NodeView = log ?? { ...plain, tone: state === null ? 'idle' : 'following' };
  const own = service.server(record);
  return { ...usual, ...own, fields: [...(own.fields ?? []), ...usual.fields] };
}

/** Returns the operator commands offered on a server that tracks leases. */
export function endSessionActs(clients: readonly NodeId[]): readonly string[] {
  return clients.map((client) => lockCommands.print({ op: 'end-session', client }));
}

function clientView(state: ClientState, service: ServiceView, strings: LockViewStrings): NodeView {
  const { current, queue, workload, operations } = state;
  const beliefs = Object.values(state.beliefs);
  const held = beliefs.map(({ attempt, grant, doubt }) => strings.holds(attempt.lock, grant.token, doubt));
  const sure = beliefs.some(({ doubt }) => !doubt);
  const locks = beliefs.flatMap(({ attempt, doubt }) => (sure && doubt ? [] : [attempt.lock]));
  const own = service.client(state);
  const phase = current === null ? null : (own.doing ?? strings.phases[current.phase](current.attempt.lock));
  const commands = queue.map(({ command }) =>
    command.op === 'cycle' ? strings.update(command.lock) : lockCommands.print(command),
  );
  const waits = current?.phase === 'asking' || current?.phase === 'waiting' || current?.phase === 'blocked';
  return {
    role: strings.roles.client,
    tone: waits ? 'blocked' : 'idle',
    epoch: null,
    timer: current?.phase === 'working' ? 'work' : null,
    badges: [...held, ...(phase === null ? [] : [phase]), ...(own.badges ?? [])],
    fields: [
      ...titled(strings.fields, 'disk', { operations: String(operations) }),
      ...titled(strings.fields, 'memory', {
        beliefs: joinPhrases(held) || strings.none,
        phase: phase ?? strings.none,
        read: current?.read == null ? undefined : listText(current.read.value, Infinity) || strings.none,
        queue: commands.join(', ') || strings.none,
        workload: workload === null ? strings.none : strings.every(workload),
      }),
      ...own.fields,
    ],
    acts: [...clientActs(state), ...(own.acts ?? [])],
    queue: commands,
    ...(own.chip && { chip: own.chip }),
    ...(locks.length > 0 && {
      holds: { text: strings.believes(locks, sure), sure },
    }),
  };
}

/** The requests that have no button of their own. */
function clientActs(state: ClientState): readonly string[] {
  const sharing = keptLocks(state).length > 0 ? [] : [`rlock ${lockInUse(state)}`];
  return [...sharing, state.workload === null ? 'workload 400ms' : 'workload off'];
}

function resourceView({ items }: ResourceDisk, strings: LockViewStrings): NodeView {
  const all = Object.entries(items);
  const fields = all.flatMap(([lock, { value, version, highest, owner }]) =>
    titled(strings.item(lock), 'disk', {
      value: listText(value, Infinity) || strings.none,
      version: String(version),
      highest: highest === 0 ? undefined : String(highest),
      owner: owner ?? undefined,
    }),
  );
  return { ...downNode(strings.roles.resource, fields), store: true };
}
