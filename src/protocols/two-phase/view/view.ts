/** The view of two-phase commit: which nodes coordinate, are in doubt or hold locks, and the message labels. */
import { lastItems } from '#base/cut-list.ts';
import { keyCount, toObject } from '#base/key-table.ts';
import { joinPhrases, joinSentences } from '#base/prose.ts';
import type { Language } from '#model/language.ts';
import type { Field } from '#model/panels/panels.ts';
import type { Plain } from '#model/protocol.ts';
import type { NodeView, View } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { ballotLabel } from '#protocols/shared/ballots/node/ballot.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { downNode, titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import { operationsText } from '#protocols/shared/transactions/node/operation-text.ts';
import { numberIn } from '#protocols/shared/transactions/node/placement.ts';
import { arrangeCharts } from '#protocols/shared/transactions/view/lanes.ts';
import type { TwoPhaseObserved } from '#protocols/two-phase/verify/observer.ts';
import { logOf, memoryOf, writtenOf, type TwoPhaseRecord } from '#protocols/two-phase/verify/records.ts';
import { participationsOn } from '#protocols/two-phase/node/recovery.ts';
import { acceptorsIn, coordinates, participantsIn, booleanSetting } from '#protocols/two-phase/node/settings.ts';
import { isDecided } from '#protocols/two-phase/node/state.ts';
import type {
  Durable,
  LogRecord,
  Message,
  ServerDurable,
  ServerState,
  State,
} from '#protocols/two-phase/node/state.ts';
import { twoPhaseCommands } from '#protocols/two-phase/text/commands.ts';
import type { TwoPhaseStrings } from '#protocols/two-phase/strings/en.ts';
import type { ViewStrings } from '#protocols/two-phase/strings/en-view.ts';
import { chartsOf, toneOf } from './lanes.ts';
import { recordsText, tables } from './tables.ts';
import { twoPhaseTopics } from './topics.ts';

export function twoPhaseView(
  strings: TwoPhaseStrings,
  language: Language,
): View<State, Message, Durable, TwoPhaseObserved> {
  return viewOf({
    strings,
    commands: twoPhaseCommands,
    server: (record) => serverView(record, strings.view),
    message: (message) => messageView(message, strings),
    valueText: messageView.valueTextIn(strings.view),
    topics: twoPhaseTopics,
    panels: (moment, observed, _run, _spanMs, topics = twoPhaseTopics([], moment.world, observed)) => [
      ...arrangeCharts(chartsOf(moment, observed, strings), topics, moment.world, language),
      ...tables(moment, observed, strings.view),
    ],
    main: { type: 'lanes', title: strings.view.lanes.tab, empty: strings.view.lanes.empty },
    epochsRise: false,
  });
}

const ofTransaction = { label: ({ tid }: { readonly tid: string }, name: string) => `${name} ${tid}` };
const ofBallot = { label: ({ ballot }: { readonly ballot: number }, name: string) => `${name} ${ballotLabel(ballot)}` };

const messageView = messageViews<Message, ViewStrings>({
  commands: twoPhaseCommands,
  looks: {
    WORK: { label: ({ ops }) => operationsText(ops) },
    WORKED: { kind: 'reply', ...ofTransaction },
    PREPARE: { ...ofTransaction },
    VOTE: {
      kind: 'reply',
      answer: ({ vote }) => (vote === 'no' ? 'no' : 'yes'),
      label: ({ vote, tid }, name, { votes }) => joinSentences([name, votes[vote], tid]),
    },
    COMMIT: { ...ofTransaction },
    ABORT: { ...ofTransaction },
    ACK: { kind: 'reply', answer: ({ damage }) => (damage ? 'no' : 'yes'), ...ofTransaction },
    INQUIRY: { ...ofTransaction },
    DECISION_REQ: { ...ofTransaction },
    DECISION: {
      kind: 'reply',
      answer: ({ decision }) => (decision === 'commit' ? 'yes' : 'no'),
      label: ({ decision, tid }, name, { unknown, outcomes }) =>
        joinSentences([name, decision === 'unknown' ? unknown : outcomes[decision], tid]),
    },
    PHASE_1A: { ...ofBallot },
    PHASE_1B: { kind: 'reply', ...ofBallot },
    PHASE_2A: { ...ofBallot },
    PHASE_2B: { kind: 'reply', ...ofBallot },
    FORGOTTEN: { kind: 'reply', ...ofTransaction },
  },
  fields: { ops: operationsText, ballot: ballotLabel },
  epoch: ({ tid }) => numberIn(tid),
});

function serverView(record: TwoPhaseRecord, strings: ViewStrings): NodeView {
  const state = memoryOf(record);
  const disk = writtenOf(record);
  const { unforced } = logOf(record);
  if (state === null) return downNode(strings.roles.down, disk === null ? [] : diskFields(disk, unforced, strings));
  const latest = latestOf(state);
  return {
    role: strings.roles[roleOf(state)],
    tone: toneOf(state),
    epoch: latest === null ? null : numberIn(latest),
    timer: timerOf(state),
    fields: [...diskFields(state.disk, unforced, strings), ...memoryFields(state, strings)],
    acts: Object.values(state.participating).flatMap(({ tid, phase }) =>
      phase === 'prepared' ? [`heuristic commit ${tid}`, `heuristic abort ${tid}`] : [],
    ),
  };
}

/** A server's role. For a participant, being in doubt takes precedence. */
function roleOf({ env, participating }: ServerState): keyof ViewStrings['roles'] {
  const participates = participantsIn(env).includes(env.self);
  if (coordinates(env)) return participates ? 'both' : 'coordinator';
  if (Object.values(participating).some(({ phase }) => phase === 'prepared')) return 'inDoubt';
  const accepts = booleanSetting(env, 'paxosCommit') && acceptorsIn(env).includes(env.self);
  return accepts && !participates ? 'acceptor' : 'participant';
}

/**
 * The transaction to display: one in doubt if there is any, otherwise the latest active one, otherwise the last
 * finished one.
 */
function latestOf({ coordinating, participating, finished, log }: ServerState): string | null {
  const shares = Object.values(participating);
  const share = shares.find(({ phase }) => phase === 'prepared') ?? shares.at(-1);
  return share?.tid ?? Object.keys(coordinating).at(-1) ?? finished.at(-1)?.[0] ?? log.at(-1)?.tid ?? null;
}

function timerOf({ participating, coordinating }: ServerState): string | null {
  const shares = Object.values(participating);
  const doubt = shares.find(({ phase }) => phase === 'prepared');
  const waits = shares.find(({ phase }) => phase === 'waiting');
  const [open] = Object.values(coordinating);
  if (doubt !== undefined) return `decision:${doubt.tid}`;
  if (waits !== undefined) return `locks:${waits.tid}`;
  if (open !== undefined) return `${isDecided(open.phase) ? 'resend' : 'votes'}:${open.tid}`;
  return shares[0] === undefined ? null : `prepare:${shares[0].tid}`;
}

/** How many recent entries the inspector shows. */
const SHOWN = 5;

function diskFields(
  { log, store, finished, incarnation }: ServerDurable,
  unforced: readonly LogRecord[],
  strings: ViewStrings,
): readonly Field[] {
  const done = lastItems(
    finished.map(([tid, finish]) => `${tid} ${strings.outcomes[finish]}`),
    SHOWN,
  );
  return titled(strings.fields, 'disk', {
    log: recordsText(log, strings),
    unforced: recordsText(unforced, strings),
    store: keyCount(store) === 0 ? strings.none : JSON.stringify(toObject(store)),
    finished: joinPhrases(done) || strings.none,
    incarnation: incarnation === 0 ? undefined : String(incarnation),
  });
}

function memoryFields(state: ServerState, { fields, none, phases: names }: ViewStrings): readonly Field[] {
  const phases = (all: { readonly [tid: string]: { readonly phase: keyof typeof names } }) =>
    Object.entries(all).map(([tid, { phase }]) => `${tid} ${names[phase]}`);
  const locks = Object.entries(state.locks).map(([key, { held }]) => `${key}: ${held.map(({ tid }) => tid).join(' ')}`);
  const votes = lastItems(
    state.acceptor.map(([tid, { accepted }]) => `${tid} ${Object.keys(accepted).join('+')}`),
    SHOWN,
  );
  return titled(fields, 'memory', {
    coordinating: joinPhrases(phases(state.coordinating)) || none,
    participating: joinPhrases(phases(state.participating)) || none,
    locks: locks.join(', ') || none,
    acceptor: votes.join(', ') || undefined,
    takeovers: joinPhrases(phases(state.takeovers)) || undefined,
  });
}

/** Reports a node's state. For a server that is down, it reports the disk. */
export const twoPhaseReport = (record: NodeRecord<State, Durable>): { readonly [field: string]: Plain } => {
  const client = clientReport(record, twoPhaseCommands);
  if (client !== null) return client;
  const { status } = record;
  const state = memoryOf(record);
  const latest = state ?? writtenOf(record);
  if (latest === null) return { status, role: 'down', log: [], inDoubt: [], store: {}, locks: {}, coordinating: {} };
  const disk = writtenOf(record);
  const shares = state?.participating ?? (disk === null ? {} : participationsOn(disk));
  return {
    status,
    role: state === null ? 'down' : coordinates(state.env) ? 'coordinator' : 'participant',
    log: latest.log.map((entry) => recordReport(entry)),
    inDoubt: Object.values(shares)
      .filter(({ phase }) => phase === 'prepared')
      .map(({ tid }) => tid),
    store: toObject(latest.store),
    locks: state?.locks ?? {},
    coordinating: Object.fromEntries(
      Object.entries(state?.coordinating ?? {}).map(([tid, { phase, votes, acks }]) => [
        tid,
        { phase, votes: Object.fromEntries(votes), acks },
      ]),
    ),
    acceptor: Object.fromEntries(latest.acceptor),
  };
};

function recordReport({ kind, tid, ...rest }: LogRecord): Plain {
  return {
    kind,
    tid,
    ...('participants' in rest ? { participants: rest.participants } : {}),
    ...('heuristic' in rest && rest.heuristic ? { heuristic: true } : {}),
  };
}
