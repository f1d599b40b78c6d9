/** Builds a lock service's plugin from its own parts, the shared parts and the parts of its log. */
import { definePlugin, type ProtocolPlugin } from '#model/plugin.ts';
import type { Assumption, Rule } from '#model/property.ts';
import type { ProtocolStrings, GlossaryEntry } from '#model/protocol-strings.ts';
import type { RoundTable } from '#model/story/story.ts';
import { inEachLanguage, type Language, type Localized } from '#model/language.ts';
import { propertiesOfGroup } from '#protocols/shared/kit/verify/group.ts';
import { withEvidence } from './verify/evidence.ts';
import { dependsOnDisk } from './verify/promises.ts';
import { lockProperties, withAssumptions, type ServiceProperty } from './verify/properties.ts';
import type { LockFailure, LockObserved, ServiceChecker } from './verify/observed.ts';
import { lockObserver } from './verify/observer.ts';
import type { LockRecord } from './verify/records.ts';
import { sharedRules } from './verify/rules.ts';
import { lockSearch, type ServiceSearch } from './verify/search.ts';
import { cycleSpec } from './verify/spec.ts';
import { lockLogDiskModel, logProjection, type ServiceLog } from './log.ts';
import { CYCLE_TIMERS } from './node/client-turn.ts';
import { lockServers, resourceOf } from './node/cluster.ts';
import { CYCLE_NOTES, OPERATOR_NOTES, RESOURCE_NOTES } from './node/notes.ts';
import type { DiskOf, MessageOf, ServiceTypes, StateOf } from './node/service.ts';
import { hasTokens } from './node/settings.ts';
import type { LockProtocol } from './protocol.ts';
import type { LockService } from './scenarios/guides.ts';
import { lockCommands } from './text/commands.ts';
import { lockActions } from './view/actions.ts';
import { lockReport, type Report } from './view/report.ts';
import type { ServiceView } from './view/service-view.ts';
import { lockView } from './view/view.ts';
import { lockStrings } from './strings/en.ts';

type Shared = 'notes' | 'rules' | 'scenarios' | 'timers' | 'randomTests';

/**
 * `W` is the service's `ServiceStrings`. The names of its notes, timers, properties and settings must differ from its
 * log's.
 */
export interface ServiceParts<T extends ServiceTypes, O, W>
  extends
    Pick<ProtocolPlugin, Shared>,
    Partial<
      Pick<
        ProtocolPlugin,
        | 'commands'
        | 'guides'
        | 'roundTable'
        | 'glossary'
        | 'guarantee'
        | 'epochKey'
        | 'unworkableSettings'
        | 'settingConditions'
        | 'valuesInForce'
      >
    > {
  readonly protocol: LockProtocol<T>;
  readonly checker: ServiceChecker<T, O>;
  /** Properties in addition to the shared lock properties. */
  readonly properties: readonly ServiceProperty<T, O>[];
  readonly assumptions?: readonly Assumption<StateOf<T>, MessageOf<T>, DiskOf<T>>[];
  readonly search: ServiceSearch;
  readonly strings: Localized<W>;
  readonly view: (strings: W) => ServiceView<T, O>;
  /** Reports on a lock server. The report includes a `role`. */
  readonly report: (record: LockRecord<T>) => Report;
  readonly log?: ServiceLog;
}

type OwnStrings = Omit<ProtocolStrings, 'epoch' | 'epochText'> & { lockServers?(count: number): string };

export function lockPlugin<T extends ServiceTypes, O, W extends Pick<ProtocolStrings, 'name'>>(
  parts: ServiceParts<T, O, W>,
): ProtocolPlugin {
  const { checker, view, strings, log, report, search, ...own } = parts as unknown as ServiceParts<
    ServiceTypes,
    unknown,
    OwnStrings
  >;
  const { protocol } = own;
  const tokens = hasTokens(protocol.settings);
  const rules = [...own.rules, ...sharedRules(tokens)];
  const logProperties =
    log === undefined ? [] : propertiesOfGroup(log.checker, logProjection, (seen: LockObserved) => seen.log);
  const observer = lockObserver(checker, protocol.settings, log);
  const allStrings = inEachLanguage((language) => withDefaultStrings(strings[language], rules, log, language));
  const views = inEachLanguage((language) =>
    lockView(
      view(strings[language]),
      checker,
      log?.view(language),
      lockStrings[language],
      allStrings[language].properties,
    ),
  );
  return definePlugin({
    guarantee: () => 'linearizable',
    commands: lockCommands,
    ...own,
    rules,
    notes: lockNotes(own.notes, rules, log),
    properties: [
      ...lockProperties(checker).map(withEvidence),
      ...own.properties.map((one) => withAssumptions(checker, rules, one)),
      ...logProperties,
    ].toSorted((a, b) => Number(a.kind === 'sometimes') - Number(b.kind === 'sometimes')),
    observer,
    waitsForFailedClients(scenario) {
      const observed = observer.initial(scenario);
      // The time of a hand-over is bounded only with all rules on.
      return scenario.off.length > 0 || checker.handOver(observed.cluster, observed) === Infinity;
    },
    diskModel: {
      ...(log && lockLogDiskModel(log)),
      affects: (fault, failure) => dependsOnDisk(checker, fault, failure as LockFailure),
    },
    guides: () => loadGuides(own, tokens),
    async glossary() {
      const [first, second] = [await own.glossary?.(), await log?.glossary()];
      return inEachLanguage((language) => joinedGlossary(first?.[language] ?? [], second?.[language] ?? []));
    },
    actions: lockActions(() => view(strings.en)),
    ...(own.roundTable && { roundTable: async () => settlingOnHolders(await own.roundTable!(), view(strings.en)) }),
    spec: cycleSpec,
    ...(log === undefined && { listsOperations: true }),
    timers: [...(log?.checker.timers ?? []), ...own.timers, ...CYCLE_TIMERS],
    search: lockSearch(protocol.name, checker, search, log),
    report: (record) => lockReport(record as LockRecord, report),
    strings: allStrings,
    views,
    async stageView() {
      const { lockStageView } = await import('./view/stage.ts');
      const { commands = lockCommands } = own;
      return inEachLanguage((language) =>
        lockStageView({ service: view(strings[language]), view: views[language], commands, log, tokens }, language),
      );
    },
  });
}

async function loadGuides(
  own: Pick<ServiceParts<ServiceTypes, unknown, unknown>, 'protocol' | 'guides'>,
  tokens: boolean,
) {
  const { commonGuides } = await import('./scenarios/guides.ts');
  const common = commonGuides(own.protocol.name as LockService, tokens);
  const written = await own.guides?.();
  return inEachLanguage((language) => ({ ...common[language], ...written?.[language] }));
}

/** A run concludes once the holders that its servers show on the stage have stopped changing. */
function settlingOnHolders(tables: Localized<RoundTable>, service: ServiceView): Localized<RoundTable> {
  const progressOf = (state: LockRecord['state']) =>
    state?.kind === 'server' && service.holders({ state } as LockRecord);
  return inEachLanguage((language) => ({
    ...tables[language],
    concluder: async () => ({ ...(await tables[language].concluder!()), progressOf }),
  }));
}

function withDefaultStrings(
  own: OwnStrings,
  rules: readonly Rule[],
  log: ServiceLog | undefined,
  language: Language,
): ProtocolStrings {
  const shared = lockStrings[language] as unknown as ProtocolStrings;
  const ofLog = log?.strings[language];
  const { name, promise, survives, fails, differences, scenarios } = own;
  const joined = <K extends 'properties' | 'notes' | 'settings' | 'values' | 'timers'>(
    table: K,
  ): ProtocolStrings[K] => ({
    ...ofLog?.[table],
    ...shared[table],
    ...own[table],
  });
  return {
    name,
    system: own.system ?? name,
    cluster(scenario) {
      const { cluster, lockServers: usual } = lockStrings[language];
      const count = lockServers(scenario).length;
      return cluster(own.lockServers?.(count) ?? usual(count), resourceOf(scenario));
    },
    promise,
    survives,
    fails,
    ...(differences && { differences }),
    scenarios,
    epoch: ofLog?.epoch ?? shared.epoch,
    epochText: ofLog?.epochText ?? String,
    ...(ofLog?.slotText && { slotText: ofLog.slotText }),
    rules: Object.fromEntries(rules.map(({ id }) => [id, own.rules[id] ?? shared.rules[id]!])),
    properties: joined('properties'),
    failures: { ...shared.failures, ...own.failures },
    conditions: { ...shared.conditions, ...own.conditions },
    notes: joined('notes'),
    settings: joined('settings'),
    values: joined('values'),
    timers: joined('timers'),
  };
}

/** If the service defines a term, for example lease or session, its definition replaces the log's. */
function joinedGlossary(own: readonly GlossaryEntry[], ofLog: readonly GlossaryEntry[]): readonly GlossaryEntry[] {
  const taken = new Set(own.flatMap(({ forms }) => forms.map((form) => form.toLowerCase())));
  return [...own, ...ofLog.filter(({ forms }) => forms.every((form) => !taken.has(form.toLowerCase())))];
}

function lockNotes(own: ProtocolPlugin['notes'], rules: readonly Rule[], log?: ServiceLog): ProtocolPlugin['notes'] {
  const notes = Object.entries({ ...log?.checker.notes, ...CYCLE_NOTES, ...RESOURCE_NOTES, ...OPERATOR_NOTES, ...own });
  // A service without tokens has no rule about them to point to.
  return Object.fromEntries(
    notes.map(([name, note]) => [name, rules.some(({ id }) => id === note.rule) ? note : { ...note, rule: null }]),
  );
}
