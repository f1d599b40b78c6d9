/** The store's properties and its rules. */
import { exemptionOf, type Property } from '#model/property.ts';
import type { Moment } from '#model/world.ts';
import { propertiesFromTable, type PropertyEntry } from '#protocols/kit/verify/properties.ts';
import { guarded, rulesIn } from '#protocols/kit/verify/rules.ts';
import { LOAD_RULES, loadProperties } from '#protocols/load/verify/properties.ts';
import { PROXY_RULES, RESPONDS_ONCE } from '#protocols/proxy/verify/properties.ts';
import { SOURCES, type StoreRule } from '#protocols/store/node/notes.ts';
import { storeConfig, type StoreConfig } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Item, Message } from '#protocols/store/node/wire.ts';
import type { AnswerParams, Cause, PROPERTY_OF, Problem } from './findings.ts';
import type { LogChecker } from './log-checkers.ts';
import type { Observed } from './observer.ts';
import { logProperties } from './shard-logs.ts';

export type AnswerProperty = (typeof PROPERTY_OF)[Problem];
export type StoreCondition = Cause | 'no-updates';

type Entry = PropertyEntry<State, Message, Durable, Observed, AnswerParams>;
type Matcher = (isWrite: boolean, item: Item | null) => boolean;

/** Whether the event has a successful response that matches. A write's result is the item that it stored. */
const hasResponse =
  (matches: Matcher) =>
  ({ effects }: Moment): boolean =>
    effects.some((effect) => {
      if (effect.type !== 'reply' || effect.outcome !== 'ok') return false;
      const item = effect.result as Item | null;
      return matches(item?.value === effect.op, item);
    });

function failureIn({ world }: Moment, { answers }: Observed, name: AnswerProperty): AnswerParams | null {
  const wrong = answers.latest[name];
  return wrong?.seq === world.seq ? (wrong.params as AnswerParams) : null;
}

function answerProperty(name: AnswerProperty, source: string, appliesTo: NonNullable<Entry['appliesTo']>): Entry {
  return {
    kind: 'always',
    source,
    of: 'facts',
    appliesTo,
    exemption: ({ cause }) => (cause === null ? null : exemptionOf(cause as Cause)),
    check: (moment, _was, observed) => failureIn(moment, observed, name),
  };
}

/** The property is reported as not applicable unless the settings use its layer. */
function onlyWith(isUsed: (config: StoreConfig) => boolean, otherwise: StoreCondition) {
  return {
    notApplicable: (_cluster: unknown, observed: Observed) =>
      isUsed(storeConfig(observed)) ? null : exemptionOf(otherwise),
  };
}

const hasUpdates = ({ workload }: StoreConfig): boolean => workload === 'ycsb-f';
const hasWrite = hasResponse((isWrite) => isWrite);

const ANSWER_PROPERTIES: { readonly [name in AnswerProperty]: Entry } = {
  AcknowledgedWritesSurvive: {
    ...answerProperty('AcknowledgedWritesSurvive', SOURCES.sessions, hasWrite),
    lostWriteExemption: ({ answers }) =>
      exemptionOf(answers.latest['AcknowledgedWritesSurvive']!.params['cause'] as Cause),
    // The monitor reports no fact when it ends a move.
    of: 'disks',
    severity: 1,
  },
  NoStaleReads: answerProperty(
    'NoStaleReads',
    SOURCES.reads,
    hasResponse((isWrite) => !isWrite),
  ),
  NoLostUpdates: {
    ...answerProperty('NoLostUpdates', SOURCES.locks, hasWrite),
    ...onlyWith(hasUpdates, 'no-updates'),
    of: 'disks',
    // An update whose write is lost is a lost update too, but it is counted only once.
    check: (moment, _was, observed) =>
      hasUpdates(storeConfig(observed))
        ? (failureIn(moment, observed, 'NoLostUpdates') ?? failureIn(moment, observed, 'AcknowledgedWritesSurvive'))
        : null,
  },
  ValidResponses: answerProperty(
    'ValidResponses',
    SOURCES.sessions,
    hasResponse(() => true),
  ),
};

export function storeProperties(checker: LogChecker): readonly Property<State, Message, Durable, Observed>[] {
  return [
    ...propertiesFromTable(ANSWER_PROPERTIES),
    ...logProperties<Observed>(checker),
    ...propertiesFromTable<State, Message, Durable, Observed, string>({
      BalancerRespondsOnce: RESPONDS_ONCE,
      ...loadProperties<State, Message, Durable, Observed>(({ load }) => load),
    }),
  ];
}

export const STORE_RULES = [
  ...rulesIn<StoreRule>({
    'apply-once': guarded(SOURCES.sessions, 'ValidResponses'),
    'wait-for-moved-keys': guarded(SOURCES.moves, 'NoStaleReads', 'AcknowledgedWritesSurvive'),
    'check-fencing-token': guarded(SOURCES.locks, 'NoLostUpdates'),
    'count-references': guarded(SOURCES.chunks, 'ValidResponses'),
    'consistent-backup': guarded(SOURCES.backups, 'ValidResponses'),
  }),
  ...rulesIn({ 'report-failures': PROXY_RULES['report-failures'], ...LOAD_RULES }),
];
