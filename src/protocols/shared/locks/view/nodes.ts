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
  const [badges, fields] = [own.badges ?? [], own.fields ?? []];
  return { ...usual, ...own, badges: [...usual.badges, ...badges], fields: [...fields, ...usual.fields] };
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
  const commands = queue.map(({ command }) => lockCommands.print(command));
  const waits = current?.phase === 'asking' || current?.phase === 'waiting' || current?.phase === 'blocked';
  return {
    role: strings.roles.client,
    tone: waits ? 'blocked' : 'idle',
    epoch: null,
    timer: current?.phase === 'working' ? 'work' : null,
    votes: [],
    badges: [...held, ...(phase === null ? [] : [phase]), ...(own.badges ?? [])],
    fields: [
      ...titled(strings.fields, 'disk', { operations: String(operations) }),
      ...titled(strings.fields, 'memory', {
        beliefs: joinPhrases(held) || strings.none,
        phase: phase ?? strings.none,
        read: current?.read == null ? undefined : current.read.value || strings.none,
        queue: commands.join(', ') || strings.none,
        workload: workload === null ? strings.none : strings.every(workload),
      }),
      ...own.fields,
    ],
    acts: [...clientActs(state), ...(own.acts ?? [])],
    queue: commands,
    ...(own.chip && { chip: own.chip }),
    ...(locks.length > 0 && {
      holds: { label: strings.marked(locks, sure), text: strings.believes(locks, sure), sure },
    }),
  };
}

/** Returns the commands offered for the lock that the client is using, or else for the example lock. */
function clientActs({ beliefs, current, workload }: ClientState): readonly string[] {
  const kept = Object.keys(beliefs).filter(
    (lock) => current?.command.op !== 'cycle' || current.attempt.id !== beliefs[lock]!.attempt.id,
  );
  const lock = kept[0] ?? (current?.phase === 'calling' ? null : current?.attempt.lock) ?? 'x';
  const locking = kept.length > 0 ? kept.map((held) => `unlock ${held}`) : [`lock ${lock}`, `rlock ${lock}`];
  return [`cycle ${lock}`, ...locking, workload === null ? 'workload 400ms' : 'workload off'];
}

/** Formats a list such as `c1.1 c2.1 c1.2`, showing only the end of a long one. */
export function listText(value: string, most = 3): string {
  const updates = value.split(' ');
  return updates.length > most ? `… ${updates.slice(-most).join(' ')}` : value;
}

function resourceView({ items }: ResourceDisk, strings: LockViewStrings): NodeView {
  const all = Object.entries(items);
  const fields = all.flatMap(([lock, { value, version, highest, owner }]) =>
    titled(strings.item(lock), 'disk', {
      value: value || strings.none,
      version: String(version),
      highest: highest === 0 ? undefined : String(highest),
      owner: owner ?? undefined,
    }),
  );
  const badges = all.flatMap(([lock, { value }]) => (value === '' ? [] : [`${lock}: ${listText(value, 2)}`]));
  return { ...downNode(strings.roles.resource, fields), badges, store: true, standalone: true };
}
