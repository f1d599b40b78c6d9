/** Raft's own view, with this layer's commands in its entries. */
import { raftGroupView } from '#protocols/raft/view/group.ts';
import { logCommandLabel, logCommandText } from '#protocols/sharded/node/log-text.ts';
import type { ViewStrings } from '#protocols/sharded/strings/en-view.ts';

export function raftViewIn({ raft }: ViewStrings) {
  return raftGroupView(raft, { text: logCommandText, label: logCommandLabel });
}
