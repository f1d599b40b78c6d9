/** The picture beside a ring of servers: a grid of all copies, or plain rows where a grid would be no better. */
import { useEffect, useRef, type CSSProperties } from 'react';
import { bySide } from '#app/run/sides.ts';
import { isSendingTraffic } from '#model/clients.ts';
import type { RingPanel } from '#model/panels/panels.ts';
import type { KeyRow, ServerRing } from '#model/panels/server-ring.ts';
import { sitesIn } from '#model/sites.ts';
import { useNow } from '#ui/run/now.ts';
import { rowLabel, widthOfRowNames } from '#ui/run/panels/kinds/parts/row-names.ts';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import { layoutGrid } from './grid-layout.ts';
import { KeyGrid } from './KeyGrid.tsx';
import { KeyRows } from './KeyRows.tsx';
import { stopPointing } from './pointed-key.ts';
import styles from './rows.module.css';
import { ringStrings } from './strings/en.ts';

const CROWN_PX = 18;

interface Props {
  readonly panel: RingPanel;
  readonly ring: ServerRing;
}

export function KeysOnServers({ panel: { title, owners }, ring }: Props) {
  const { rows, columns, isPlain, walk, summary } = ring;
  const strings = useStrings(ringStrings);
  const lab = useLab();
  const { world, branch } = useNow();
  const { servers } = branch.scenario;
  const frame = useRef<HTMLDivElement>(null);
  const size = useSize(frame);
  useEffect(() => stopPointing, []);
  const hasTraffic = Object.keys(world.nodes).some((node) => isSendingTraffic(world, node));
  const hasSeveralKeys = columns.some(({ key }) => key !== (walk ?? columns[0]!).key);
  const order = bySide(
    rows.map((node) => ({ node })),
    world.links,
    sitesIn(world.network),
  );
  const sideOf = (node: string): number =>
    order.slice(0, order.findIndex(({ row }) => row.node === node) + 1).filter(({ isTorn }) => isTorn).length;
  // These names have no crown, so they need less room than those of other pictures.
  const namesWidth = widthOfRowNames(servers, false, 0) - CROWN_PX;
  const layout = size !== null && hasSeveralKeys ? layoutGrid(size, ring, { order, namesWidth }) : null;
  // Low rows show only the key of the latest request.
  const hasOtherLoss = columns.some(
    ({ key, cells }) => key !== walk?.key && Object.values(cells).some(({ state }) => state === 'lost'),
  );
  const isGrid = layout !== null && (!layout.isTiny || walk === null || hasTraffic || hasOtherLoss);
  const name = (node: string) => (
    <>
      <button
        type="button"
        data-node={node}
        title={owners.find(({ id }) => id === node)?.text}
        onClick={() => lab.select({ type: 'node', node })}
      >
        {rowLabel(servers, node)}
      </button>
      {order.some(({ isTorn }) => isTorn) && <span className={controls.hidden}>{strings.side(1 + sideOf(node))}</span>}
    </>
  );
  return (
    <div ref={frame} className={styles.picture} style={{ '--names': `${namesWidth}px` } as CSSProperties}>
      {isGrid ? (
        <KeyGrid {...{ title, ring, layout, order, name }} />
      ) : (
        <KeyRows {...{ title, walk, isPlain, order, name }} seats={rowsOf(ring)} />
      )}
      {(!isGrid || layout.footer === 'summary') && (
        <p className={styles.summary}>
          <strong>{summary[0]}</strong> {summary[1]}
        </p>
      )}
    </div>
  );
}

function rowsOf({ seats, columns }: ServerRing): readonly KeyRow[] {
  return seats.map((seat) => ({
    ...seat,
    keys: columns.flatMap(({ key, cells }) => (seat.node in cells ? [{ key, ...cells[seat.node]! }] : [])),
  }));
}
