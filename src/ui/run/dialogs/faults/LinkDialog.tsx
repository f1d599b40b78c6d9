/** The dialog for setting the latency and loss of one link, in one or both directions. */
import { useState } from 'react';
import { momentOf } from '#app/state.ts';
import { joinSentences, withLabel } from '#base/prose.ts';
import type { LinkId } from '#model/ids.ts';
import { endsOf, linkId } from '#model/world.ts';
import { useLab, useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { DialogFrame, Field } from '#ui/shared/dialog/DialogFrame.tsx';
import styles from '#ui/shared/dialog/dialogs.module.css';
import { NumberInput } from '#ui/shared/dialog/NumberInput.tsx';
import { dialogStrings } from '#ui/run/dialogs/strings/en.ts';

export function LinkDialog({ link }: { readonly link: LinkId }) {
  const lab = useLab();
  const strings = useStrings(dialogStrings).link;
  const [a, b] = endsOf(link);
  const { current, network } = useLabState((state) => ({
    current: momentOf(state).world.links[link],
    network: momentOf(state).world.network,
  }));
  const [oneWay, setOneWay] = useState(false);
  const [asNetwork, setAsNetwork] = useState(current?.latency == null);
  const [min, setMin] = useState(current?.latency?.[0] ?? network.latency[1] * 5);
  const [max, setMax] = useState(current?.latency?.[1] ?? network.latency[1] * 10);
  const [loss, setLoss] = useState(Math.round((current?.loss ?? network.loss) * 100));
  const links = oneWay ? [link] : [linkId(a, b), linkId(b, a)];
  const apply = async (): Promise<void> => {
    const latency = asNetwork ? null : ([Math.round(min), Math.round(max)] as const);
    const share = loss / 100 === network.loss ? null : loss / 100;
    const before = links.map((id) => momentOf(lab.store.getState()).world.links[id]);
    lab.openDialog(null);
    // Apply only the values that changed, because a challenge counts every action.
    if (before.some((was) => was?.latency?.join() !== latency?.join()))
      await lab.choose({ type: 'slow', links, latency });
    if (before.some((was) => (was?.loss ?? null) !== share)) await lab.choose({ type: 'lossy', links, loss: share });
  };
  const wrong = !asNetwork && !(min >= 0 && max >= min && max <= 60_000);
  return (
    <DialogFrame
      title={strings.title(a, b)}
      text={strings.text}
      submit={() => void apply()}
      invalid={wrong || !(loss >= 0 && loss <= 100)}
    >
      <label className={styles.check}>
        <input type="checkbox" checked={oneWay} onChange={(event) => setOneWay(event.target.checked)} />
        {strings.there(a, b)}
      </label>
      <label className={styles.check}>
        <input type="checkbox" checked={asNetwork} onChange={(event) => setAsNetwork(event.target.checked)} />
        {withLabel(strings.latency, strings.asNetwork)}
      </label>
      {!asNetwork && (
        <div className={styles.row}>
          <Field label={joinSentences([strings.latency, strings.min])}>
            <NumberInput value={min} onChange={setMin} min={0} max={60_000} />
          </Field>
          <Field label={strings.max}>
            <NumberInput value={max} onChange={setMax} min={0} max={60_000} />
          </Field>
        </div>
      )}
      <Field label={strings.loss}>
        <NumberInput value={loss} onChange={setLoss} min={0} max={100} />
      </Field>
    </DialogFrame>
  );
}
