/** The view that a protocol imports when it uses Multi-Paxos as its log. */
import type { MatrixPanel } from '#model/panels/panels.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { legendOfGroup, slotDecided, type CommandTexts, type GroupView } from '#protocols/shared/kit/view/group.ts';
import type { PaxosObserved } from '#protocols/multi-paxos/verify/observer.ts';
import type { MultiPaxosDisk, MultiPaxosMessage, MultiPaxosState } from '#protocols/multi-paxos/node/group.ts';
import type { Value } from '#protocols/multi-paxos/node/state.ts';
import { NO_OP, valueText } from '#protocols/multi-paxos/node/value-text.ts';
import type { MultiPaxosGroupStrings } from '#protocols/multi-paxos/strings/group.ts';
import { messageView } from './marks.ts';
import { matrixPanel } from './panels.ts';
import { serverView } from './view.ts';

export { multiPaxosMessageLabel } from './stage-messages.ts';

export function multiPaxosGroupView(
  strings: MultiPaxosGroupStrings,
  { label }: CommandTexts,
): GroupView<MultiPaxosState, MultiPaxosMessage, MultiPaxosDisk, PaxosObserved, MatrixPanel> {
  const { view } = strings;
  const labelOf = (value: Value) => (value.kind === 'command' ? label(value.command) : view.cells.noop);
  return {
    node: (record) => serverView(record, view),
    message(message) {
      const seen = messageView(message, strings);
      return message.type === 'Accept' ? { ...seen, label: `${message.slot}: ${labelOf(message.value)}` } : seen;
    },
    logs({ world }, observed) {
      // The observer keeps only texts, so a command that all members have compacted is shown unabbreviated.
      const values = Object.values(world.nodes).flatMap((record) => [
        ...(latestOf(record)?.accepted.items.flatMap((vote) => vote?.value ?? []) ?? []),
        ...(record.state?.decided.items.flatMap((value) => value ?? []) ?? []),
      ]);
      const byText = new Map([NO_OP, ...values].map((value) => [valueText(value), value]));
      const short = (text: string) => (byText.has(text) ? labelOf(byText.get(text)!) : text);
      return matrixPanel({ world, observed, strings: view, short });
    },
    decision: slotDecided,
    legend: legendOfGroup(view.legend),
  };
}
