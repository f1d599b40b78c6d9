/** The arrangement of a cluster with `columns`: layers that are joined by wires, or racks or replica groups in frames. */
import { useMemo } from 'react';
import { useNow } from '#ui/run/now.ts';
import type { Arrangement, ArrangementProps } from '#ui/run/stage/arrangement.ts';
import { rowHeightOf, SMALL_TYPE } from '#ui/run/stage/geometry/layout.ts';
import { useStable } from '#ui/run/stage/use-scene.ts';
import { useView } from '#ui/shared/use-lab.ts';
import { layoutColumns } from './column-layout.ts';
import { Frames } from './Frames.tsx';
import { layoutGroups } from './group-layout.ts';
import { layoutRacks } from './rack-layout.ts';

const RADIUS = { columns: 38, racks: 26 } as const;

export function Layers({ room, cast: { clients }, children }: ArrangementProps) {
  const cluster = useView().cluster!(useNow().branch.checkStates.at(-1)!.observed);
  const [columns, titles] = useStable([cluster.columns!, cluster.columnTitles ?? null] as const);
  const { areReplicaGroups } = cluster;
  const arrangement = useMemo((): Arrangement => {
    const type = room.type.isLarge ? { ...SMALL_TYPE, main: 14, small: 12 } : room.type;
    const size = { width: room.width, height: room.bottom };
    const sizes = { slot: { width: 132, height: 2 * rowHeightOf(type) }, top: room.top };
    const fixed = { ...room, type, tagWidth: 0, crown: 0 };
    if (titles === null) {
      const placement = layoutColumns(size, clients, columns, { ...sizes, radius: RADIUS.columns });
      return { layout: { ...fixed, ...placement }, hasWires: true };
    }
    const { frames, ...placement } = areReplicaGroups
      ? layoutGroups(room, clients, columns, titles)
      : layoutRacks(size, clients, columns, titles, { ...sizes, radius: RADIUS.racks });
    return {
      layout: { ...fixed, ...placement },
      backdrop: <Frames frames={frames} />,
      obstacles: frames.map(({ titleBox }) => titleBox),
    };
  }, [room, clients, columns, titles, areReplicaGroups]);
  return children(arrangement);
}
