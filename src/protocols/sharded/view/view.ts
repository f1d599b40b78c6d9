/** The sharded store's view: the groups that each server leads, moving shards and message labels. */
import { toObject } from '#base/key-table.ts';
import { joinPhrases, withLabel, withRemark } from '#base/prose.ts';
import type { Field } from '#model/panels/panels.ts';
import type { Cluster, NodeView, PropertyFailure, Topics } from '#model/view.ts';
import { clientView } from '#protocols/shared/client/view/view.ts';
import type { GroupStatus } from '#protocols/shared/kit/node/group.ts';
import { contentsText } from '#protocols/shared/kit/view/panels.ts';
import { serverNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { RaftDisk } from '#protocols/raft/node/group.ts';
import { briefDisk, briefMemory } from '#protocols/raft/view/group.ts';
import type { ShardedObserved } from '#protocols/sharded/verify/observer.ts';
import { hasOwnServers, membershipOf, type ShardedMoment } from '#protocols/sharded/verify/records.ts';
import { isLeader, statusOf } from '#protocols/sharded/node/group-log.ts';
import { allGroups, colourOf, CONTROLLER, membersOf } from '#protocols/sharded/node/layout.ts';
import { shortTid } from '#protocols/sharded/node/log-text.ts';
import type { ClientState, GroupId, Replica, ServerState } from '#protocols/sharded/node/state.ts';
import { shardedCommands } from '#protocols/sharded/text/commands.ts';
import type { ShardedStrings } from '#protocols/sharded/strings/en.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';
import { messageView } from './message-view.ts';
import { decisionOf, shardedPanels, stateOf } from './panels.ts';

export function shardedView(strings: ShardedStrings) {
  const { view } = strings;
  const usual = viewOf({
    strings,
    commands: shardedCommands,
    server: (record) =>
      serverNode(record, {
        role: view.roles.down,
        epoch: () => 0,
        fields: ({ groups }) => Object.entries(groups).flatMap(([group, disk]) => diskFields(group, disk, view)),
        up: (state) => upView(state, view),
      }),
    client: (state) => clientWithMap(state, strings),
    message: (message) => messageView(message, strings),
    panels: (
      moment: ShardedMoment,
      observed: ShardedObserved,
      _run?: unknown,
      _spanMs?: number,
      _topics?: Topics,
      failures: readonly PropertyFailure[] = [],
    ) => shardedPanels(moment, observed, failures, view),
    decision: (fact) => decisionOf(fact, strings.view),
    epochsRise: false,
  });
  return { ...usual, cluster: (observed: ShardedObserved) => clusterOf(observed, view) };
}

/** Groups with their own servers are drawn in frames. */
function clusterOf({ scenario }: ShardedObserved, strings: ViewStrings): Cluster {
  if (!hasOwnServers(scenario)) return scenario;
  const cluster = membershipOf(scenario);
  const groups = allGroups(cluster);
  const columns = groups.map((group) => membersOf(cluster, group));
  const columnTitles = groups.map((group) => nameOf(group, strings));
  return { servers: scenario.servers, columns, columnTitles, areReplicaGroups: true };
}

function nameOf(group: GroupId, { controller }: ViewStrings): string {
  return group === CONTROLLER ? controller : group;
}

/** The standard client view, showing the shard map and known leaders instead of a session and a server. */
function clientWithMap(state: ClientState | null, { client, view }: ShardedStrings): NodeView {
  const seen = clientView(state, shardedCommands, client);
  if (state === null) return seen;
  const leaders = Object.entries(state.leaders).map(([group, node]) => withLabel(nameOf(group, view), node));
  const usual = seen.fields.filter(({ name }) => name !== client.fields.session && name !== client.fields.server);
  const known = { config: String(state.map?.num ?? view.none), leaders: joinPhrases(leaders) || view.none };
  return { ...seen, fields: [...usual, ...titled(view.fields, 'memory', known)] };
}

function upView({ groups, disk }: ServerState, strings: ViewStrings): NodeView {
  const replicas = Object.entries(groups);
  const inRole = (role: GroupStatus['role']) => replicas.filter(([, replica]) => statusOf(replica).role === role);
  const [led, seeking] = [inRole('leader'), inRole('candidate')];
  const names = (some: typeof replicas) =>
    some.map(([group]) => (group === CONTROLLER ? strings.theController : group));
  const follows = replicas.find(([, replica]) => !isLeader(replica));
  const { roles } = strings;
  const [role, tone] =
    led.length > 0
      ? ([roles.leads(names(led)), 'leading'] as const)
      : seeking.length > 0
        ? ([roles.seeks(names(seeking)), 'seeking'] as const)
        : ([roles.follows, 'following'] as const);
  return {
    role,
    tone,
    epoch: led[0] === undefined ? null : colourOf(led[0][0]),
    timer: follows === undefined ? null : `election:${follows[0]}`,
    fields: replicas.flatMap(([group, replica]) => [
      ...(disk.groups[group] === undefined ? [] : diskFields(group, disk.groups[group], strings)),
      ...memoryFields(group, replica, strings),
    ]),
  };
}

/** The labelled fields of a server's replica of a group. */
function fieldsIn(
  group: GroupId,
  on: Field['on'],
  strings: ViewStrings,
  values: { readonly [name in keyof ViewStrings['fields']]?: string },
): readonly Field[] {
  const { fields, inGroup, none } = strings;
  return titled(fields, on, values).map(({ name, value }) => ({
    name: inGroup(nameOf(group, strings), name),
    value: value === '' ? none : value,
    on,
  }));
}

function diskFields(group: GroupId, disk: RaftDisk, strings: ViewStrings): readonly Field[] {
  return fieldsIn(group, 'disk', strings, briefDisk(disk));
}

function memoryFields(group: GroupId, { raft, machine }: Replica, strings: ViewStrings): readonly Field[] {
  const common = briefMemory(raft, strings.raft);
  if (machine.kind === 'controller')
    return fieldsIn(group, 'memory', strings, { ...common, configs: String(machine.configs.length - 1) });
  const { config, pending, prepared, coordinating } = machine;
  const shards = Object.entries(machine.shards).map(([id, shard]) => {
    const contents = contentsText(toObject(shard.data));
    return `${shard.other === null ? id : withRemark(String(id), stateOf(shard, strings))}${contents && ` {${contents}}`}`;
  });
  const locks = Object.entries(machine.locks).map(([key, tid]) => `${key}: ${shortTid(tid)}`);
  return fieldsIn(group, 'memory', strings, {
    ...common,
    config: `${config.num}${pending === null ? '' : ` (${pending.num} …)`}`,
    shards: joinPhrases(shards),
    locks: locks.join(', '),
    transactions: Object.keys({ ...prepared, ...coordinating })
      .map(shortTid)
      .join(', '),
  });
}
