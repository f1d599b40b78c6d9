/** Turns a user's file, which runs in a sandbox, into an ordinary plugin. It never calls the user's code directly. */
import { inEachLanguage } from '#model/language.ts';
import type { Guest, OwnPlugin } from '#model/own-tests.ts';
import type { Connections, Setting } from '#model/protocol.ts';
import type { Scenario } from '#model/trace.ts';
import type { NodeRecord } from '#model/world.ts';
import { CLIENT_TIMERS } from '#protocols/shared/client/node/client.ts';
import { TIMEOUT_SETTINGS } from '#protocols/shared/client/node/settings.ts';
import { storeGuarantee } from '#protocols/shared/client/verify/guarantee.ts';
import { clientNotes } from '#protocols/shared/client/verify/notes.ts';
import { pluginWithDefaults } from '#protocols/shared/kit/plugin.ts';
import { protocolOf } from '#protocols/shared/kit/protocol.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { latestOf } from '#protocols/shared/kit/verify/records.ts';
import { applicationOf } from './application.ts';
import type { Description } from './description.ts';
import { matchingReplies } from './node/byzantine.ts';
import { ownClientCode, PATIENCE } from './node/client.ts';
import { OWN_CORRECTIONS, OWN_NETWORK_CORRECTIONS } from './node/corrections.ts';
import { EXPLAIN_NOTE, QUORUM_NOTE, ROUTINE_NOTE } from './node/explanations.ts';
import { handlersOf } from './node/handlers.ts';
import { LIES_NOTE } from './node/lies.ts';
import { STANDARD_BUILT_INS, serverCode } from './node/server.ts';
import {
  fieldsOf,
  isFields,
  type Disk,
  type Durable,
  type Message,
  type ServerState,
  type State,
} from './node/state.ts';
import { TextCache } from './node/text-cache.ts';
import { stringsOf } from './plugin-strings.ts';
import { namedScenarios, presetOf, testRuns, type NamedScenario } from './scenarios.ts';
import { descriptionErrors } from './strings/errors.ts';
import { runObserver, type Observed } from './verify/observer.ts';
import { propertiesOf } from './verify/properties.ts';
import { searchOf } from './verify/search.ts';
import { ownStageView } from './view/stage.ts';
import { ownRoundTable } from './view/story.ts';
import { ownView } from './view/view.ts';

/** Unlike the network's `reorder`, a queue also binds the model checker, and a user who delays or delivers a message. */
const FIFO_LINKS: Connections<State, Message> = { channel: () => 'queue', peers: () => [], hasOnlyQueues: true };

/** `name` is the name under which links, files and workers find the protocol. See `serverCode` for `isPure`. */
export function ownPlugin(name: string, description: Description, guest: Guest, isPure: boolean): OwnPlugin {
  const { name: source, byzantine, servers: size } = description;
  const cachedGuest = withCache(guest);
  const application = applicationOf(description, cachedGuest);
  const { service, spec, examples } = application;
  const liars: Setting = { key: 'byzantine', kind: 'text', value: servers(byzantine).join() };
  const fixedNodes = {
    ...(size !== undefined && { servers: servers(size) }),
    ...(!description.hasClients && { clients: [] }),
  };
  const protocol = protocolOf({
    name,
    settings: [...TIMEOUT_SETTINGS, ...(byzantine === 0 ? [] : [liars]), STANDARD_BUILT_INS, PATIENCE],
    corrections: OWN_CORRECTIONS,
    networkCorrections: OWN_NETWORK_CORRECTIONS,
    ...(Object.keys(fixedNodes).length > 0 && { nodes: () => fixedNodes }),
    server: { ...serverCode(guest, description, isPure), leads: ({ leads }: ServerState) => leads },
    client: ownClientCode(byzantine === 0 ? service : { ...service, route: matchingReplies(byzantine + 1) }),
    ...(description.fifo && { connections: FIFO_LINKS }),
    format(disk): Disk {
      if (!isFields(disk)) throw new Error(descriptionErrors.badDisk);
      return { kind: 'server', json: JSON.stringify(disk) };
    },
  });
  const scenarios = namedScenarios(description, examples);
  const properties = propertiesOf(description, cachedGuest);
  const search = searchOf(name, description, application, cachedGuest, properties);
  const runs = testRuns(name, description, application, search);
  const plugin = pluginWithDefaults<State, Message, Durable, Observed>({
    protocol,
    commands: service.language,
    spec,
    observer: runObserver(description),
    properties,
    timers: [...new Set([...description.timers, ...CLIENT_TIMERS])],
    rules: Object.keys(description.rules).map((id) => ({ id, source, guards: guardedBy(id, scenarios) })),
    notes: notesOf(description),
    scenarios: scenarios.map((scenario) => presetOf(scenario, runs.setUp)),
    views: inEachLanguage((language) => ownView(description, service.language, language)),
    stageView: async () => ownStageView(description, service.language),
    roundTable: async () => ownRoundTable(description, properties),
    report(record) {
      const { status, ...fields } = fieldsOf(latestOf(record));
      return { ...fields, ...(status !== undefined && { 'state.status': status }), status: record.status };
    },
    guarantee: (scenario) =>
      spec === null || (!description.clientRetries && duplicatesMessages(scenario))
        ? null
        : storeGuarantee(scenario, 'linearizable'),
    randomTests: async () => runs.randomRuns({ random: Infinity }, false),
    search,
    strings: inEachLanguage((language) => stringsOf(description, scenarios, language)),
  });
  return {
    ...plugin,
    ...runs,
    fieldsOf: (record) => fieldsOf(latestOf(record as NodeRecord<State, Durable>)),
    description: { ...description, isKeyValue: description.application === 'key-value' },
  };
}

function notesOf(description: Description): OwnPlugin['notes'] {
  const origin = { source: description.name, rule: null };
  const ofLab = { ...origin, uncounted: true } as const;
  const lies = description.byzantine > 0 && { [LIES_NOTE]: { ...ofLab, notable: true as const } };
  const handlers = handlersOf(description).map((handler) => [handler, { ...origin, minor: true }]);
  const minor = { ...ofLab, minor: true } as const;
  const explaining = { [EXPLAIN_NOTE]: ofLab, [QUORUM_NOTE]: minor, [ROUTINE_NOTE]: minor };
  return { ...Object.fromEntries(handlers), ...explaining, log: ofLab, ...lies, ...clientNotes(ofLab) };
}

/** The properties that the file's scenarios violate with only this rule off. */
function guardedBy(rule: string, scenarios: readonly NamedScenario[]): readonly string[] {
  return [...new Set(scenarios.flatMap(({ off, violates }) => (off?.join() === rule ? (violates ?? []) : [])))];
}

function withCache(guest: Guest): Guest {
  const cache = new TextCache<string>();
  return (operation, input, state) => {
    const key = `${operation} ${input} ${state}`;
    return cache.get(key) ?? cache.set(key, guest(operation, input, state));
  };
}

/** The lab cannot tell which of a file's messages carry a write, so any duplicate may repeat one. */
function duplicatesMessages({ network, plan }: Scenario): boolean {
  return (
    network.duplicate > 0 ||
    plan.some(([, choice]) => choice.type === 'duplicate' || (choice.type === 'duplication' && choice.probability > 0))
  );
}
