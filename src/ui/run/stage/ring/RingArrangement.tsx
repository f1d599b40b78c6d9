/** The arrangement of servers that have tokens on a hash ring. */
import { useMemo, type ComponentType } from 'react';
import type { RingPanel } from '#model/panels.ts';
import type { ServerRing } from '#model/server-ring.ts';
import { useNow } from '#ui/run/now.ts';
import { usePanels } from '#ui/run/panels/use-panels.ts';
import type { ArrangementProps } from '#ui/run/stage/arrangement.ts';
import { areDrawn, useStable } from '#ui/run/stage/use-scene.ts';
import { layoutRing, partitionRing } from './layout.ts';
import { marksOf } from './marks.ts';
import { RingDrawing } from './RingDrawing.tsx';

/** `Fallback` arranges a run that has no ring to show. */
export function RingArrangement({
  Fallback,
  ...props
}: ArrangementProps & { readonly Fallback: ComponentType<ArrangementProps> }) {
  const panel = usePanels().find((one) => one.type === 'ring');
  return panel?.servers === undefined || panel.servers.isPlain ? (
    <Fallback {...props} />
  ) : (
    <OnRing {...props} panel={panel} ring={panel.servers} />
  );
}

interface Props extends ArrangementProps {
  readonly panel: RingPanel;
  readonly ring: ServerRing;
}

function OnRing({ panel: { arcs, keys }, ring, room, cast: { clients }, children }: Props) {
  const seating = useStable(ring.seats.map(({ isDown: _, ...seat }) => seat));
  const offstage = useStable(ring.seats.filter(({ isOffstage }) => isOffstage).map(({ node }) => node));
  const { world, branch } = useNow();
  const { packets, links } = world;
  const hasRuleLabel = branch.scenario.off.length > 0;
  const isBusy = packets.some(({ from, to }) => areDrawn(offstage, from, to));
  const { dial, layout } = useMemo(
    () => layoutRing(room, seating, clients, hasRuleLabel),
    [room, seating, clients, hasRuleLabel],
  );
  const { sides, islands } = useMemo(() => partitionRing(dial, layout, seating, links), [dial, layout, seating, links]);
  // Most events change nothing on the ring.
  const figure = useStable({
    arcs,
    keys,
    seats: ring.seats,
    walk: ring.walk,
    change: ring.change,
    hidesCount: ring.change !== null && isBusy,
  });
  const drawn = useMemo(() => {
    const marks = marksOf(dial, figure, islands);
    return {
      backdrop: <RingDrawing dial={dial} figure={figure} marks={marks} />,
      obstacles: [...marks.taken, ...marks.names],
    };
  }, [dial, figure, islands]);
  return children({ layout, offstage, sides, islands, ...drawn });
}
