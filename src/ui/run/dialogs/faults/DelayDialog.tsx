/** The dialog for delaying one message. */
import type { PacketId } from '#model/ids.ts';
import { useLab, useStrings, useView } from '#ui/shared/use-lab.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { useNow } from '#ui/run/now.ts';
import { titleOf } from '#ui/run/panels/selected/fate.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { useDraftField } from '#ui/shared/dialog/drafts.ts';

export function DelayDialog({ packet }: { readonly packet: PacketId }) {
  const lab = useLab();
  const strings = useStrings(dialogStrings).delay;
  const { selected } = useStrings(drawerStrings);
  const view = useView();
  const inFlight = useNow().world.packets.find(({ id }) => id === packet);
  const title = strings.title(inFlight === undefined ? packet : titleOf(inFlight, view, selected));
  const [by, setBy] = useDraftField('delay', 100);
  const apply = (): void => {
    void lab.choose({ type: 'delay', packet, by: Math.round(by) });
    lab.openDialog(null);
  };
  return (
    <DialogFrame title={title} submit={apply} invalid={!(by >= 1 && by <= 600_000)}>
      <Field label={strings.by}>
        <NumberInput value={by} onChange={setBy} min={1} max={600_000} step={10} />
      </Field>
    </DialogFrame>
  );
}
