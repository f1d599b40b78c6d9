/**
 * Draws acceptors in a grid, with each one's response to the current ballot and outlines around the quorums of both
 * phases.
 */
import { violatedAt } from '#app/run/branch.ts';
import type { GridCell, GridPanel } from '#model/panels/panels.ts';
import { useNow } from '#ui/run/now.ts';
import { AnswerGlyph, ANSWERS } from '#ui/run/panels/kinds/parts/AnswerGlyph.tsx';
import { Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { NodeName } from '#ui/run/panels/kinds/parts/NodeName.tsx';
import { PanelLegend, Sample } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { epochColour, epochInk } from '#app/plugins/epoch-colours.ts';
import { useProtocolStrings, useStrings } from '#ui/shared/use-lab.ts';
import { outlinesOf, HEIGHT, WIDTH } from './outlines.ts';
import styles from './QuorumGrid.module.css';

const SAMPLES = {
  ...ANSWERS,
  phase1: <Quorum stroke="var(--accent)" />,
  phase2: <Quorum stroke="var(--warn)" dashes="4 2.500" />,
};

function GridLegend({ cells }: Pick<GridPanel, 'cells'>) {
  return <PanelLegend samples={SAMPLES} epochs={cells.map(({ epoch }) => epoch)} />;
}

function Quorum({ stroke, dashes }: { readonly stroke: string; readonly dashes?: string }) {
  return (
    <Sample wide>
      <rect
        x={-11}
        y={-5}
        width={22}
        height={10}
        rx={4}
        fill="none"
        stroke={stroke}
        strokeWidth={2}
        strokeDasharray={dashes}
      />
    </Sample>
  );
}

/** After a violation, a quorum that has been reached is not green and has no tick. */
function Quorums({ quorums }: Pick<GridPanel, 'quorums'>) {
  const { grid: strings } = useStrings(kindStrings);
  const { branch, cursor } = useNow();
  const mayApprove = !violatedAt(branch, cursor);
  return (
    <ul className={styles.quorums} aria-label={strings.quorums}>
      {quorums.map(({ phase, nodes, reached, text }) => (
        <li key={`${phase} ${nodes.join()}`} className={styles.quorum} data-reached={reached && mayApprove}>
          <svg width={22} height={12} aria-hidden>
            <rect
              className={styles.outline}
              data-phase={phase}
              data-reached={reached}
              x={2}
              y={2}
              width={18}
              height={8}
              rx={3}
            />
          </svg>
          <span>
            {text === '' ? strings.quorum(phase, nodes) : text}{' '}
            <span className={styles.fate}>
              {reached ? `${mayApprove ? '✓ ' : ''}${strings.reached}` : strings.open}
            </span>
          </span>
        </li>
      ))}
    </ul>
  );
}

/** `explained` shows the legend. */
export function QuorumGrid({ panel, explained }: { readonly panel: GridPanel; readonly explained: boolean }) {
  const { title, rows, columns, cells, quorums, lines } = panel;
  const tip = useTip();
  return (
    <div className={styles.panel} {...tip.handlers}>
      <div className={styles.scroller}>
        <div className={styles.canvas} style={{ width: columns * WIDTH, height: rows * HEIGHT }}>
          <table className={styles.table} aria-label={title}>
            <tbody>
              {places(rows).map((row) => (
                <tr key={row}>
                  {places(columns).map((column) => (
                    <Cell
                      key={column}
                      cell={cells.find((cell) => cell.row === row && cell.column === column) ?? null}
                    />
                  ))}
                </tr>
              ))}
            </tbody>
          </table>
          <svg className={styles.outlines} width={columns * WIDTH} height={rows * HEIGHT} aria-hidden>
            {outlinesOf(panel).map(({ key, x, y, width, height, phase, reached }) => (
              <rect
                key={key}
                className={styles.outline}
                data-phase={phase}
                data-reached={reached}
                x={x}
                y={y}
                width={width}
                height={height}
                rx={11}
              />
            ))}
          </svg>
        </div>
      </div>
      {quorums.length > 0 && <Quorums quorums={quorums} />}
      <Lines lines={lines} />
      {explained && <GridLegend cells={cells} />}
      <LaterTip tip={tip} />
    </div>
  );
}

function Cell({ cell }: { readonly cell: GridCell | null }) {
  const protocolStrings = useProtocolStrings();
  const { grid: strings } = useStrings(kindStrings);
  if (cell === null) return <td className={styles.place} />;
  const { node, tone, epoch, state, text } = cell;
  const said = strings.cell(node, strings.states[state], text);
  return (
    <td className={styles.place}>
      <div
        className={styles.cell}
        data-state={state}
        data-tip={said}
        style={{ '--epoch': epochColour(epoch) } as React.CSSProperties}
      >
        <NodeName node={node} tone={tone} epoch={epoch} />
        <span className={styles.state}>
          <svg width={14} height={14} viewBox="-7 -7 14 14" className={styles.glyph} aria-hidden>
            <AnswerGlyph kind={state} />
          </svg>
          {strings.states[state]}
        </span>
        {epoch !== null && (
          <span className={styles.epoch} style={{ color: epochInk(epoch) }}>
            {protocolStrings.epochText(epoch)}
          </span>
        )}
      </div>
    </td>
  );
}

function places(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index);
}
