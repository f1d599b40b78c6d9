/** The name of a row's server in a main picture, with a crown if it is in charge. Pressing it selects the server. */
import { Crown, Zap } from 'lucide-react';
import type { ReactNode } from 'react';
import { joinClauses } from '#base/prose.ts';
import type { Tone } from '#model/panels/panels.ts';
import type { NodeId } from '#model/protocol.ts';
import { serversOf } from '#model/servers.ts';
import { useArgued } from '#ui/run/asking.ts';
import { panelStrings } from '#ui/run/panels/strings/en.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { epochInk } from '#app/plugins/epoch-colours.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import styles from './cells.module.css';
import { rowLabel } from './row-names.ts';

interface Props {
  readonly node: NodeId;
  readonly tone: Tone | 'down';
  readonly epoch: number | null;
  /** Further sentences for the tooltip and for screen readers. */
  readonly details?: readonly string[];
  /** The line below the name, such as the server's term or role. A low row has no room for it. */
  readonly children: ReactNode;
}

export function RowName({ node, tone, epoch, details = [], children }: Props) {
  const lab = useLab();
  const { down } = useStrings(panelStrings);
  const argued = useArgued(node);
  const label = useLabState(({ branch }) => rowLabel(serversOf(branch), node));
  const isDown = tone === 'down';
  return (
    <button
      type="button"
      className={styles.name}
      style={isDown ? undefined : { color: epochInk(epoch) }}
      data-node={node}
      data-argued={argued}
      data-down={isDown || undefined}
      onClick={() => lab.select({ type: 'node', node })}
      title={(label === node ? details : [node, ...details]).join('\n') || undefined}
    >
      <b>
        <span>{label}</span>
        {tone === 'leading' && <Crown size={14} fill="currentColor" aria-hidden />}
        {isDown && <Zap size={14} aria-hidden />}
      </b>{' '}
      <small>{isDown ? down : children}</small>
      <span className={controls.hidden}> {joinClauses(details)}</span>
    </button>
  );
}
