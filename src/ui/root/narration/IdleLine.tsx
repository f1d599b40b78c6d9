/** Says why messages still move after the conclusion, or why none do. */
import { useMemo } from 'react';
import { momentsAfter } from '#app/narration/rounds/conclusion/settle.ts';
import type { Branch } from '#app/run/branch.ts';
import type { Packet } from '#model/world.ts';
import { lookOfMessage } from '#ui/run/looks.ts';
import { useReading } from '#ui/run/use-round.ts';
import { useLabState, useStrings, useView } from '#ui/shared/use-lab.ts';
import { narrationStrings } from './strings/en.ts';

/** Heartbeats are explained if one arrives within this many events. */
const EVENTS_AHEAD = 60;

export function IdleLine({ since }: { readonly since: number }) {
  const { present } = useStrings(narrationStrings);
  const view = useView();
  const heartbeats = useReading()?.voice.roundTable?.heartbeats;
  const branch = useLabState((state) => state.branch);
  const packets = useMemo(() => packetsAfter(branch, since), [branch, since]);
  const isBeating = packets?.some((packet) => lookOfMessage(view, packet).kind === 'heartbeat');
  const text = packets === null ? present.silence : isBeating && heartbeats;
  return text && <p data-line="hint">{text}</p>;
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
