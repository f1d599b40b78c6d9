/** The inspector for a message: its fields, named as in the paper, and what happened to it. */
import type { PacketId } from '#model/ids.ts';
import { useView, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { useNow } from '#ui/run/now.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { useStageView } from '#ui/run/stage-view.ts';
import { markChanges } from './changed.ts';
import { fateOf, packetOf } from './fate.ts';
import { Fields, Group, ToEvent } from './Parts.tsx';
import styles from './Selected.module.css';

export function PacketInspector({ id, seq }: { readonly id: PacketId; readonly seq: number }) {
  const { selected } = useStrings(drawerStrings);
  const now = useNow();
  const stage = useStageView();
  const packet = packetOf(now, id, seq);
  if (packet === null) return <p className={styles.soft}>{selected.unknownFate}</p>;
  return (
    <>
      {packet.reset !== true && <p className={styles.soft}>{stage.message(packet.message)?.text}</p>}
      <p className={styles.soft}>
        <PacketFate id={id} seq={seq} />
      </p>
      {packet.reset === true ? (
        <p className={styles.soft}>{selected.reset(packet.from, packet.to)}</p>
      ) : (
        <Group title={selected.fields}>
          <PacketFields id={id} seq={seq} />
        </Group>
      )}
    </>
  );
}

export function PacketFields({ id, seq }: { readonly id: PacketId; readonly seq: number }) {
  const view = useView();
  const packet = packetOf(useNow(), id, seq);
  if (packet === null || packet.reset === true) return null;
  return (
    <div className={styles.fields}>
      <Fields fields={markChanges(view.message(packet.message).fields, null)} />
    </div>
  );
}

/** Shows when a message was sent, and whether it is in flight, held, delivered or lost. */
export function PacketFate({ id, seq }: { readonly id: PacketId; readonly seq: number }) {
  const strings = useStrings(drawerStrings);
  const now = useNow();
  const { duration } = useStrings(measureStrings);
  const { selected } = strings;
  const packet = packetOf(now, id, seq);
  if (packet === null) return selected.unknownFate;
  const fate = fateOf(now, packet);
  if (fate.type === 'future') return <ToEvent seq={seq}>{selected.notSentYet(seq)}</ToEvent>;
  return (
    <>
      <ToEvent seq={seq}>{selected.sent(duration(packet.sent), seq)}</ToEvent>
      {' · '}
      {fate.type === 'flying' &&
        (packet.held
          ? selected.heldFate
          : selected.due(duration(packet.due), duration(Math.max(0, packet.due - now.world.now))))}
      {fate.type === 'arrived' && <ToEvent seq={fate.seq}>{selected.arrived(fate.seq)}</ToEvent>}
      {fate.type === 'lost' && (
        <ToEvent seq={fate.seq}>{selected.lostAt(fate.seq, strings.why.losses[fate.why])}</ToEvent>
      )}
      {fate.type === 'unknown' && selected.unknownFate}
    </>
  );
}
