/** The arrangement of servers that have tokens on a hash ring. */
import { useMemo, type ComponentType } from 'react';
import type { RingPanel } from '#model/panels/panels.ts';
import type { ServerRing } from '#model/panels/server-ring.ts';
import { useNow } from '#ui/run/now.ts';
import { ringStrings } from '#ui/run/panels/kinds/ring/strings/en.ts';
import { usePanels } from '#ui/run/panels/use-panels.ts';
import type { ArrangementProps } from '#ui/run/stage/arrangement.ts';
import { areDrawn, useStable } from '#ui/run/stage/use-scene.ts';
import { useStageView } from '#ui/run/stage-view.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { layoutRing } from './layout.ts';
import { marksOf, tagBox } from './marks.ts';
import { partitionRing } from './partition.ts';
import styles from './ring.module.css';
import { RingDrawing } from './RingDrawing.tsx';
import { SideMarks } from './SideMarks.tsx';

/** A value with more characters does not fit on a client's usual card. */
const SHORT_VALUE = 11;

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
  const { world, branch, checkState } = useNow();
  const stageView = useStageView();
  const { packets, links } = world;
  const hasRuleLabel = branch.scenario.off.length > 0;
  const isBusy = packets.some(({ from, to }) => areDrawn(offstage, from, to));
  const hasLongValues = ring.walk?.stops.some(({ value }) => value.text.length > SHORT_VALUE) === true;
  const whole = useMemo(
    () => layoutRing(room, seating, clients, hasRuleLabel, hasLongValues),
    [room, seating, clients, hasRuleLabel, hasLongValues],
  );
  const { dial } = whole;
  const strings = useStrings(ringStrings).partition;
  const partition = useMemo(() => partitionRing(whole, seating, links, strings), [whole, seating, links, strings]);
  const { layout, sides, islands, tears } = partition;
  const tags = seating.flatMap(({ node, isMember }) => {
    const { detail } = stageView.server(world.nodes[node]!, node, checkState.observed);
    return isMember && detail !== undefined && layout.tagWidth > 0 ? [tagBox(dial, node, detail)] : [];
  });
  // Most events change nothing on the ring.
  const figure = useStable({
    arcs,
    keys,
    tags,
    seats: ring.seats,
    walk: ring.walk,
    change: ring.change,
    hidesCount: ring.change !== null && isBusy,
  });
  const drawn = useMemo(() => {
    const marks = marksOf(dial, figure, partition);
    return {
      backdrop: (
        <g className={partition.layout.tear && styles.torn}>
          <RingDrawing dial={dial} figure={figure} marks={marks} />
          <SideMarks partition={partition} />
        </g>
      ),
      obstacles: [...marks.taken, ...partition.taken],
    };
  }, [dial, figure, partition]);
  return children({ layout, offstage, sides, islands, tears, ...drawn });
}
