/** Compares a client's heuristic command with what it does to the participant's disk, and with the response. */
import { tableOf, valueAt } from '#base/key-table.ts';
import type { NodeId } from '#model/protocol.ts';
import { opOf } from '#protocols/shared/kit/node/command.ts';
import type { HeuristicCommand } from '#protocols/two-phase/node/operator.ts';
import { diskOf, memoryOf, type TwoPhaseMoment, type TwoPhaseWorld } from './records.ts';

export interface HeuristicRequests {
  /** For each request that was applied or refused, whether it was applied. */
  readonly applied: { readonly [request: string]: boolean };
  /** The latest request that was not handled as its client asked or was told. */
  readonly mishandled: { readonly node: NodeId; readonly request: string; readonly seq: number } | null;
}

export const NO_HEURISTIC_REQUESTS: HeuristicRequests = { applied: {}, mishandled: null };

export function observeHeuristics(
  known: HeuristicRequests,
  moment: TwoPhaseMoment,
  was: TwoPhaseWorld,
): HeuristicRequests {
  const { node, packet, effects, world } = moment;
  if (packet?.message.type !== 'ClientRequest' || opOf(packet.message.command) !== 'heuristic') return known;
  const { client, seq } = packet.message;
  const command = packet.message.command as HeuristicCommand;
  const before = node === command.node ? memoryOf(was.nodes[node ?? '']) : null;
  if (node === null || before === null) return known;
  const request = `${client}.${seq}`;
  const earlier = known.applied[request];
  const disk = diskOf(world.nodes[node]);
  const inDoubt = Object.values(before.participating).filter(({ phase }) => phase === 'prepared');
  const wanted = inDoubt.find(({ tid }) => tid === (command.tid ?? tid));
  const record = disk?.log.find(
    (one) => 'heuristic' in one && one.heuristic && inDoubt.some(({ tid }) => tid === one.tid),
  );
  const [status] = effects.flatMap((one) =>
    one.type === 'send' && one.to === client && one.message.type === 'ClientReply' && one.message.seq === seq
      ? one.message.status
      : [],
  );
  if (record === undefined && status === undefined) return known;
  const isApplied = record !== undefined || earlier === true;
  const values = command.decision === 'commit' ? tableOf(wanted?.writes ?? {}) : before.store;
  const isAsAsked =
    record === undefined
      ? // A refusal may have been stored in a step that crashed before its response.
        wanted === undefined || before.guesses[client]?.seq === seq
      : earlier === undefined &&
        record.tid === wanted?.tid &&
        record.kind === command.decision &&
        Object.keys(wanted.writes).every((key) => valueAt(disk!.store, key) === valueAt(values, key));
  const isTruthful = status === undefined || (status === 'ok') === isApplied;
  return {
    applied: { ...known.applied, [request]: isApplied },
    mishandled: isAsAsked && isTruthful ? null : { node, request, seq: world.seq },
  };
}
