/** A number scale with one row above it for each group of items that are positioned on it. */
import type { RulerPanel } from '#model/panels/panels.ts';
import type { RulerItem } from '#model/panels/ruler.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { colourOf } from '#ui/run/panels/kinds/locks/marks.tsx';
import { Empty } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { ToneGlyph } from '#ui/run/panels/kinds/parts/ToneGlyph.tsx';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { useLab } from '#ui/shared/use-lab.ts';
import styles from './Ruler.module.css';

export function Ruler({ panel: { title, unit, ticks, rows, caption } }: { readonly panel: RulerPanel }) {
  const tip = useTip();
  if (ticks.length === 0) return <Empty text={caption} />;
  return (
    <div {...tip.handlers}>
      <div className={styles.scroller}>
        <table className={styles.ruler} aria-label={title}>
          <tbody>
            {rows.map(({ label, items }) => (
              <tr key={label}>
                <th scope="row">{label}</th>
                {ticks.map((_, index) => {
                  const item = items.find(({ tick }) => tick === index);
                  return <td key={index}>{item !== undefined && <Item {...item} />}</td>;
                })}
              </tr>
            ))}
            <tr className={styles.scale}>
              <th scope="row">
                <GlossaryLabel label={unit} />
              </th>
              {ticks.map(({ label, kind }, index) => (
                <td key={index} data-kind={kind} style={{ width: `${100 / ticks.length}%` }}>
                  {label}
                </td>
              ))}
            </tr>
          </tbody>
        </table>
      </div>
      <p className={styles.caption}>
        <GlossaryText text={caption} />
      </p>
      <LaterTip tip={tip} />
    </div>
  );
}

function Item({ node, client, label, crowned, text }: RulerItem) {
  const lab = useLab();
  return (
    <button
      type="button"
      className={styles.item}
      style={colourOf(client)}
      data-crowned={crowned}
      data-tip={text}
      aria-label={text}
      onClick={() => lab.select({ type: 'node', node })}
    >
      {crowned && <ToneGlyph tone="leading" epoch={null} size={15} />}
      <strong>{node}</strong>
      {label}
    </button>
  );
}
