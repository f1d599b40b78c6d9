/** Says why messages still move after the conclusion, or why none do. */
import { useMemo } from 'react';
import { momentsAfter } from '#app/run/simulate.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Packet } from '#model/world.ts';
import { lookOfMessage } from '#ui/run/looks.ts';
import { useReading } from '#ui/run/use-round.ts';
import { useLabState, useStrings, useView } from '#ui/shared/use-lab.ts';
import { narrationStrings } from './strings/en.ts';

/** Heartbeats are explained if one arrives within this many events. */
const EVENTS_AHEAD = 60;

/** `since` is the event of the conclusion. It is undefined unless time has run on. */
export function useIdleHint(since: number | undefined): string | null {
  const { present } = useStrings(narrationStrings);
  const view = useView();
  const heartbeats = useReading()?.voice.roundTable?.heartbeats;
  const branch = useLabState((state) => state.branch);
  const packets = useMemo(() => (since === undefined ? [] : packetsAfter(branch, since)), [branch, since]);
  const isBeating = packets?.some((packet) => lookOfMessage(view, packet).kind === 'heartbeat');
  if (packets === null) return present.silence;
  return isBeating ? (heartbeats ?? null) : null;
}

/** The next messages to arrive, or null if no event follows at all. */
function packetsAfter(branch: Branch, seq: number): readonly Packet[] | null {
  let packets: Packet[] | null = null;
  for (const { choice, node, packet, world } of momentsAfter(branch, seq)) {
    packets ??= [];
    if (world.seq > seq + EVENTS_AHEAD) break;
    if (choice?.type === 'deliver' && node !== null && packet !== null) packets.push(packet);
  }
  return packets;
}
