/** The run screen's drawing of the system, with a button over each node that opens its menu. */
import { useRef, type CSSProperties } from 'react';
import type { LiveAction, SystemPicture } from '#model/load/live-picture.ts';
import type { Millis } from '#model/protocol.ts';
import { SMALL_TYPE } from '#ui/run/stage/geometry/layout.ts';
import { IslandMark } from '#ui/run/stage/ground/Tears.tsx';
import { Backdrop } from '#ui/run/stage/system/Backdrop.tsx';
import { heightFor, layoutSystem } from '#ui/run/stage/system/layout.ts';
import { SystemNodes } from '#ui/run/stage/system/SystemNodes.tsx';
import { Zones } from '#ui/run/stage/system/Zones.tsx';
import { useSize } from '#ui/shared/hooks/use-size.ts';
import styles from './live.module.css';
import { NodeMenu } from './NodeMenu.tsx';

/** The picture is magnified above its full size, and scrolls below its least size. In px. */
const FULL = { pitch: 64, height: 240, width: 830 } as const;
const LEAST = { pitch: 24, height: 104 } as const;
const MARGIN_PX = 4;

interface Props {
  readonly picture: SystemPicture;
  readonly time: Millis;
  readonly perform: (action: LiveAction) => void;
}

export function Picture({ picture, time, perform }: Props) {
  const { system, nodes, zoneActions } = picture;
  const ref = useRef<HTMLDivElement>(null);
  const size = useSize(ref);
  const heightOf = ({ pitch, height }: typeof FULL | typeof LEAST) =>
    Math.max(height, heightFor(system, pitch) + 2 * MARGIN_PX);
  const scale = size === null ? 1 : Math.max(1, Math.min(size.width / FULL.width, size.height / heightOf(FULL)));
  const room = size && {
    width: size.width / scale,
    height: size.height / scale,
    scale,
    top: MARGIN_PX,
    bottom: size.height / scale - MARGIN_PX,
    type: SMALL_TYPE,
    hasHint: false,
  };
  const layout = room && room.width > 0 ? layoutSystem(room, system) : null;
  return (
    <div className={styles.scroller} style={{ '--least': `${heightOf(LEAST)}px` } as CSSProperties} data-whole>
      <div ref={ref} className={styles.picture} style={{ minHeight: heightOf(LEAST) }}>
        {layout !== null && (
          <div style={{ scale }}>
            <svg width={layout.width} height={layout.height}>
              <Backdrop {...{ system, layout }} />
              <Zones {...{ system, layout }} toggle={({ name }) => perform(zoneActions[name]!)} />
              <g aria-hidden pointerEvents="none">
                <IslandMark
                  bridges={[]}
                  places={nodes.flatMap(({ id, status }) => (status === 'cut-off' ? layout.places[id]! : []))}
                />
                <SystemNodes {...{ system, layout }} />
              </g>
            </svg>
            {nodes.map((node) => (
              <NodeMenu key={node.id} place={layout.places[node.id]!} {...{ node, time, perform }} />
            ))}
          </div>
        )}
      </div>
    </div>
  );
}
