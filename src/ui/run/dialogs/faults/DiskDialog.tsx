/** The dialog for making a server's disk, or all disks of a site, slow or stuck. */
import { momentOf } from '#app/state.ts';
import { zoneIn } from '#model/choice.ts';
import type { NodeId } from '#model/protocol.ts';
import type { DiskLatency } from '#model/slow-disk.ts';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import { discardDraft, useDraftField } from '#ui/shared/dialog/drafts.ts';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';

const DEFAULT_LATENCY_MS = 500;
const MAX_LATENCY_MS = 600_000;

/** `node` is a server, or a site in the form `zone:Dublin`. */
export function DiskDialog({ node }: { readonly node: NodeId }) {
  const lab = useLab();
  const strings = useStrings(dialogStrings).disk;
  const current = useLabState((state) => momentOf(state).world.nodes[node]?.disk?.latency);
  const [millis, setMillis] = useDraftField(
    `disk of ${node}`,
    typeof current === 'number' ? current : DEFAULT_LATENCY_MS,
  );
  const apply = (latency: DiskLatency): void => {
    discardDraft(lab);
    if (latency !== current) void lab.choose({ type: 'slowDisk', node, latency });
    lab.openDialog(null);
  };
  const site = zoneIn(node);
  const isValid = Number.isInteger(millis) && millis >= 1 && millis <= MAX_LATENCY_MS;
  return (
    <DialogFrame
      title={site === null ? strings.title(node) : strings.siteTitle(site)}
      text={strings.text}
      submit={() => apply(millis)}
      submitLabel={strings.slow}
      invalid={!isValid}
      alternative={
        <button type="button" className={controls.button} onClick={() => apply('stuck')}>
          {strings.stuck}
        </button>
      }
    >
      <Field label={strings.latency} hint={isValid ? undefined : strings.range(MAX_LATENCY_MS)} wrong={!isValid}>
        <NumberInput value={millis} onChange={setMillis} min={1} max={MAX_LATENCY_MS} />
      </Field>
    </DialogFrame>
  );
}
