/** The inspector for a node: its state on disk and in memory, what changed, its timers and its clock. */
import { useMemo } from 'react';
import { timerText } from '#model/protocol-strings.ts';
import type { NodeId } from '#model/protocol.ts';
import type { NodeRecord } from '#model/world.ts';
import { attachedStrings } from '#ui/run/attach/strings/en.ts';
import { useProtocolStrings, useView, useStrings } from '#ui/shared/use-lab.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { useNow } from '#ui/run/now.ts';
import { drawerStrings } from '#ui/run/panels/strings/drawers.ts';
import { LineLink } from '#ui/run/LineLink.tsx';
import { markChanges } from './changed.ts';
import { RawState, ReadableFields } from './InWords.tsx';
import { Fields, Group, Pair, Pairs } from './Parts.tsx';
import styles from './Selected.module.css';

export function NodeInspector({ node }: { readonly node: NodeId }) {
  const { selected } = useStrings(drawerStrings);
  const { duration } = useStrings(measureStrings);
  const { process } = useStrings(attachedStrings);
  const { world, was, branch } = useNow();
  const view = useView();
  const record = world.nodes[node];
  const before = was?.world.nodes[node];
  const fields = useMemo(() => {
    if (record === undefined) return [];
    const now = view.node(record, node).fields;
    return markChanges(now, before === undefined ? null : before === record ? now : view.node(before, node).fields);
  }, [view, node, record, before]);
  if (record === undefined) return null;
  if (branch.plugin.protocol.attached?.isProgram(node) === true)
    return (
      <>
        <Group title={process.title}>
          <Fields fields={fields} />
        </Group>
        <Group title={process.inside}>
          <p className={styles.soft}>{process.unseen}</p>
        </Group>
      </>
    );
  const on = (place: 'disk' | 'memory') => fields.filter((field) => field.on === place);
  return (
    <>
      {record.error !== null && (
        <div className={styles.error} role="note">
          <b>{selected.threw}</b>
          <code>{record.error}</code>
          <LineLink message={record.error} />
        </div>
      )}
      <RawState>
        <Group title={selected.disk}>
          {on('disk').length > 0 ? <Fields fields={on('disk')} /> : <p className={styles.soft}>{selected.noFields}</p>}
          {record.unsynced.length > 0 && <p className={styles.unsynced}>{selected.unsynced(record.unsynced.length)}</p>}
        </Group>
        <Group title={selected.memory}>
          {record.status === 'down' ? (
            <p className={styles.soft}>{selected.lostMemory}</p>
          ) : (
            <Fields fields={on('memory')} />
          )}
        </Group>
      </RawState>
      <ReadableFields node={node} fields={fields} />
      <Timers record={record} now={world.now} />
      <Group title={selected.clock}>
        <p className={styles.soft}>
          {selected.clockReads(duration(reading(record, world.now)), record.clock.rate)} ·{' '}
          {selected.boots(record.boots)}
        </p>
      </Group>
    </>
  );
}

function Timers({ record, now }: { readonly record: NodeRecord; readonly now: number }) {
  const { duration } = useStrings(measureStrings);
  const { selected } = useStrings(drawerStrings);
  const protocolStrings = useProtocolStrings();
  const timers = Object.entries(record.timers);
  return (
    <Group title={selected.timers}>
      {timers.length === 0 && <p className={styles.soft}>{selected.noTimers}</p>}
      <Pairs>
        {timers.map(([timer, { set, due }]) => {
          const left = due - now;
          return (
            <Pair key={timer} name={timerText(protocolStrings, timer)}>
              {left >= 0 ? selected.remaining(duration(left)) : selected.overdue(duration(-left))}
              <span className={styles.track} aria-hidden>
                <span style={{ width: `${Math.max(0, Math.min(1, left / Math.max(1, due - set))) * 100}%` }} />
              </span>
            </Pair>
          );
        })}
      </Pairs>
    </Group>
  );
}

/** Returns the time on the node's own clock. */
function reading({ clock: { reading: was, at, rate } }: NodeRecord, now: number): number {
  return was + (now - at) * rate;
}
