/**
 * The status line of the side drawer: the properties at the current event, the client history, pending operations and the cost so far. It
 * shows a summary, and a popover shows everything.
 */
import { Clock3, PauseCircle } from 'lucide-react';
import { useMemo, useRef } from 'react';
import { keepsHistory, type Branch } from '#app/run/branch.ts';
import { clusterOf } from '#app/plugins/plugin-view.ts';
import { idleLinesAt } from '#app/run/idle-lines.ts';
import { countSentBytes } from '#app/run/sent-bytes.ts';
import type { NodeRecord } from '#model/world.ts';
import { WordTips } from '#ui/shared/glossary/WordTips.tsx';
import { lazyPart, LazyPart } from '#ui/shared/loading/lazy.tsx';
import { useLabState, useStrings } from '#ui/shared/use-lab.ts';
import { waitingIn } from '#ui/run/panels/clients/operations.ts';
import { useOutcome } from '#ui/run/panels/properties/property-status.ts';
import { useNow, type Now } from '#ui/run/now.ts';
import { measureStrings } from '#ui/shared/format/strings/en.ts';
import { commandLabel } from '#model/strings/en-phrases.ts';
import { OutcomeLabel } from './Outcome.tsx';
import styles from './Strip.module.css';
import { waitingReason } from './waiting.ts';
import { Verdict } from './Verdict.tsx';
import { stripStrings, type StripStrings } from './strings/en.ts';

const SummaryPopover = lazyPart(async () => (await import('./SummaryPopover.tsx')).SummaryPopover);

export function Strip() {
  const strings = useStrings(stripStrings);
  const now = useNow();
  const outcome = useOutcome();
  const line = useRef<HTMLElement>(null);
  return (
    <section ref={line} className={styles.strip} aria-label={strings.strip} data-part="laws">
      <Summary outcome={outcome} now={now} />
      <HistoryState now={now} />
      <Trouble now={now} />
      <Cost now={now} />
      <WordTips area={line} focusable="button" />
    </section>
  );
}

/** The outcome, as a button that opens the details. */
function Summary({ outcome, now }: { readonly outcome: ReturnType<typeof useOutcome>; readonly now: Now }) {
  const strings = useStrings(stripStrings);
  const { state, text, statuses } = outcome;
  const count = statuses.filter((status) => status.state === state).length;
  // A violation is explained beside the picture, so the bar only counts it.
  const short = state === 'violated' ? strings.broken(count) : state === 'holds' ? strings.holding(count) : text;
  const label = <OutcomeLabel state={state} text={short} />;
  return (
    <LazyPart
      fallback={
        <button type="button" className={styles.summary} title={strings.open}>
          {label}
        </button>
      }
    >
      <SummaryPopover label={label} outcome={outcome} now={now} waiting={waitingStrings(now, strings)} />
    </LazyPart>
  );
}

function HistoryState({ now }: { readonly now: Now }) {
  const strings = useStrings(stripStrings);
  const waiting = useMemo(() => waitingIn(now.history), [now.history]);
  const first = waiting[0];
  if (!keepsHistory(now.branch)) return null;
  return (
    <>
      <span className={styles.operations}>{strings.operations(now.history.operations.length)}</span>
      <Verdict now={now} />
      {first !== undefined && (
        <span className={styles.waiting}>
          <Clock3 size={14} aria-hidden />
          <span className={styles.clip}>
            {strings.waiting(
              waiting.length,
              commandLabel(now.branch.plugin.commands.print(first.command)),
              why(now, first, strings),
            )}
          </span>
        </span>
      )}
    </>
  );
}

/** Shows what may be blocking progress: held messages, paused and crashed nodes, or no possible events. */
function Trouble({ now: { branch, cursor, world } }: { readonly now: Now }) {
  const strings = useStrings(stripStrings);
  const stuck = useLabState(({ status }) => status === 'stuck');
  const held = world.packets.filter((packet) => packet.held).length;
  const those = (status: NodeRecord['status']) =>
    Object.keys(world.nodes).filter((id) => world.nodes[id]!.status === status && world.nodes[id]!.boots > 0);
  const [paused, crashed] = [those('paused'), those('down')];
  const idle = idleLinesAt(branch, cursor).length;
  const texts = [
    ...(stuck ? [strings.stuck] : []),
    ...(held > 0 ? [strings.held(held)] : []),
    ...(paused.length > 0 ? [strings.paused(paused)] : []),
    ...(crashed.length > 0 ? [strings.crashed(crashed)] : []),
    ...(idle > 0 ? [strings.idle(idle)] : []),
  ];
  if (texts.length === 0) return null;
  const hasSimplyEnded = stuck && texts.length === 1 && branch.histories[cursor]!.pending.size === 0;
  return (
    <span className={styles.trouble} data-warns={!hasSimplyEnded}>
      <PauseCircle size={14} aria-hidden />
      <span className={styles.clip}>{texts.join(' · ')}</span>
    </span>
  );
}

function Cost({ now: { costs, branch, cursor } }: { readonly now: Now }) {
  const { costs: strings } = useStrings(stripStrings);
  const { bytes } = useStrings(measureStrings);
  const { sent, lost } = costs;
  return (
    <span className={styles.cost}>
      <span>{strings.messages(sent, lost)}</span>
      <span>{strings.bytes(bytes(countSentBytes(branch.moments, cursor)))}</span>
    </span>
  );
}

type Waiting = ReturnType<typeof waitingIn>[number];

function why(
  { branch, cursor }: { readonly branch: Branch; readonly cursor: number },
  { client, invoked }: Waiting,
  strings: StripStrings,
): string {
  return waitingReason(
    branch.moments,
    cursor,
    clusterOf(branch, branch.moments[cursor]!.world).servers,
    client,
    invoked.seq,
    strings.reasons,
  );
}

function waitingStrings(now: Now, strings: StripStrings): readonly string[] {
  return waitingIn(now.history).map((operation) =>
    strings.waits(
      commandLabel(now.branch.plugin.commands.print(operation.command)),
      operation.client,
      why(now, operation, strings),
    ),
  );
}
