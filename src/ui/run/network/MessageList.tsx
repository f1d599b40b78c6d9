/** The messages in flight and the pending disk syncs, grouped by the node that waits for them. */
import { ChevronDown, ChevronRight } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { laterEpochAt } from '#app/plugins/plugin-view.ts';
import { pendingSyncsIn } from '#app/run/disk-syncs.ts';
import { refusalOf } from '#app/state.ts';
import { cutToColumns } from '#base/display-width.ts';
import type { ChoiceOf } from '#model/choice.ts';
import { serversOf } from '#model/servers.ts';
import { isTimerBlocked } from '#model/slow-disk.ts';
import { explainRefusal } from '#model/strings/strings.ts';
import type { Packet } from '#model/world.ts';
import { useNow, type Now } from '#ui/run/now.ts';
import { useNarratedStageView } from '#ui/run/stage-view.ts';
import { isManualStep, type Flight } from '#ui/run/stage/messages/flight.ts';
import { captionOf, isReply, keyOfFlight, withFate } from '#ui/run/stage/messages/pills.ts';
import { epochName } from '#ui/run/stage/names.ts';
import { tintOf } from '#ui/run/stage/nodes/figures.ts';
import { stageStrings } from '#ui/run/stage/strings/en.ts';
import { useControl } from '#ui/run/use-controller.ts';
import { useLab, useLabState, useProtocolStrings, useStrings, useView } from '#ui/shared/use-lab.ts';
import { differsOnlyInEpoch, foldHeartbeats, groupByReceiver, listFlights, type Captioned } from './inboxes.ts';
import styles from './network.module.css';
import { MessageRow, SyncRow } from './Rows.tsx';
import { networkStrings } from './strings/en.ts';
import { useNextRowFocus } from './use-next-row-focus.ts';

const PAGE_ROWS = 50;
/** About two lines. The message's card has the whole value. */
const MOST_COLUMNS = 36;

/** `children` are shown beside the heading. */
export function MessageList({ children }: { readonly children: ReactNode }) {
  const strings = useStrings(networkStrings);
  const now = useNow();
  const isPlaying = useControl((controller) => controller.isPlaying);
  const [isFolded, setFolded] = useState(useLabState(({ preferences }) => preferences.foldHeartbeats));
  const flights = listFlights(now).filter(({ held }) => held || !isPlaying);
  const isManual = ({ seq }: Packet): boolean =>
    now.branch.moments[seq]!.choice?.type === 'fire' && isManualStep(now.branch, seq);
  const { listed, folded } = foldHeartbeats(flights, useView(), isManual);
  const syncs = (isPlaying ? [] : pendingSyncsIn(now.branch.plugin, now.world)).filter(
    ({ node, timer }) => !isTimerBlocked(now.world.nodes[node]!, timer),
  );
  const lost = flights.filter((flight) => flight.lost !== null).length;
  const note = isPlaying ? strings.playing : flights.length === 0 ? strings.empty : null;
  const Chevron = isFolded ? ChevronRight : ChevronDown;
  return (
    <div {...useNextRowFocus()}>
      <div className={styles.heading}>
        <h2 tabIndex={-1}>{note === null ? strings.inFlight(flights.length - lost, lost) : strings.messages}</h2>
        {children}
      </div>
      <Inboxes flights={listed} {...{ syncs, now }} />
      {folded.length > 0 && (
        <button type="button" className={styles.fold} aria-expanded={!isFolded} onClick={() => setFolded(!isFolded)}>
          <Chevron size={14} aria-hidden />
          {strings.heartbeats(folded.length)}
        </button>
      )}
      {!isFolded && <Inboxes flights={folded} syncs={[]} now={now} />}
      {note !== null && <p className={styles.empty}>{note}</p>}
    </div>
  );
}

interface InboxesProps {
  readonly flights: readonly Flight[];
  readonly syncs: readonly ChoiceOf<'fire'>[];
  readonly now: Now;
}

function Inboxes({ flights, syncs, now }: InboxesProps) {
  const state = useLab().store.getState();
  const strings = useStrings(networkStrings);
  const stage = { view: useView(), stageView: useNarratedStageView(), strings: useStrings(stageStrings) };
  const protocolStrings = useProtocolStrings();
  const [limit, setLimit] = useState(PAGE_ROWS);
  if (flights.length + syncs.length === 0) return null;
  const nodes = Object.keys(now.world.nodes);
  const figures = stage.view.system === undefined ? nodes.map((id) => tintOf(id, { ...stage, now })) : [];
  const context = { ...stage, figures, namesAll: true };
  const inboxes = groupByReceiver(flights, limit);
  // While the run moves, the list lags a little behind it.
  const shown = { ...state, branch: now.branch, cursor: now.cursor };
  const whyNot = (type: 'deliver' | 'drop', { id }: Packet): string | undefined => {
    const refused = refusalOf(shown, { type, packet: id });
    return refused === null ? undefined : explainRefusal(refused, state.language);
  };
  const rowOf = (message: Captioned, _: number, inbox: readonly Captioned[]): ReactNode => {
    const { flight, name, content, colour, look } = message;
    const { packet, held, lost } = flight;
    const isOutdated = [packet.from, packet.to].some(
      (node) => laterEpochAt(stage.view, now.world, node, look) !== null,
    );
    const epoch = isOutdated || differsOnlyInEpoch(message, inbox) ? epochName(protocolStrings, look) : null;
    const words = cutToColumns(content, MOST_COLUMNS);
    return (
      <MessageRow
        key={keyOfFlight(flight)}
        {...{ packet, name, colour }}
        isReply={isReply(look, !serversOf(now.branch).includes(packet.to))}
        text={withFate(epoch === null ? words : `${words} · ${epoch}`, flight, stage.strings)}
        fate={lost !== null ? 'lost' : held ? 'held' : undefined}
        cannotDeliver={whyNot('deliver', packet)}
        cannotDrop={whyNot('drop', packet)}
      />
    );
  };
  const inboxOf = (node: string): ReactNode => {
    const rows = [
      ...(inboxes.get(node) ?? []).map((flight) => ({ flight, ...captionOf(flight, context) })).map(rowOf),
      ...syncs.filter((sync) => sync.node === node).map((sync) => <SyncRow key={sync.timer} sync={sync} />),
    ];
    if (rows.length === 0) return null;
    return (
      <ul key={node} className={styles.inbox} aria-label={strings.inbox(node)}>
        {rows}
      </ul>
    );
  };
  return (
    <>
      {nodes.map(inboxOf)}
      {flights.length > limit && (
        <button type="button" className={styles.link} onClick={() => setLimit(2 * limit)}>
          {strings.showMore(flights.length - limit)}
        </button>
      )}
    </>
  );
}
