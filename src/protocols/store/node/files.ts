/**
 * A router's side of deduplication. A write adds a reference to each of its chunks, stores their list under its key, and
 * then releases the chunks of the file that it has replaced. A request that fails halfway can therefore leave an unused
 * chunk behind, but never a file that lacks one. A read fetches the list and then the chunks.
 */
import { valueAt, withValue } from '#base/sorted-map.ts';
import type { NodeId } from '#model/protocol.ts';
import { endCall, newCall, nextCall, respond, respondWith, startCall } from './calls.ts';
import type { Job, RouterTurn } from './router-state.ts';
import { SENDERS, type ChunkCommand, type Item, type Outcome, type Put, type Replaced } from './wire.ts';

/** The request's own job waits without sending anything, while the jobs with the next tags handle one chunk each. */
function waitForChunks(
  turn: RouterTurn,
  { from, request }: Pick<Job, 'from' | 'request'>,
  command: Job['call']['command'],
  item: Item | null,
  parts: readonly ChunkCommand[],
): void {
  const { state } = turn;
  const call = newCall(turn, request, command);
  const unsent = { shard: 0, to: state.env.self, sends: 0, inDoubt: 0, isPaused: false, due: request.deadline };
  const file = { item, pending: parts.length, generation: null };
  state.jobs = withValue(state.jobs, call.tag, { from, request, call, ...unsent, file });
  for (const part of parts) startCall(turn, from, request, part);
}

export function putChunks(turn: RouterTurn, from: NodeId, request: Job['request'], put: Put): void {
  const parts = put.chunks!.map((key, part) => ({ op: 'put-chunk', key, part, holder: put.value }) as const);
  waitForChunks(turn, { from, request }, put, null, parts);
}

export function getChunks(turn: RouterTurn, job: Job, item: Item): void {
  endCall(turn, job);
  const parts = item.chunks!.map((key, part) => ({ op: 'get-chunk', key, part }) as const);
  waitForChunks(turn, job, job.call.command, item, parts);
}

export function releaseChunks(
  turn: RouterTurn,
  { from, request }: Job,
  { holder, chunks, generation }: Replaced,
): void {
  for (const key of chunks) startCall(turn, from, request, { op: 'release-chunk', key, holder, generation });
}

export function onChunkReply(turn: RouterTurn, job: Job, command: ChunkCommand, outcome: Outcome): void {
  const { state } = turn;
  endCall(turn, job);
  if (command.op === 'release-chunk') return;
  const parent = valueAt(state.jobs, job.call.tag - SENDERS * (command.part + 1));
  if (parent?.file === undefined) return;
  if (outcome.status !== 'chunk') return respond(turn, parent, 'refused', null);
  const { wasStored, generation: own } = outcome;
  const { item, pending } = parent.file;
  if (item === null) {
    turn.note('stores-chunk', { id: job.call.id, key: command.key, wasStored });
    state.chunksPut += 1;
    if (wasStored) state.duplicateChunks += 1;
  } else if (!wasStored) {
    const { key } = parent.request.payload;
    return nextCall(turn, parent, {
      op: 'check-file',
      key,
      chunk: command.key,
      version: item.version,
      generation: own,
    });
  }
  const generation = Math.min(own, parent.file.generation ?? own);
  if (pending > 1)
    state.jobs = withValue(state.jobs, parent.call.tag, {
      ...parent,
      file: { item, pending: pending - 1, generation },
    });
  else if (item === null) nextCall(turn, parent, { ...(parent.call.command as Put), generation });
  else respondWith(turn, parent, item);
}
