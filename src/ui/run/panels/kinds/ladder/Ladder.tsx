/** Draws ballots as the rungs of a ladder, highest first, each with its proposer, value, responses and safe values. */
import { Check, CircleDashed, CircleSlash, Vote } from 'lucide-react';
import type { LadderPanel, Rung } from '#model/panels/panels.ts';
import { AnswerGlyph, ANSWERS } from '#ui/run/panels/kinds/parts/AnswerGlyph.tsx';
import { PanelLegend } from '#ui/run/panels/kinds/parts/PanelLegend.tsx';
import { Empty, Lines } from '#ui/run/panels/kinds/parts/Lines.tsx';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import { LaterTip } from '#ui/shared/tips/LaterTip.tsx';
import { useTip } from '#ui/shared/tips/use-tip.ts';
import { epochColour } from '#app/plugins/epoch-colours.ts';
import { useProtocolStrings, useLab, useStrings } from '#ui/shared/use-lab.ts';
import styles from './Ladder.module.css';

/** `explained` shows the legend. */
export function Ladder({
  panel: { title, rungs, lines, empty },
  explained,
}: {
  readonly panel: LadderPanel;
  readonly explained: boolean;
}) {
  const tip = useTip();
  return (
    <div className={styles.panel} {...tip.handlers}>
      {rungs.length === 0 ? (
        <Empty text={empty} />
      ) : (
        <ol className={styles.ladder} aria-label={title}>
          {rungs.map((rung) => (
            <Step key={`${rung.epoch} ${rung.owner}`} rung={rung} />
          ))}
        </ol>
      )}
      <Lines lines={lines} />
      {explained && <PanelLegend samples={ANSWERS} epochs={rungs.map(({ epoch }) => epoch)} />}
      <LaterTip tip={tip} />
    </div>
  );
}

const ICONS = { preparing: CircleDashed, accepting: Vote, chosen: Check, abandoned: CircleSlash };

function Step({ rung: { epoch, owner, value, state, marks, safe, text } }: { readonly rung: Rung }) {
  const lab = useLab();
  const protocolStrings = useProtocolStrings();
  const { ladder: strings } = useStrings(kindStrings);
  const ballot = protocolStrings.epochText(epoch);
  const Icon = ICONS[state];
  return (
    <li
      className={styles.rung}
      data-state={state}
      aria-label={strings.rung(
        `${protocolStrings.epoch} ${ballot}`,
        owner,
        value ?? strings.open,
        strings.states[state],
      )}
      style={{ '--epoch': epochColour(epoch) } as React.CSSProperties}
    >
      <span className={styles.ballot} data-tip={text} tabIndex={0} role="img" aria-label={text}>
        {ballot}
      </span>
      <div className={styles.what}>
        <button type="button" className={styles.owner} onClick={() => lab.select({ type: 'node', node: owner })}>
          {strings.by(owner)}
        </button>
        <code className={styles.value} data-open={value === null || undefined}>
          {value ?? strings.open}
        </code>
        <span className={styles.state}>
          <Icon size={12} aria-hidden />
          {strings.states[state]}
        </span>
      </div>
      <ul className={styles.marks}>
        {marks.map(({ node, kind, text: said }) => (
          <li
            key={node}
            className={styles.mark}
            aria-label={strings.mark(node, strings.marks[kind], said)}
            data-tip={strings.mark(node, strings.marks[kind], said)}
            tabIndex={0}
          >
            <svg width={14} height={14} viewBox="-7 -7 14 14" aria-hidden className={styles.glyph}>
              <AnswerGlyph kind={kind} />
            </svg>
            <span aria-hidden>{node}</span>
          </li>
        ))}
      </ul>
      {safe !== '' && <p className={styles.safe}>{strings.safe(safe)}</p>}
    </li>
  );
}
