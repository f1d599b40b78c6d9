/** What became of each write, judged by the log of the server that was promoted last. */
import type { EndOfRun, Summary } from '#model/story/conclusion.ts';
import type { Language } from '#model/language.ts';
import type { NodeId, OpId } from '#model/protocol.ts';
import type { Message } from '#protocols/primary-backup/node/messages.ts';
import type { Durable, State } from '#protocols/primary-backup/node/state.ts';
import { failoverStrings } from '#protocols/primary-backup/strings/en-conclusion.ts';
import { entriesSentIn } from '#protocols/primary-backup/verify/faults.ts';
import { hasEntry, type Position } from '#protocols/primary-backup/verify/guarantees.ts';
import { claimed, type Observed } from '#protocols/primary-backup/verify/observer.ts';
import { latestOf, memoryOf } from '#protocols/shared/kit/verify/records.ts';

type End = EndOfRun<State, Message, Durable, Observed>;

export function writeStatuses({ moments, world, scenario, observed }: End, language: Language): Summary['statusOf'] {
  const strings = failoverStrings[language];
  const positions = new Map<OpId | null, Position>();
  const acknowledged = new Set(moments.flatMap((moment) => claimed(moment, 'acknowledged')).map(({ op }) => op));
  const refusals = new Map<OpId, NodeId>();
  for (const moment of moments) {
    const { packet, effects } = moment;
    if (packet?.message.type !== 'ClientRequest') continue;
    const op = `${packet.from}.${packet.message.seq}`;
    const entry = claimed(moment, 'acknowledged').at(-1) ?? latestOf(moment.world.nodes[packet.to])?.log.entries.at(-1);
    // After a crash in the middle of the step, the entry may exist only in the messages to the replicas.
    const own = entry?.op === op ? entry : entriesSentIn(moment).find((sent) => sent.op === op);
    if (own !== undefined) positions.set(op, own);
    if (effects.some((one) => one.type === 'note' && one.note === 'not-primary')) refusals.set(op, packet.to);
    else refusals.delete(op);
  }
  return ({ op, told }) => {
    const [position, refuser] = [positions.get(op), refusals.get(op)];
    if (position === undefined)
      return refuser === undefined || told !== 'fail'
        ? null
        : { fate: 'never-received', servers: [], say: (writes) => strings.refused(writes, refuser) };
    const servers = scenario.servers.filter((node) => {
      const log = latestOf(world.nodes[node])?.log;
      return log !== undefined && hasEntry(log, position);
    });
    const primary = observed.current!.node;
    const isLost = !servers.includes(primary) && (servers.length === 0 || world.nodes[primary]!.status === 'up');
    if (isLost || observed.writes.lost.some((one) => one.op === op))
      return {
        fate: 'lost',
        servers,
        isFinal: true,
        say: (writes) => strings.notOnPrimary(writes, primary, acknowledged.has(op)),
      };
    const { waiting = [] } = memoryOf(world.nodes[primary]) ?? {};
    if (waiting.some(({ client, seq }) => `${client}.${seq}` === op))
      return { fate: 'open', servers, say: (writes) => strings.unacknowledged(writes, servers) };
    return { fate: 'stored', servers, say: (writes) => strings.stored(writes, servers) };
  };
}
