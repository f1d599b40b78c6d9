/** What each client was told, for the subjects that do not account for their writes. */
import { conclusionStrings, type Obstacle, type ToldRequest } from '#app/narration/rounds/strings/en-conclusion.ts';
import type { Voice } from '#app/narration/rounds/voice.ts';
import type { Branch } from '#app/run/branch.ts';
import { joinSentences } from '#base/prose.ts';
import type { Operation } from '#checks/history.ts';
import { stopsRequests } from '#model/clients.ts';
import type { ConclusionLine } from '#model/story/conclusion.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { serverOf } from '#model/operation-relations.ts';
import { isLinkOpen, reaches } from '#model/reach.ts';
import { resultText } from '#model/result.ts';
import { serversOf } from '#model/servers.ts';
import { assignmentsIn, keyReadBy } from '#model/strings/en-phrases.ts';
import type { Moment } from '#model/world.ts';

/** A client's requests are counted if there are more than this. */
const MOST_NAMED_REQUESTS = 2;
const LONGEST_RESULT = 24;

export function countEach<T>(values: readonly T[]): readonly (readonly [T, number])[] {
  return [...new Set(values)].map((value) => [value, values.filter((other) => other === value).length]);
}

/** False once the operation has returned, or its client has forgotten it in a crash. */
export function isAwaited({ client, invoked, returned }: Operation, moments: readonly Moment[]): boolean {
  const { status, boots } = moments.at(-1)!.world.nodes[client]!;
  return returned === null && status !== 'down' && boots === moments[invoked.seq]!.world.nodes[client]!.boots;
}

/** The operation of the user's last request to a client before event `seq`. */
export function lastRequestIn(branch: Branch, seq: number, operations: readonly Operation[]): Operation | null {
  const { script, moments } = branch;
  const index = script.findLastIndex(
    ([at, , one]) => at < seq && one.type === 'request' && !serversOf(branch).includes(one.node),
  );
  if (index < 0) return null;
  // Switching traffic off only ends the experiment of the action before it.
  const action = script[stopsRequests(moments, script[index]![0] + 1) ? index - 1 : index];
  return action === undefined ? null : operationRequestedAt(branch, moments[action[0] + 1]!, operations);
}

/** A busy client begins the operation later. */
export function operationRequestedAt(
  { plugin, moments }: Branch,
  { choice, world }: Moment,
  operations: readonly Operation[],
): Operation | null {
  if (choice?.type !== 'request') return null;
  const later = operations.filter(({ client, invoked }) => client === choice.node && invoked.seq >= world.seq);
  // The same command may already be waiting in the client's queue.
  const sender = moments[world.seq - 1]!.world.nodes[choice.node];
  const queued = (sender && plugin.views[FIXED_LANGUAGE].node(sender, choice.node).queue) ?? [];
  const alike = later.filter(({ command }) => plugin.commands.print(command) === choice.command);
  return (
    alike.find((one) => later.indexOf(one) >= queued.length) ??
    alike[0] ??
    later.find(({ invoked }) => invoked.seq === world.seq) ??
    null
  );
}

export function clientLines(
  voice: Voice,
  operations: readonly Operation[],
  moments: readonly Moment[],
): readonly ConclusionLine[] {
  const strings = conclusionStrings[voice.language];
  const clients = [...new Set(operations.map(({ client }) => client))].toSorted();
  const sentences = clients.flatMap((client) => {
    const own = operations.filter((one) => one.client === client);
    const requests = own.map((operation) => toldRequest(voice, operation, moments));
    const told =
      own.length > MOST_NAMED_REQUESTS
        ? strings.counted(client, own.length, countEach(requests.map(({ outcome }) => outcome)))
        : strings.told(client, requests);
    const last = own.at(-1)!;
    return [told, ...(last.returned?.outcome === 'ok' ? [] : obstacleOf(voice, last, moments))];
  });
  return sentences.length === 0 ? [] : [{ kind: 'clients', text: joinSentences(sentences) }];
}

function toldRequest({ plugin, roundTable }: Voice, operation: Operation, moments: readonly Moment[]): ToldRequest {
  const { returned } = operation;
  const command = plugin.commands.print(operation.command);
  const outcome = returned?.outcome ?? (isAwaited(operation, moments) ? 'waiting' : 'unknown');
  const isShown = roundTable?.showsResult?.(command) ?? assignmentsIn(command) === null;
  if (returned?.outcome !== 'ok' || !isShown) return { command, outcome, result: '' };
  const isRead = keyReadBy(command) !== null;
  const values: readonly unknown[] = Array.isArray(returned.result) ? returned.result : [returned.result];
  if (isRead && values.every((value) => value === null)) return { command, outcome, result: null };
  const result = isRead && returned.result === '' ? '""' : resultText(returned.result);
  return { command, outcome, result: result.length > LONGEST_RESULT ? '' : result };
}

/** Says so if the client's latest message went to a server that cannot respond, unless that began after the request ended. */
function obstacleOf(
  { language }: Voice,
  { client, returned }: Operation,
  moments: readonly Moment[],
): readonly string[] {
  const { world } = moments.at(-1)!;
  const sending = moments.findLast(
    ({ node, effects }) => node === client && effects.some(({ type }) => type === 'send'),
  );
  const [to, ...others] = new Set(sending?.effects.flatMap((effect) => (effect.type === 'send' ? [effect.to] : [])));
  const status = world.nodes[to ?? '']?.status;
  if (to === undefined || status === undefined || others.length > 0) return [];
  const atEnd = returned === null ? world : moments[returned.seq]!.world;
  if (reaches(world, client, to) || reaches(atEnd, client, to)) return [];
  return [conclusionStrings[language].lastAsked(client, to, status === 'up' ? 'cut' : status)];
}

/** What kept the only server that the client asked from responding, as of the end of the operation. */
export function obstacleTo(operation: Operation, moments: readonly Moment[]): Obstacle | null {
  const server = serverOf(operation, moments);
  if (server === null) return null;
  const { world } = moments[operation.returned?.seq ?? moments.length - 1]!;
  const { status } = world.nodes[server]!;
  if (status !== 'up') return { server, kind: status };
  return isLinkOpen(world, operation.client, server) ? null : { server, kind: 'cut' };
}
