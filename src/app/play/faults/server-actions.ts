/** Turns a protocol's offers, such as "write here", into choices, with a client that can deliver the request. */
import { clientsOf, type Branch } from '#app/run/branch.ts';
import { canonical } from '#base/fingerprint.ts';
import { items } from '#base/sequence.ts';
import { refusal } from '#kernel/permits.ts';
import type { ActionKind, ActionRequest } from '#model/actions.ts';
import type { Choice } from '#model/choice.ts';
import { freeClientNames, isSendingTraffic } from '#model/clients.ts';
import { linesAhead } from '#model/detours.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { NodeId } from '#model/protocol.ts';
import { isLinkOpen, runningAmong } from '#model/reach.ts';
import type { Refusal } from '#model/refusal.ts';
import { serversIn } from '#model/servers.ts';

export interface Sender {
  readonly client: NodeId;
  /** A `moved` client comes from another side of the network. A `busy` one gives up its pending requests first. */
  readonly kind: 'idle' | 'new' | 'moved' | 'busy';
}

export interface ServerAction {
  readonly kind: ActionKind;
  /** What the label names, such as `x = 5`. */
  readonly about: string;
  readonly target?: string;
  /** Null if the action needs no client. */
  readonly sender: Sender | null;
  /** They belong together, as one step of Undo. */
  readonly choices: readonly Choice[];
  readonly refused: Refusal | null;
}

/** The timer at which the shared client gives up. It runs exactly while an operation is pending. */
export const DEADLINE = 'deadline';

/** Matches each key of a command or a transaction. Without an amount, `add` and `transfer` name servers. */
const KEYS = /(?<=(?:^|;)\s*)(?:(?:put|get|append|cas|delete) ([^\s;]+)|add (\S+) -?\d|transfer (\S+) (\S+) \d)/g;

/** The actions of a server or client at event `seq`. */
export function serverActions(branch: Branch, seq: number, node: NodeId): readonly ServerAction[] {
  const { plugin, scenario } = branch;
  const { world } = branch.moments[seq]!;
  if (plugin.actions === undefined) return [];
  const context = { scenario, world, used: usedIn(branch, seq), keys: usersKeys(branch, seq) };
  const offers =
    plugin.actions[serversIn(world, scenario).includes(node) ? 'offers' : 'clientOffers']?.(node, context) ?? [];
  return offers.map(({ kind, about = '', target, preparation, operation, via, request, refused }): ServerAction => {
    const sent = request && routeRequest(branch, seq, request);
    const orders = [preparation, operation].flatMap((command): Choice[] =>
      command === undefined ? [] : [{ type: 'request', node: via ?? node, command }],
    );
    const choices = [...orders, ...(sent?.choices ?? [])];
    const why: Refusal | null =
      refused ?? (sent === null ? { kind: 'no-client' } : refusal(scenario, world, choices[0]!, plugin.protocol));
    return { kind, about, ...(target && { target }), sender: sent?.sender ?? null, choices, refused: why };
  });
}

export function usedIn({ plugin, scenario, script, histories }: Branch, seq: number): string {
  const manual = script.filter(([after]) => after < seq).map(([, , choice]) => choice);
  const choices = [...scenario.plan.map(([, choice]) => choice), ...manual];
  return [
    ...choices.flatMap((choice) => (choice.type === 'request' ? [choice.command] : [])),
    ...items(histories[seq]!.operations).map(({ command }) => plugin.commands.print(command)),
    JSON.stringify(scenario.disks),
  ].join('\n');
}

/** The keys of the user's requests, the latest first. A plan counts too, unless it is that of a built-in scenario. */
export function usersKeys({ plugin, scenario, script }: Branch, seq: number): readonly string[] {
  const plan = canonical(scenario.plan);
  const isBuiltIn = plugin.scenarios.some((preset) => canonical(preset.scenario.plan) === plan);
  const choices = [
    ...(isBuiltIn ? [] : scenario.plan.map(([, choice]) => choice)),
    ...script.filter(([after]) => after < seq).map(([, , choice]) => choice),
  ];
  const matches = choices
    .toReversed()
    .flatMap((one) => (one.type === 'request' ? [...one.command.matchAll(KEYS)] : []));
  return [...new Set(matches.flatMap((match) => match.slice(1).filter(Boolean)))];
}

export interface RoutedRequest {
  readonly sender: Sender;
  readonly choices: readonly Choice[];
}

/** The choices that send a request to a server at once. Returns null if no client is running and none can be added. */
export function routeRequest(branch: Branch, seq: number, request: ActionRequest): RoutedRequest | null {
  const sender = chooseSender(branch, seq, request);
  if (sender === null) return null;
  const [{ client: node, kind }, { to, command }] = [sender, request];
  const choices: Choice[] = [];
  if (kind === 'busy') {
    const { queue = [] } = branch.plugin.views[FIXED_LANGUAGE].node(branch.moments[seq]!.world.nodes[node]!, node);
    for (let left = queue.length; left >= 0; left--) choices.push({ type: 'fire', node, timer: DEADLINE });
  }
  if (branch.plugin.protocol.addsClients && (kind === 'new' || !isConnected(branch, seq, node, to)))
    choices.push({ type: 'client', node, to });
  const read = request.readFirst?.(node);
  if (read != null) choices.push({ type: 'request', node, to, command: read });
  return { sender, choices: [...choices, { type: 'request', node, to, command }] };
}

function chooseSender(branch: Branch, seq: number, { to, preferred = [] }: ActionRequest): Sender | null {
  const { scenario } = branch;
  const { world } = branch.moments[seq]!;
  const clients = clientsOf(branch, seq);
  // A request that blocks, or a move to another side, would stop a client's traffic.
  const available = (ids: readonly NodeId[]) => runningAmong(world, ids).filter((id) => !isSendingTraffic(world, id));
  const isRestricted = available(preferred).length > 0;
  const running = available(isRestricted ? preferred : clients);
  const dueOf = (id: NodeId): number | undefined => world.nodes[id]!.timers[DEADLINE]?.due;
  const idle = running.filter((id) => dueOf(id) === undefined);
  const near = idle.filter((id) => isConnected(branch, seq, id, to));
  // The plan's own request would have to wait behind the user's.
  const ahead = [...(world.postponed?.requests ?? []), ...linesAhead(scenario, world)];
  const planned = ahead.flatMap((one) => (one.type === 'request' ? [one.node] : []));
  const first = (kind: Sender['kind'], [client]: readonly NodeId[]): Sender | null =>
    client === undefined ? null : { client, kind };
  const unplanned = near.filter((id) => !planned.includes(id));
  const longestWaiting = (): readonly NodeId[] => running.toSorted((a, b) => dueOf(a)! - dueOf(b)!);
  if (!branch.plugin.protocol.addsClients) return first('idle', [...unplanned, ...near, ...idle, ...running]);
  return (
    first('idle', unplanned) ??
    first('new', isRestricted ? [] : freeClientNames({ ...scenario, clients })) ??
    first('idle', near) ??
    first('moved', idle) ??
    first('busy', longestWaiting())
  );
}

export function isConnected({ moments }: Branch, seq: number, client: NodeId, server: NodeId): boolean {
  const { world } = moments[seq]!;
  return isLinkOpen(world, client, server) && isLinkOpen(world, server, client);
}
