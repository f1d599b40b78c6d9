/** English strings for ZAB. */
import { defineStrings } from '#model/language.ts';
import { asTyped } from '#protocols/shared/kit/strings/texts.ts';
import { clientEnglish } from '#protocols/shared/client/strings/en.ts';
import type { ZabRule } from '#protocols/zab/node/rules.ts';
import { zxidText } from '#protocols/zab/node/zxid.ts';
import type { StringsOf, ValueOf } from '#protocols/shared/kit/strings/protocol-strings.ts';
import type { NoteParams } from '#protocols/zab/node/notes.ts';
import type { ZAB_SETTINGS, ZabSetting } from '#protocols/zab/node/settings.ts';
import type { ZabTimer } from '#protocols/zab/node/state.ts';
import type { ScenarioId } from '#protocols/zab/scenarios/scenarios.ts';
import type { PropertyParams } from '#protocols/zab/verify/properties.ts';
import { englishProperties } from './en-properties.ts';
import { englishNotes } from './en-notes.ts';
import { englishScenarios, englishRules, englishSettings } from './en-texts.ts';
import { englishView, type ViewStrings } from './en-view.ts';

export type ZabStrings = StringsOf<{
  rules: ZabRule;
  properties: PropertyParams;
  notes: NoteParams;
  scenarios: ScenarioId;
  settings: ZabSetting;
  values: ValueOf<typeof ZAB_SETTINGS>;
  timers: ZabTimer;
  view: ViewStrings;
}>;

export const english: ZabStrings = {
  name: 'ZAB',
  epoch: 'epoch',
  epochText: String,
  slotText: zxidText,
  promise:
    'As in ZooKeeper, one leader per epoch broadcasts changes in order. Committed changes are never lost as long as every server that restarts still has its disk.',
  survives: [
    'crashes, restarts and power failures, as long as a majority of servers restarts with its disks intact',
    'closed connections, slow links and partitions: the side with a majority continues',
    'a leader that crashes with outstanding proposals: the next leader either commits or removes them on every server',
  ],
  fails: [
    'no majority: nothing is committed until one is available again',
    'plain reads may be stale: a server reads its own state unless the client calls sync() first',
    'disks that lose synced writes, and servers that send false messages',
    'links so slow that a write outlasts the client’s timeout: it may commit, even after that client’s later reads, but the client does not learn the outcome',
    'a server that has the best vote but reaches only a minority, if the rest cannot form a quorum without that minority: as in ZooKeeper, its vote is passed on and keeps winning',
    'a server that has the best vote, but a clock so fast that it gives up before its followers can respond: it is elected again and again',
    'without sessions, a client sends each write only once, so it times out if its response is lost or late',
  ],
  differences: [
    'A server responds to a worse vote with its own, and resends its vote even while it receives others. ZooKeeper does neither, but sends its latest vote whenever a connection opens.',
    'A server that has refused its leader’s epoch waits before it sends its next vote. A ZooKeeper follower sends it immediately.',
    'A server that is waiting for a better vote still moves to a newer round if the sender is its candidate, is needed for its quorum, or has not voted in its round. In ZooKeeper, only a better vote cancels that wait, and any other vote restarts it.',
    'With cuts=reset, a server that has the best vote but reaches only a minority can keep winning, even if the rest could form a quorum. ZooKeeper 3.8.0 stalls in the same way.',
    'A new leader steps down if a follower’s history is more recent than its own. ZooKeeper only disconnects that follower.',
    'A follower that receives COMMIT for an unknown proposal starts an election. In ZooKeeper, it logs a warning or exits.',
    'A restarted server does not apply its log until after the election. ZooKeeper applies all of it at startup, including uncommitted transactions.',
    'An idle client sends nothing, whereas ZooKeeper’s pings and reconnects. Before a write that names no server, it spends a round trip on checking its connection, unless the server has responded within syncLimit.',
    'A client waits longer after each timeout of an operation. ZooKeeper’s timeouts are fixed.',
    'An overloaded leader drops requests. ZooKeeper stops reading from the connection instead.',
  ],
  conditions: { 'later-epoch': (node) => `if ${node ?? 'a server'} has accepted a later epoch than the leader’s` },
  rules: englishRules,
  properties: englishProperties,
  notes: englishNotes,
  scenarios: englishScenarios,
  settings: englishSettings,
  values: { ...asTyped('ticks', 'local', 'sync', 'sessions', 'silence', 'reset'), txns: 'transactions' },
  timers: {
    finalize: 'finalizeWait',
    commit: 'commit backlog',
    notify: 'resend vote',
    connect: 'reconnect',
    init: 'initLimit',
    read: 'syncLimit',
    tick: 'half a tick',
    sync: 'fsync',
    snapshot: 'snapshot copy',
  },
  client: clientEnglish,
  view: englishView,
};

export const zabStrings = defineStrings('zab', english);
