/** The view that a protocol imports when it uses ZAB as its replicated log. */
import type { LogPanel } from '#model/panels/panels.ts';
import { legendOfGroup, slotDecided, type CommandTexts, type GroupView } from '#protocols/shared/kit/view/group.ts';
import type { ZabObserved } from '#protocols/zab/verify/observer.ts';
import type { ZabDisk, ZabMessage, ZabState } from '#protocols/zab/node/group.ts';
import type { Txn } from '#protocols/zab/node/txn.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import type { ZabGroupStrings } from '#protocols/zab/strings/group.ts';
import { historyPanel } from './history-panel.ts';
import { messageView, serverView } from './view.ts';

export { zabMessageLabel } from './stage-messages.ts';

export function zabGroupView(
  strings: ZabGroupStrings,
  { label }: CommandTexts,
): GroupView<ZabState, ZabMessage, ZabDisk, ZabObserved, LogPanel> {
  // All transactions of a group have a command.
  const labelOf = (txn: Txn) => label('command' in txn ? txn.command : null);
  return {
    node: (record) => serverView(record, strings.view),
    message(message) {
      const seen = messageView(message, strings);
      return 'txn' in message ? { ...seen, label: `${zxidText(message.txn.zxid)} ${labelOf(message.txn)}` } : seen;
    },
    logs: (moment, observed) => historyPanel(moment, observed, strings.view, labelOf),
    decision: slotDecided,
    legend: legendOfGroup(strings.view.legend),
  };
}

export { zxidText } from '#protocols/zab/node/zxid.ts';
