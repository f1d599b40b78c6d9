/** A table with one row per key and one column per server, followed by the updates that were lost. */
import type { CopiesHeading, CopiesPanel, Losses, ShownCopy } from '#model/panels/copies-panel.ts';
import { Empty, Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { NodeName } from '#ui/run/panels/kinds/parts/NodeName.tsx';
import { useRowWeights, type RowContent } from '#ui/run/panels/kinds/parts/row-weights.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { paletteColour } from '#app/plugins/epoch-colours.ts';
import styles from './Copies.module.css';

/** The boxes of losses follow the rows of the table. */
function describeRows({ rows, losses }: CopiesPanel): readonly RowContent[] {
  return [
    ...rows.map(({ key, kind, copies }) => ({
      name: `${key} ${kind}`,
      items: [copies.map((copy) => copy?.values)],
      damage: [],
      isBusy: copies.some((copy) => copy?.lag != null),
    })),
    ...losses.map(({ title, items }) => ({
      name: title,
      items: [],
      damage: items.map(({ label }) => label),
      hasLoss: items.length > 0,
    })),
  ];
}

export function Copies({ panel }: { readonly panel: CopiesPanel }) {
  const { title, lines, corner, servers, rows, losses, empty } = panel;
  const weights = useRowWeights(panel, describeRows);
  if (rows.length === 0) return <Empty text={empty} />;
  return (
    <div className={styles.copies} data-facts data-rows>
      <Lines lines={lines} />
      <div className={styles.scroller}>
        <table aria-label={title} style={{ minWidth: 70 + 84 * servers.length }}>
          <thead data-pinned="top">
            <tr>
              <th scope="col">{corner}</th>
              {servers.map((heading, index) => (
                <Heading key={index} heading={heading} />
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ key, kind, copies }, row) => (
              <tr key={`${key} ${kind}`} data-weight={weights[row]}>
                <th scope="row">
                  {key}
                  <span className={styles.detail}>
                    <GlossaryLabel label={kind} />
                  </span>
                </th>
                {copies.map((copy, index) =>
                  copy === null ? <td key={index} data-vacant /> : <Copy key={index} {...copy} />,
                )}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      {losses.map(
        (lost, index) => lost.items.length > 0 && <Lost key={index} {...lost} weight={weights[rows.length + index]} />,
      )}
    </div>
  );
}

function Heading({ heading }: { readonly heading: CopiesHeading }) {
  return (
    <th scope="col">
      {'title' in heading ? (
        <span className={styles.place}>{heading.title}</span>
      ) : (
        <NodeName
          node={heading.node}
          tone={heading.isDown ? 'down' : heading.isLeader ? 'leading' : 'following'}
          epoch={null}
        />
      )}
      {heading.remark !== null && <span className={styles.warning}>{heading.remark}</span>}
    </th>
  );
}

function Lost({ title, items, weight }: Losses & { readonly weight: number | undefined }) {
  return (
    <div className={styles.lost} data-weight={weight} data-conclusion>
      <strong>{title}</strong>
      <ul aria-label={title}>
        {items.map(({ label, text }) => (
          <li key={label + text}>
            <s>{label}</s> {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

function Copy({ values, details, lag }: ShownCopy) {
  return (
    <td data-lagging={lag !== null || undefined}>
      <span className={styles.values}>
        {values.map(({ text, colour, version }, index) => (
          <span
            key={index}
            className={styles.value}
            data-placeholder={colour === null || undefined}
            style={colour === null ? undefined : { background: paletteColour(colour) }}
          >
            {text} {version !== undefined && <small>{version}</small>}
          </span>
        ))}
      </span>
      {details.map((detail) => (
        <span key={detail} className={styles.detail}>
          {detail}
        </span>
      ))}
      {lag !== null && <span className={styles.warning}>{lag}</span>}
    </td>
  );
}
