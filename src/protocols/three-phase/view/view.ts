/**
 * The view of three-phase commit: each site's role and votes, and message labels. The text comes from a string
 * table.
 */
import { toObject } from '#base/key-table.ts';
import { joinPhrases, withLabel, withRemark } from '#base/prose.ts';
import { items } from '#base/sequence.ts';
import type { Language } from '#model/language.ts';
import type { Field, Tone } from '#model/panels/panels.ts';
import type { NodeId, Plain } from '#model/protocol.ts';
import type { MessageView, NodeView, View } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { ballotLabel, ballotText } from '#protocols/shared/ballots/node/ballot.ts';
import { messageViews } from '#protocols/shared/kit/view/message-view.ts';
import { contentsText } from '#protocols/shared/kit/view/panels.ts';
import { clientReport } from '#protocols/shared/kit/view/report.ts';
import { titled, viewOf } from '#protocols/shared/kit/view/view.ts';
import type { ThreePhaseObserved } from '#protocols/three-phase/verify/observer.ts';
import { memoryOf, writtenOf, type SiteRecord } from '#protocols/three-phase/verify/records.ts';
import type {
  Durable,
  Entry,
  UndecidedReport,
  ActiveTransaction,
  Message,
  Reason,
  Reported,
  SiteDurable,
  SiteState,
  State,
} from '#protocols/three-phase/node/state.ts';
import { threePhaseCommands } from '#protocols/three-phase/text/commands.ts';
import type { ThreePhaseStrings } from '#protocols/three-phase/strings/en.ts';
import type { ViewStrings } from '#protocols/three-phase/strings/en-view.ts';
import { operationsText } from '#protocols/shared/transactions/node/operation-text.ts';
import type { Operation, Reads } from '#protocols/shared/transactions/node/operations.ts';
import { colourOf } from '#protocols/shared/transactions/node/placement.ts';
import { threePhasePanels } from './panels.ts';
import { threePhaseTopics } from './topics.ts';

export function threePhaseView(
  strings: ThreePhaseStrings,
  language: Language,
): View<State, Message, Durable, ThreePhaseObserved> {
  return viewOf({
    strings,
    commands: threePhaseCommands,
    server: (record) => serverView(record, strings.view),
    message(message): MessageView {
      const seen = messageView(message, strings);
      const titles: { readonly [name: string]: string } = strings.view.fields;
      return { ...seen, fields: seen.fields.map((field) => ({ ...field, name: titles[field.name] ?? field.name })) };
    },
    topics: threePhaseTopics,
    panels: (moment, observed, _run, _spanMs, topics = threePhaseTopics([], moment.world, observed)) =>
      threePhasePanels(moment, observed, topics, strings.view, language),
    main: { type: 'lanes', ...strings.view.panels.lanes },
    epochsRise: false,
  });
}

const messageView = messageViews<Message, ViewStrings>({
  commands: threePhaseCommands,
  looks: {
    CanCommit: {},
    Yes: { kind: 'reply', answer: 'yes' },
    No: { kind: 'reply', answer: 'no' },
    PreCommit: {},
    PreAbort: {},
    Ack: { kind: 'reply', answer: 'yes' },
    DoCommit: {},
    Abort: {},
    Elect: {},
    StateReq: {},
    State: {
      kind: 'reply',
      label: ({ reported }, name, { states }) => withLabel(name, states[reported.state]),
    },
    Newer: { kind: 'reply', answer: 'no' },
    Blocked: {},
    DecisionReq: {},
    Undecided: { kind: 'reply', answer: 'no' },
  },
  fields: {
    rank: ballotLabel,
    ops: (ops: readonly Operation[], { none }) => operationsText(ops) || none,
    sites: (sites: readonly NodeId[]) => sites.join(', '),
    after: (sites: readonly NodeId[]) => sites.join(', '),
    reads: (reads: Reads, { none }) =>
      Object.entries(reads)
        .map(([key, found]) => `${key}=${found ?? '∅'}`)
        .join(' ') || none,
    why: (why: Reason, { reasons }) => reasons[why],
    state: (state: 'p' | 'pa', { states }) => states[state],
    reported: ({ state, attempt }: Reported, { states }) => joinPhrases([states[state], ballotLabel(attempt)]),
    heard: ({ up }: UndecidedReport) => up.join(', '),
  },
  epoch: ({ tid }) => colourOf(tid),
});

const TONES: { readonly [R in keyof ViewStrings['roles']]: Tone } = {
  coordinator: 'leading',
  elected: 'seeking',
  participant: 'following',
  inDoubt: 'following',
  blocked: 'blocked',
  recovering: 'learning',
  down: 'idle',
};

/** If the site is down, only its disk is shown. */
function serverView(record: SiteRecord, strings: ViewStrings): NodeView {
  const state = memoryOf(record);
  const disk = state?.disk ?? writtenOf(record);
  const live = Object.values(state?.live ?? {});
  const entries = state === null ? Object.values(disk?.entries ?? {}) : live.map(({ entry }) => entry);
  const role = state === null ? 'down' : roleOf(state);
  return {
    role: strings.roles[role],
    tone: TONES[role],
    epoch: entries[0] === undefined ? null : colourOf(entries[0].tid),
    timer: state === null ? null : soonest(record),
    fields: [
      ...(disk === null ? [] : diskFields(disk, strings)),
      ...(state === null ? [] : memoryFields(state, strings)),
    ],
  };
}

function isStuck(live: ActiveTransaction | undefined): boolean {
  return live?.wait === 'retry' || live?.wait === 'blocked';
}

/** A site's role, based on the most serious state among its transactions. */
export function roleOf({ env, live }: SiteState): keyof ViewStrings['roles'] {
  const all = Object.values(live);
  const first = env.self === env.servers[0];
  const leads = ({ leader, wait }: ActiveTransaction) =>
    leader === env.self && (wait === 'states' || (wait === 'acks' && !first));
  if (all.some(isStuck)) return 'blocked';
  if (all.some(({ recovering }) => recovering)) return 'recovering';
  if (all.some(leads)) return 'elected';
  if (first) return 'coordinator';
  return all.some(({ entry }) => entry.state !== 'q') ? 'inDoubt' : 'participant';
}

/** The timer that expires first. */
function soonest({ timers }: SiteRecord): string | null {
  return Object.keys(timers).toSorted((a, b) => timers[a]!.due - timers[b]!.due)[0] ?? null;
}

/** How many recent decisions the inspector shows. */
const SHOWN = 5;

function diskFields({ entries, endings, store }: SiteDurable, strings: ViewStrings): readonly Field[] {
  const { none, states, outcomes } = strings;
  const entryText = ({ tid, state, attempt, elected }: Entry) =>
    joinPhrases([
      withRemark(`${tid} ${states[state]}`, state),
      `last_elected ${ballotLabel(elected)}`,
      `last_attempt ${ballotLabel(attempt)}`,
    ]);
  const decided = items(endings).flatMap((ending) => ending ?? []);
  const shown = decided.slice(-SHOWN).map(({ tid, outcome }) => `${tid} ${outcomes[outcome]}`);
  return titled(strings.fields, 'disk', {
    undecided: Object.values(entries).map(entryText).join(' · ') || none,
    decided: `${decided.length > SHOWN ? '… ' : ''}${shown.join(' · ')}` || none,
    store: contentsText(toObject(store), none),
  });
}

function memoryFields({ live, locks }: SiteState, strings: ViewStrings): readonly Field[] {
  const each = (say: (live: ActiveTransaction) => string) =>
    Object.values(live)
      .map((one) => withLabel(one.entry.tid, say(one)))
      .join(' · ') || strings.none;
  const lines = Object.entries(locks).map(
    ([key, { held, waiting }]) =>
      `${key}: ${[...held.map(({ tid }) => tid), ...waiting.map(({ tid }) => `(${tid})`)].join(' ')}`,
  );
  return titled(strings.fields, 'memory', {
    waits: each(({ wait, leader }) => joinPhrases([strings.waits[wait], leader])),
    up: each(({ entry }) => entry.up.join(', ')),
    ranks: each(({ entry }) => ballotLabel(entry.elected)),
    locks: lines.join(' · ') || strings.none,
  });
}

/** Reports a node's state. For a site that is down, it reports the disk. */
export const threePhaseReport = (record: NodeRecord<State, Durable>): { readonly [field: string]: Plain } => {
  const client = clientReport(record, threePhaseCommands);
  if (client !== null) return client;
  const { status } = record;
  const state = memoryOf(record);
  const disk = writtenOf(record);
  const undecided: readonly Plain[] =
    state === null
      ? Object.values(disk?.entries ?? {}).map((entry) => entryReport(entry, null))
      : Object.values(state.live).map((live) => entryReport(live.entry, live));
  const endings = items((state ?? disk)?.endings ?? { length: 0, chunks: [] }).flatMap((ending) => ending ?? []);
  return {
    status,
    role: state === null ? 'down' : roleOf(state),
    undecided,
    decided: endings.map(({ tid, outcome, why }): Plain => ({ tid, outcome, why })),
    locks: Object.fromEntries(
      Object.entries(state?.locks ?? {}).map(([key, { held, waiting }]) => [
        key,
        { held: held.map(({ tid }) => tid), waiting: waiting.map(({ tid }) => tid) },
      ]),
    ),
    store: toObject((state ?? disk)?.store),
  };
};

function entryReport({ tid, sites, ops, state, elected, attempt, up }: Entry, live: ActiveTransaction | null): Plain {
  return {
    tid,
    state,
    coordinator: live?.leader ?? null,
    waitsFor: live?.wait ?? null,
    recovering: live?.recovering ?? null,
    participants: sites,
    operations: operationsText(ops),
    last_elected: ballotText(elected),
    last_attempt: ballotText(attempt),
    UP: up,
  };
}
