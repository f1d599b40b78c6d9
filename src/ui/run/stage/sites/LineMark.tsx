/** The line between two sites, with its round trip. It is amber while all their links share a fault. */
import type { SiteLink } from '#app/play/faults/site-links.ts';
import { joinPhrases } from '#base/prose.ts';
import { textWidth } from '#base/text-width.ts';
import { zoneName } from '#model/choice.ts';
import { linkId } from '#model/world.ts';
import type { Cursor } from '#ui/run/stage/arrangement.ts';
import { along } from '#ui/run/stage/geometry/lane.ts';
import { arrowAt } from '#ui/run/stage/geometry/route.ts';
import { Bars, Scissors } from '#ui/run/stage/glyphs.tsx';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import { linkConditions } from '#ui/run/stage/names.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import { useStrings } from '#ui/shared/use-lab.ts';
import { centreOf, type SiteLine } from './lines.ts';
import styles from './sites.module.css';
import { siteStrings } from './strings/en.ts';

interface Props extends Cursor {
  readonly line: SiteLine;
  readonly link: SiteLink;
  readonly fontSize: number;
  /** A line that is not shown appears when it gets the focus. */
  readonly isShown: boolean;
}

export const keyOfLine = ({ ends: [a, b] }: SiteLine): string =>
  keyOf({ type: 'link', link: linkId(zoneName(a), zoneName(b)) });

export function LineMark({ line, link, fontSize, isShown, selected, tabbable }: Props) {
  const strings = useStrings(siteStrings);
  const { from, to, label } = line;
  const { there, back } = link;
  // The round trip shows the latency, so the conditions leave it out.
  const shared = { ...there, latency: null, loss: there.loss ?? back.loss };
  const conditions = linkConditions(useStrings(stageStrings), ...line.ends, shared, back);
  const key = keyOfLine(line);
  const path = `M${from.x} ${from.y}L${to.x} ${to.y}`;
  const text = strings.millis(link.roundTrip);
  const width = textWidth(text, fontSize) + 8;
  const middle = label === null ? along(line, 0.5) : centreOf(label);
  const Symbol = there.cut || back.cut ? Scissors : there.held || back.held ? Bars : null;
  return (
    <g
      className={styles.line}
      data-key={key}
      data-shown={isShown}
      data-faulty={link.hasFault || undefined}
      data-cut={there.cut || back.cut || undefined}
      role="button"
      tabIndex={tabbable === key ? 0 : -1}
      aria-label={joinPhrases([
        text,
        strings.between(...line.ends),
        ...conditions,
        ...(link.isSlow ? [strings.slowed] : []),
      ])}
      aria-pressed={selected === key}
      aria-haspopup="menu"
    >
      <path className={styles.hit} d={path} />
      <path className={styles.wire} d={path} />
      {there.cut !== back.cut && (
        <path className={styles.arrow} d={arrowAt(there.cut ? { via: from, to } : { via: to, to: from })} />
      )}
      {Symbol !== null && <Symbol {...middle} size={9} />}
      {Symbol === null && label !== null && (
        <>
          <rect x={middle.x - width / 2} y={label.top} width={width} height={label.bottom - label.top} rx={8} />
          <text {...middle} fontSize={fontSize}>
            {text}
          </text>
        </>
      )}
    </g>
  );
}
