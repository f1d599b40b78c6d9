/** What is selected, opened; docked beside what it is about, never over it. As a tab in full, as a card in short. */
import { X } from 'lucide-react';
import { useLayoutEffect, useRef } from 'react';
import type { Selection } from '#app/state.ts';
import { endsOf } from '#model/world.ts';
import { FaultButtons } from '#ui/run/faults/FaultButtons.tsx';
import controls from '#ui/shared/theme/controls.module.css';
import { useProtocolStrings, useLab, useLabState, useView, useStrings } from '#ui/shared/use-lab.ts';
import { GlossaryLabel } from '#ui/shared/glossary/GlossaryLabel.tsx';
import { epochColour } from '#ui/shared/theme/epochs.ts';
import { operationOf } from '#ui/run/panels/clients/operations.ts';
import { useNow } from '#ui/run/now.ts';
import { panelStrings } from '#ui/run/panels/strings/strings.ts';
import { packetOf } from './fate.ts';
import { LinkInspector } from './LinkInspector.tsx';
import { NodeInspector } from './NodeInspector.tsx';
import { OperationInspector } from './OperationInspector.tsx';
import { PacketFate, PacketInspector } from './PacketInspector.tsx';
import styles from './Selected.module.css';

type Something = NonNullable<Selection>;

/** The tab. */
export function Selected() {
  const { selected } = useStrings(panelStrings);
  const selection = useLabState((state) => state.selection);
  if (selection === null) return <p className={styles.nothing}>{selected.nothing}</p>;
  return (
    <div className={styles.selected} data-card>
      <Title selection={selection} />
      <Inspector selection={selection} />
    </div>
  );
}

/** In short, for where another tab is open: what it is, what can be done to it, the way to the rest. */
export function SelectedCard({ onDetails }: { readonly onDetails: () => void }) {
  const { tabs } = useStrings(panelStrings);
  const selection = useLabState((state) => state.selection);
  if (selection === null) return null;
  return (
    <section className={styles.card} aria-label={tabs.selected} data-card>
      <Title selection={selection} onDetails={onDetails} />
      {selection.type === 'packet' && (
        <p className={styles.soft}>
          <PacketFate id={selection.packet} seq={selection.seq} />
        </p>
      )}
      {selection.type === 'operation' ? (
        <OperationInspector op={selection.op} short />
      ) : (
        <FaultButtons target={selection} />
      )}
    </section>
  );
}

/** From below, on a phone. */
export function Sheet() {
  const { tabs } = useStrings(panelStrings);
  const selection = useLabState((state) => state.selection);
  if (selection === null) return null;
  return (
    <aside className={styles.sheet} aria-label={tabs.selected} data-card>
      <Title selection={selection} />
      <Inspector selection={selection} />
    </aside>
  );
}

function Inspector({ selection }: { readonly selection: Something }) {
  switch (selection.type) {
    case 'node':
      return <NodeInspector node={selection.node} />;
    case 'packet':
      return <PacketInspector id={selection.packet} seq={selection.seq} />;
    case 'link':
      return <LinkInspector link={selection.link} />;
    case 'operation':
      return <OperationInspector op={selection.op} />;
  }
}

function Title({ selection, onDetails }: { readonly selection: Something; readonly onDetails?: () => void }) {
  const lab = useLab();
  const { selected } = useStrings(panelStrings);
  const head = useRef<HTMLElement>(null);
  const what = JSON.stringify(selection);
  // Whatever scrolls around it: another thing is read from its beginning.
  useLayoutEffect(() => {
    for (let box = head.current!.parentElement; box !== null; box = box.parentElement) box.scrollTop = 0;
  }, [what]);
  return (
    <header ref={head} className={styles.title}>
      <h2 className={styles.name}>
        <Name selection={selection} />
      </h2>
      {onDetails !== undefined && (
        <button type="button" className={`${controls.link} ${styles.link}`} onClick={onDetails}>
          {selected.details}
        </button>
      )}
      <button
        type="button"
        className={styles.clear}
        aria-label={selected.clear}
        title={selected.clear}
        onClick={() => lab.select(null)}
      >
        <X size={16} aria-hidden />
      </button>
    </header>
  );
}

function Name({ selection }: { readonly selection: Something }) {
  const { selected } = useStrings(panelStrings);
  const view = useView();
  const now = useNow();
  const commands = useLabState(({ plugin }) => plugin.commands);
  switch (selection.type) {
    case 'node':
      return <NodeName node={selection.node} />;
    case 'packet': {
      const packet = packetOf(now, selection.packet, selection.seq);
      if (packet?.reset === true) return selected.resetName(packet.from, packet.to);
      return packet === null
        ? selection.packet
        : selected.message(view.message(packet.message).type, packet.from, packet.to);
    }
    case 'link': {
      const [a, b] = endsOf(selection.link);
      return selected.link(a, b);
    }
    case 'operation': {
      const operation = operationOf(now.branch.histories.at(-1)!, selection.op);
      return operation === null
        ? selection.op
        : selected.operation(operation.client, commands.print(operation.command));
    }
  }
}

/** 'Node n3 · leader, term 4'. */
function NodeName({ node }: { readonly node: string }) {
  const strings = useStrings(panelStrings);
  const view = useView();
  const protocolStrings = useProtocolStrings();
  const record = useNow().world.nodes[node];
  if (record === undefined) return strings.node(node);
  const { role, epoch: value } = view.node(record, node);
  return (
    <>
      {strings.node(node)}
      <span className={styles.soft}>
        {' '}
        · <GlossaryLabel label={role} />
        {record.status === 'paused' && `, ${strings.status.paused}`}
      </span>
      {value !== null && (
        <span style={{ color: epochColour(value) }}>
          {' '}
          ·{' '}
          <GlossaryLabel
            label={strings.epochOf(protocolStrings.epoch, protocolStrings.epochText(value))}
            word={protocolStrings.epoch}
          />
        </span>
      )}
    </>
  );
}
