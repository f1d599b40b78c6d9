/** Lists the owners, with bars for share and load on one scale. */
import type { RingOwner, RingPanel } from '#model/panels/panels.ts';
import { ToneGlyph } from '#ui/run/panels/kinds/parts/ToneGlyph.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { memberColour } from '#ui/shared/theme/placement-colours.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Ring.module.css';
import { ownerItem, type Highlights } from './navigation.ts';

interface Props extends Pick<RingPanel, 'owners'> {
  readonly lights: Highlights | null;
  /** The owner whose node is selected in the lab. */
  readonly mine: string | null;
}

export function Owners({ owners, lights, mine }: Props) {
  const { ring: strings } = useStrings(kindStrings);
  if (owners.length === 0) return null;
  const most = Math.max(Number.EPSILON, ...owners.flatMap(({ share, load }) => [share, load ?? 0]));
  const counted = owners.some(({ load }) => load !== null);
  return (
    <ul className={styles.owners} data-counted={counted} aria-label={strings.owners}>
      <li className={styles.heads} aria-hidden>
        <span />
        <span>{strings.share}</span>
        {counted && <span>{strings.load}</span>}
      </li>
      {owners.map((owner, place) => (
        <li
          key={owner.id}
          data-look={lights === null || lights.owner === owner.id ? 'plain' : 'dim'}
          style={{ '--owner': memberColour(place) } as React.CSSProperties}
        >
          <Row owner={owner} most={most} counted={counted} mine={owner.id === mine} />
        </li>
      ))}
    </ul>
  );
}

interface RowProps {
  readonly owner: RingOwner;
  readonly most: number;
  readonly counted: boolean;
  readonly mine: boolean;
}

/** Clicking a row selects the owner's node, if it has one. */
function Row({ owner: { id, node, label, tone, share, load, text }, most, counted, mine }: RowProps) {
  const lab = useLab();
  const strings = useStrings(kindStrings);
  const inside = (
    <>
      <span className={styles.who}>
        <span className={styles.swatch} aria-hidden />
        <span className={styles.ownerName}>
          {label.startsWith(id) ? (
            <>
              <b>{id}</b>
              {label.slice(id.length)}
            </>
          ) : (
            <b>{label}</b>
          )}
        </span>
        <ToneGlyph tone={tone} epoch={null} />
        <span className={controls.hidden}>, {strings.tones[tone]}, </span>
      </span>
      <Bar name={strings.ring.share} value={share} most={most} />
      {counted && <Bar name={strings.ring.load} value={load} most={most} />}
    </>
  );
  const common = {
    className: styles.owner,
    'data-item': ownerItem(id),
    'data-tip': text,
    'data-down': tone === 'down',
    'data-mine': mine,
  };
  return node === null ? (
    <div {...common}>{inside}</div>
  ) : (
    <button type="button" {...common} aria-description={text} onClick={() => lab.select({ type: 'node', node })}>
      {inside}
    </button>
  );
}

function Bar({ name, value, most }: { readonly name: string; readonly value: number | null; readonly most: number }) {
  const { ring: strings } = useStrings(kindStrings);
  return (
    <span className={styles.figureOf}>
      <span className={controls.hidden}>{name} </span>
      <span className={styles.bar} aria-hidden>
        <span style={{ transform: `scaleX(${(value ?? 0) / most})` }} />
      </span>
      <span className={styles.percent}>{value === null ? strings.unknown : strings.percent(value)}</span>
    </span>
  );
}
