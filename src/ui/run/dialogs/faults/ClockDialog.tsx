/** The dialog for changing a node's clock rate or making its clock jump. */
import { momentOf } from '#app/state.ts';
import type { NodeId } from '#model/protocol.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import controls from '#ui/shared/theme/controls.module.css';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';
import { useDraftField } from '#ui/shared/dialog/drafts.ts';

export function ClockDialog({ node }: { readonly node: NodeId }) {
  const lab = useLab();
  const strings = useStrings(dialogStrings).clock;
  const current = useLabState((state) => momentOf(state).world.nodes[node]?.clock.rate ?? 1);
  const [rate, setRate] = useDraftField(`rate of ${node}`, current);
  const [jump, setJump] = useDraftField(`jump of ${node}`, 0);
  const apply = (): void => {
    void lab.choose({ type: 'clock', node, ...(rate === current ? {} : { rate }), ...(jump === 0 ? {} : { jump }) });
    lab.openDialog(null);
  };
  const idle = rate === current && jump === 0;
  return (
    <DialogFrame
      title={strings.title(node)}
      text={strings.text}
      submit={apply}
      invalid={idle || !(rate >= 0.01 && rate <= 100) || !(jump >= 0 && jump <= 3_600_000)}
    >
      <div className={styles.row}>
        <Field label={strings.rate}>
          <NumberInput value={rate} onChange={setRate} min={0.01} max={100} step={0.05} />
        </Field>
        <Field label={strings.jump}>
          <NumberInput value={jump} onChange={setJump} min={0} max={3_600_000} step={50} />
        </Field>
      </div>
      <div className={styles.chips}>
        <button type="button" className={controls.button} onClick={() => setRate(0.5)}>
          {strings.slow}
        </button>
        <button type="button" className={controls.button} onClick={() => setRate(2)}>
          {strings.fast}
        </button>
      </div>
    </DialogFrame>
  );
}
