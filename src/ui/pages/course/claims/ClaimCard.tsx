/** A myth's card, which expands to show its runs and what is actually true. */
import { Link } from 'lucide-react';
import { useEffect, useState } from 'react';
import { CLAIMS, type ClaimId } from '#app/learn/claims/claims.ts';
import { claimStrings } from '#app/learn/claims/strings/en.ts';
import { pluginNamed } from '#app/plugins/plugins.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { GlossaryText } from '#ui/shared/glossary/GlossaryText.tsx';
import { plugins } from '#ui/shared/loading/plugins.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { useStrings } from '#ui/shared/use-lab.ts';
import { claimAddress, writeClaimAddress } from '#ui/shared/claim-address.ts';
import { useCopy } from '#ui/shared/copy/use-copy.tsx';
import styles from './claims.module.css';
import { reveal } from './reveal.ts';
import { RunButton } from './RunButton.tsx';
import { claimCardStrings } from './strings/en.ts';

export function ClaimCard({ id, addressed }: { readonly id: ClaimId; readonly addressed: boolean }) {
  const strings = useStrings(claimCardStrings);
  const { claim } = useStrings(claimStrings)[id];
  const [open, setOpen] = useState(addressed);
  return (
    <details
      className={styles.card}
      open={addressed}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
      onClickCapture={() => writeClaimAddress(id)}
    >
      <summary ref={addressed ? reveal : undefined}>
        <span className={controls.warningBadge}>{strings.myth}</span> <q>{claim}</q>
      </summary>
      {open && <Body id={id} />}
    </details>
  );
}

function Body({ id }: { readonly id: ClaimId }) {
  const strings = useStrings(claimCardStrings);
  const { runs, holds } = useStrings(claimStrings)[id];
  const plugin = usePlugin(CLAIMS[id].glossary);
  const explained = (text: string) => (plugin === null ? text : <GlossaryText text={text} plugin={plugin} />);
  return (
    <div className={styles.body}>
      <h3 className={styles.label}>{strings.shows}</h3>
      {Object.entries(runs).map(([run, { shows }]) => (
        <div key={run}>
          <p>{explained(shows)}</p>
          <RunButton id={id} run={run} />
        </div>
      ))}
      <h3 className={styles.label}>{strings.holds}</h3>
      <p>{explained(holds)}</p>
      <CopyLink id={id} />
    </div>
  );
}

/** Returns null until the plugin has loaded. The card is readable without it. */
function usePlugin(name: string): ProtocolPlugin | null {
  const [plugin, setPlugin] = useState<ProtocolPlugin | null>(null);
  useEffect(() => {
    void pluginNamed(plugins(), name).then((found) => setPlugin('kind' in found ? null : found));
  }, [name]);
  return plugin;
}

function CopyLink({ id }: { readonly id: ClaimId }) {
  const strings = useStrings(claimCardStrings);
  const { isCopied, copyLink, notice } = useCopy();
  return (
    <div className={styles.buttons}>
      <button
        type="button"
        className={controls.button}
        onClick={({ currentTarget }) => void copyLink(currentTarget, claimAddress(id))}
      >
        <Link size={13} aria-hidden />
        {strings.copy}
      </button>
      <span aria-live="polite">{isCopied && strings.copied}</span>
      {notice}
    </div>
  );
}
