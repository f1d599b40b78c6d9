/** One row per server with the keys that it holds. The replicas of a read or write show their value of its key instead. */
import { Fragment, type CSSProperties, type ReactNode } from 'react';
import { joinPhrases } from '#base/prose.ts';
import type { NodeId } from '#model/protocol.ts';
import type { KeyRow, RingWalk } from '#model/panels/server-ring.ts';
import { LOSS_WEIGHT } from '#ui/run/panels/reveal.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { SiteHeading } from '#ui/run/panels/kinds/parts/SiteHeading.tsx';
import { Tear } from '#ui/run/panels/kinds/parts/Tear.tsx';
import { useExplained } from '#ui/run/use-explained.ts';
import { FLAWS, type RowOrder } from './grid-layout.ts';
import { ownerStyle } from './owner-style.ts';
import styles from './rows.module.css';
import { ringStrings } from './strings/en.ts';

const MOST_CELLS = 8;
const MOST_COMING = 2;

interface Props {
  readonly title: string;
  readonly seats: readonly KeyRow[];
  readonly walk: RingWalk | null;
  /** Leaves out the order of the servers on the ring. */
  readonly isPlain?: boolean;
  /** The servers to show, by side of a partition and by site. By default, all are shown. */
  readonly order?: RowOrder;
  /** Draws a server's name. */
  readonly name: (node: NodeId) => ReactNode;
}

export function KeyRows({ title, seats, walk, isPlain = false, order, name }: Props) {
  // Where many keys move at once, their dashed outlines have to say it.
  const isCrowded = seats.some(({ keys }) => keys.filter(({ state }) => state === 'coming').length > MOST_COMING);
  const rows: RowOrder = order ?? seats.map((row) => ({ row, isTorn: false, site: undefined }));
  return (
    <ul className={styles.rows} aria-label={title} data-walking={walk !== null || undefined}>
      {rows.map(({ row: { node }, isTorn, site }, index) => {
        const side = rows.slice(0, index + 1).filter((one) => one.isTorn).length;
        const position = seats.findIndex((seat) => seat.node === node);
        return (
          <Fragment key={node}>
            {isTorn && (
              <li className={styles.tear} style={{ '--side': side } as CSSProperties} aria-hidden>
                <Tear />
              </li>
            )}
            {site && (
              <li className={styles.site} aria-hidden>
                <SiteHeading site={site} />
              </li>
            )}
            <Row seat={seats[position]!} {...{ position, side, walk, isPlain, isCrowded }}>
              {name(node)}
            </Row>
          </Fragment>
        );
      })}
    </ul>
  );
}

interface RowProps {
  readonly seat: KeyRow;
  readonly position: number;
  readonly side: number;
  readonly walk: RingWalk | null;
  readonly isPlain: boolean;
  readonly isCrowded: boolean;
  readonly children: ReactNode;
}

function Row({ seat: { node, isDown, keys }, position, side, walk, isPlain, isCrowded, children }: RowProps) {
  const explained = useExplained(node);
  const strings = useStrings(ringStrings);
  const place = walk?.stops.findIndex((one) => one.node === node) ?? -1;
  const stop = walk?.stops[place];
  const flaw = FLAWS.find((state) => state === stop?.copy?.state);
  return (
    <li
      className={styles.row}
      style={{ ...ownerStyle(position), '--side': side, '--place': isPlain ? position : place } as CSSProperties}
      data-plain={isPlain || undefined}
      data-down={isDown || undefined}
      data-stop={stop !== undefined || undefined}
    >
      <span className={styles.server}>
        {children}
        {isDown && <small>{strings.down}</small>}
      </span>
      {stop === undefined && (
        <span className={styles.cells}>
          {keys.length === 0 ? <small>{strings.noKeys}</small> : <Held {...{ node, keys, isCrowded }} />}
        </span>
      )}
      {stop !== undefined && !isPlain && (
        <>
          <span className={styles.order} data-fallback={stop.isFallback || undefined} aria-hidden>
            {stop.order}
          </span>
          <span className={styles.reason}>
            <span>{stop.reason}</span>
            {stop.remark && <small title={stop.remark}>{stop.remark}</small>}
          </span>
        </>
      )}
      {stop !== undefined && (
        <span
          className={`${styles.cell} ${styles.value}`}
          data-state={flaw ?? stop.value.state}
          data-weight={flaw === 'lost' ? LOSS_WEIGHT : undefined}
          data-explained={explained(walk!.key)}
          title={stop.value.text}
        >
          <span>
            {flaw === undefined || flaw === 'missing'
              ? stop.value.text
              : joinPhrases([stop.value.text, strings.states[flaw]])}
          </span>
          {stop.value.note && <small> {stop.value.note}</small>}
        </span>
      )}
    </li>
  );
}

interface HeldProps {
  readonly node: NodeId;
  readonly keys: KeyRow['keys'];
  readonly isCrowded: boolean;
}

/** If not all keys fit, those that are not simply stored come first. */
function Held({ node, keys, isCrowded }: HeldProps) {
  const explained = useExplained(node);
  const strings = useStrings(ringStrings);
  const isStored = ({ state }: KeyRow['keys'][number]) => Number(state === 'stored');
  const shown =
    keys.length <= MOST_CELLS ? keys : keys.toSorted((a, b) => isStored(a) - isStored(b)).slice(0, MOST_CELLS - 1);
  return (
    <>
      {shown.map(({ key, state, home, formerHome }) => {
        const status = formerHome === undefined ? strings.states[state] : strings.hintDeleted(formerHome);
        const text = state === 'hint' ? strings.hint(key, home!) : key;
        const isTerse = state === 'coming' && isCrowded;
        return (
          <span
            key={text}
            className={styles.cell}
            data-state={state}
            data-weight={state === 'lost' ? LOSS_WEIGHT : undefined}
            data-terse={isTerse || undefined}
            data-explained={explained(key)}
            title={strings.held(text, status)}
          >
            <span>{text}</span>
            <span className={isTerse ? controls.hidden : undefined}>{state === 'stored' ? ' ' : ` (${status}) `}</span>
          </span>
        );
      })}
      {shown.length < keys.length && (
        <span className={styles.cell} data-state="none">
          {strings.more(keys.length - shown.length)}
        </span>
      )}
    </>
  );
}
