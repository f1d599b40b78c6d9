/** A button with a node's name and role glyph. Pressing it selects the node. */
import type { Tone } from '#model/panels/panels.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useProtocolStrings, useLab, useStrings } from '#ui/shared/use-lab.ts';
import { epochInk } from '#app/plugins/epoch-colours.ts';
import { kindStrings } from '#ui/run/panels/kinds/strings/en.ts';
import styles from './parts.module.css';
import { ToneGlyph } from './ToneGlyph.tsx';

interface Props {
  readonly node: string;
  readonly tone: Tone | 'down';
  readonly epoch: number | null;
  /** Shows the epoch beside the name. */
  readonly numbered?: boolean;
}

export function NodeName({ node, tone, epoch, numbered = false }: Props) {
  const lab = useLab();
  const protocolStrings = useProtocolStrings();
  const strings = useStrings(kindStrings);
  return (
    <button
      type="button"
      className={styles.node}
      data-node={node}
      data-down={tone === 'down' || undefined}
      onClick={() => lab.select({ type: 'node', node })}
    >
      {node}
      <ToneGlyph tone={tone} epoch={epoch} />
      <span className={controls.hidden}>{strings.tones[tone]}</span>
      {numbered && epoch !== null && tone !== 'down' && (
        <span className={styles.epoch} style={{ color: epochInk(epoch) }}>
          <span className={controls.hidden}>{protocolStrings.epoch} </span>
          {protocolStrings.epochText(epoch)}
        </span>
      )}
    </button>
  );
}
