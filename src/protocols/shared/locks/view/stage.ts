/** A lock service on the stage: who holds the lock according to each server, what each client thinks, and the data. */
import type { StageView, Label, NodeSummary, ShownValue } from '#model/stage-view.ts';
import type { Language } from '#model/language.ts';
import { clientColour } from '#model/panels/lock-chart.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import type { CommandLanguage } from '#model/spec.ts';
import { resultText } from '#model/result.ts';
import type { View } from '#model/view.ts';
import { sharedStageStrings } from '#protocols/shared/kit/strings/stage.ts';
import { orPlaceholder } from '#protocols/shared/kit/view/stage.ts';
import type { ServiceLog } from '#protocols/shared/locks/log.ts';
import type { Operation } from '#protocols/shared/locks/node/client-turn.ts';
import { lockServers } from '#protocols/shared/locks/node/cluster.ts';
import { LOCK_OPS, type LockCommand } from '#protocols/shared/locks/node/commands.ts';
import { isLogMessage } from '#protocols/shared/locks/node/replicated.ts';
import { isResourceMessage, type ResourceDisk, type ResourceMessage } from '#protocols/shared/locks/node/resource.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from '#protocols/shared/locks/node/service.ts';
import { protectionOf, type Protection } from '#protocols/shared/locks/node/settings.ts';
import { lockStageStrings } from '#protocols/shared/locks/strings/stage.ts';
import { lockStrings } from '#protocols/shared/locks/strings/en.ts';
import { isGranted, type Ledger } from '#protocols/shared/locks/verify/ledger.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { clientOf, type LockRecord } from '#protocols/shared/locks/verify/records.ts';
import { listText } from '#protocols/shared/locks/strings/list.ts';
import { distinct, victimsOf } from './scene.ts';
import type { ServiceView } from './service-view.ts';

type Types = ServiceTypes;
type Strings = typeof lockStageStrings.en;

interface Parts {
  readonly service: ServiceView;
  /** The service's own messages already have plain-language labels. */
  readonly view: Pick<View, 'message'>;
  readonly commands: CommandLanguage;
  readonly log: ServiceLog | undefined;
  /** Whether fencing tokens are the default protection. Otherwise the owner check is. */
  readonly tokens: boolean;
}

export function lockStageView(
  { service, view, commands, log, tokens }: Parts,
  language: Language,
): StageView<StateOf<Types>, MessageOf<Types>, DiskOf<Types>, LockObserved> {
  const [words, strings] = [sharedStageStrings[language], lockStageStrings[language]];
  const isLocking = (command: Plain) => (LOCK_OPS as readonly string[]).includes((command as LockCommand).op);
  return {
    shape: 'rows',
    hasValuesInPicture: true,
    server(record, _id, observed) {
      const { cluster, ledger } = observed;
      const resource = record.state ?? record.durable;
      if (resource?.kind === 'resource') return resourceSummary(resource, ledger, strings);
      const summary = serverSummary(record, observed, service, strings);
      // With observers or spare servers, not every lock server votes.
      const isMajority =
        (log !== undefined || service.needsMajority) && !cluster.config['observers'] && !cluster.config['voters'];
      return isMajority ? { ...summary, voters: lockServers(cluster) } : summary;
    },
    client(record, id, observed) {
      const state = clientOf(record);
      const counter = state === null ? null : service.counter?.(state, observed);
      return { ...clientSummary(record, id, observed, service, language), ...(counter != null && { counter }) };
    },
    message(message, _topics, config) {
      if (isLogMessage(message)) return log!.messageLabel(message.message, language);
      const protection = config && (protectionOf({ config }) ?? (tokens ? 'token' : 'owner'));
      return (
        (isResourceMessage(message) && resourceLabel(message, protection, strings)) || {
          text: view.message(message).label,
        }
      );
    },
    request: (command) => (isLocking(command) ? null : { text: commands.print(command) }),
    result(command, result) {
      if (!isLocking(command)) return { text: `${commands.print(command)}: ${resultText(result) || words.done}` };
      return (command as LockCommand).op === 'cycle' ? { text: strings.updated } : null;
    },
  };
}

/** Clients have the same colours as in the lock chart. A lock that has expired or lost its session has none. */
function serverSummary(
  record: LockRecord,
  observed: LockObserved,
  service: ServiceView,
  strings: Strings,
): NodeSummary {
  const holders = service.holders(record)?.filter(({ waits }) => waits !== true);
  if (holders === undefined) return { values: [], colour: null };
  const held = holders.map(({ client, lock }): ShownValue => {
    if (client === null) return { text: strings.sessionEnded(lock), state: 'plain' };
    if (service.hasExpired?.(record, lock, observed)) return { text: strings.expired(client, lock), state: 'plain' };
    const colour = clientColour(observed.cluster.clients.indexOf(client));
    return { text: strings.heldBy(client, lock), colour, state: 'settled', icon: 'lock' };
  });
  const values = orPlaceholder(held, strings.free);
  return {
    values,
    detail: values.map(({ text }) => text).join(', '),
    colour: held.find(({ state }) => state === 'settled')?.colour ?? null,
  };
}

function clientSummary(
  record: LockRecord,
  id: NodeId,
  { cluster, ledger }: LockObserved,
  service: ServiceView,
  language: Language,
): NodeSummary {
  const strings = lockStageStrings[language];
  const state = clientOf(record);
  if (state === null) return { values: [] };
  const colour = clientColour(cluster.clients.indexOf(id));
  const beliefs = Object.values(state.beliefs);
  const held = beliefs.map(({ attempt: { lock }, grant, doubt }): ShownValue => {
    if (doubt) return { text: strings.unsure(lock), colour, state: 'pending' };
    return isGranted(ledger, grant.id)
      ? { text: strings.holds(lock, grant.token), colour, state: 'settled', icon: 'lock' }
      : { text: strings.thinksItHolds(lock), colour, state: 'wrong' };
  });
  const { current } = state;
  if (current === null) return { values: held, colour };
  const values = [...updateOf(id, current, ledger, strings), ...held];
  // A card shows only its last value, and a valid grant already names the token.
  const token = current.phase === 'writing' && held.at(-1)?.state !== 'settled' ? current.grant!.token : null;
  if (token !== null) return { values, colour, note: strings[held.length === 0 ? 'withToken' : 'writing'](token) };
  const doing = service.client(state).doing ?? lockStrings[language].view.phases[current.phase](current.attempt.lock);
  return { values, colour, note: current.phase === 'calling' ? '' : doing };
}

/** How far a client's update has got: what it read, then what it writes, and then how the write ended. */
function updateOf(
  id: NodeId,
  { seq, phase, read }: Operation,
  ledger: Ledger,
  strings: Strings,
): readonly ShownValue[] {
  if (read == null) return [];
  const op = `${id}.${seq}`;
  const written = listText(`${read.value} ${op}`.trimStart());
  if (phase === 'writing') return [{ text: strings.write(written, null), state: 'plain' }];
  const write = ledger.accesses.findLast((access) => access.op === op && access.kind === 'write');
  if (write === undefined) return [{ text: strings.read(listText(read.value)), state: 'plain' }];
  if (write.overwritten.length > 0) return [{ text: strings.overwrote(victimsOf(write)), state: 'wrong' }];
  return [{ text: write.accepted ? strings.wrote(written) : strings.writeRefused, state: 'plain' }];
}

/** A list is marked as wrong until the next write to it. */
function resourceSummary({ items }: ResourceDisk, { accesses }: Ledger, strings: Strings): NodeSummary {
  const lists = Object.entries(items)
    .filter(([, { value }]) => value !== '')
    .map(([lock, { value }]) => {
      const write = accesses.findLast((one) => one.lock === lock && one.kind === 'write' && one.accepted);
      return { text: strings.list(listText(value)), victims: write?.value === value ? victimsOf(write) : [] };
    });
  const values = orPlaceholder(
    lists.map(({ text, victims }) => ({ text, state: victims.length > 0 ? 'wrong' : 'plain' })),
    strings.emptyList,
  );
  const victims = distinct(lists.flatMap((list) => list.victims));
  if (victims.length > 0) return { values, note: strings.lost(victims) };
  const highest = Math.max(0, ...Object.values(items).map((item) => item.highest));
  return { values, note: highest === 0 ? '' : strings.highestToken(highest) };
}

/** A refusal does not carry its reason, but a resource makes only one kind of check. */
function resourceLabel(message: ResourceMessage, protection: Protection | undefined, strings: Strings): Label | null {
  if (message.type === 'ResourceRead') return { text: strings.readList };
  if (message.type === 'ResourceWrite') return { text: strings.write(listText(message.value), message.token) };
  if (message.type === 'ResourceRefused' && protection !== undefined) return { text: strings.refused[protection] };
  if (message.type !== 'ResourceValue') return null;
  return { text: message.value === '' ? strings.emptyList : strings.list(listText(message.value)) };
}
