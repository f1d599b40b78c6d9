/** The store's properties, the settings that do not guarantee them, and its rules. */
import { exemptionOf, type Property } from '#model/property.ts';
import type { Moment } from '#model/world.ts';
import { propertiesFromTable, type PropertyEntry } from '#protocols/kit/verify/properties.ts';
import { guarded, rulesIn } from '#protocols/kit/verify/rules.ts';
import { LOAD_RULES, loadProperties } from '#protocols/load/verify/properties.ts';
import { SOURCES, type StoreRule } from '#protocols/store/node/notes.ts';
import { hasPrimaries, storeConfig, type StoreConfig } from '#protocols/store/node/settings.ts';
import type { Durable, State } from '#protocols/store/node/state.ts';
import type { Item, Message } from '#protocols/store/node/wire.ts';
import type { AnswerParams, PROPERTY_OF, Problem } from './answers.ts';
import type { LogChecker } from './log-checkers.ts';
import type { Observed } from './observer.ts';
import { logProperties } from './shard-logs.ts';

export type AnswerProperty = (typeof PROPERTY_OF)[Problem];
export type StoreCondition =
  | 'asynchronous-replication'
  | 'reads-from-any-copy'
  | 'cached-reads'
  | 'no-fencing'
  | 'no-locks'
  | 'restored-backup';

type Entry = PropertyEntry<State, Message, Durable, Observed, AnswerParams>;

const whenAsynchronous = ({ replication }: StoreConfig): StoreCondition | null =>
  replication === 'primary-async' ? 'asynchronous-replication' : null;

function whenReadsMayLag(config: StoreConfig): StoreCondition | null {
  return config.readFrom === 'any' ? 'reads-from-any-copy' : whenAsynchronous(config);
}

/** Why the settings do not guarantee each property, or null if they do. */
export const UNGUARANTEED: { readonly [name in AnswerProperty]: (config: StoreConfig) => StoreCondition | null } = {
  AcknowledgedWritesSurvive: whenAsynchronous,
  NoStaleReads: (config) => (config.cache ? 'cached-reads' : whenReadsMayLag(config)),
  NoLostUpdates: (config) => (config.locks === 'unfenced' ? 'no-fencing' : whenAsynchronous(config)),
  // A replica can show a write that a failover then rolls back, and that a retry applies again.
  ValidResponses: (config) => (hasPrimaries(config) ? whenReadsMayLag(config) : null),
};

const UNDONE_BY_RESTORE: readonly AnswerProperty[] = ['AcknowledgedWritesSurvive', 'NoStaleReads'];

/** Whether the event has a successful response that `matches`. A write's result is the item that it stored. */
function hasResponse({ effects }: Moment, matches: (isWrite: boolean, item: Item | null) => boolean): boolean {
  return effects.some((effect) => {
    if (effect.type !== 'reply' || effect.outcome !== 'ok') return false;
    const item = effect.result as Item | null;
    return matches(item?.value === effect.op, item);
  });
}

function answerProperty(name: AnswerProperty, source: string, matches: Parameters<typeof hasResponse>[1]): Entry {
  return {
    kind: 'always',
    source,
    of: 'facts',
    appliesTo: (moment) => hasResponse(moment, matches),
    exemption(_params, observed) {
      const isUndone = observed.answers.restores.length > 0 && UNDONE_BY_RESTORE.includes(name);
      const condition: StoreCondition | null = isUndone ? 'restored-backup' : UNGUARANTEED[name](storeConfig(observed));
      return condition === null ? null : exemptionOf(condition);
    },
    check({ world }, _was, { answers }) {
      const wrong = answers.latest[name];
      return wrong?.seq === world.seq ? (wrong.params as AnswerParams) : null;
    },
  };
}

const ANSWER_PROPERTIES: { readonly [name in AnswerProperty]: Entry } = {
  AcknowledgedWritesSurvive: {
    ...answerProperty('AcknowledgedWritesSurvive', SOURCES.sessions, (isWrite) => isWrite),
    severity: 1,
  },
  NoStaleReads: answerProperty('NoStaleReads', SOURCES.reads, (isWrite) => !isWrite),
  NoLostUpdates: {
    ...answerProperty('NoLostUpdates', SOURCES.locks, (isWrite) => isWrite),
    notApplicable: (cluster) =>
      storeConfig(cluster).locks === 'none' ? exemptionOf('no-locks' satisfies StoreCondition) : null,
  },
  ValidResponses: answerProperty('ValidResponses', SOURCES.sessions, () => true),
};

export function storeProperties(checker: LogChecker): readonly Property<State, Message, Durable, Observed>[] {
  return [
    ...propertiesFromTable(ANSWER_PROPERTIES),
    ...logProperties<Observed>(checker),
    ...propertiesFromTable(loadProperties<State, Message, Durable, Observed>(({ load }) => load)),
  ];
}

export const STORE_RULES = [
  ...rulesIn<StoreRule>({
    'apply-once': guarded(SOURCES.sessions, 'ValidResponses'),
    'wait-for-moved-keys': guarded(SOURCES.moves, 'NoStaleReads'),
  }),
  ...rulesIn(LOAD_RULES),
];
