/** What a user's file declares. The sandbox runs untrusted code, so its answers are validated like any other input. */
import * as v from 'valibot';
import { nearestName } from '#base/nearest-name.ts';
import { FAULTS, SEARCHES, type Tests } from '#model/own-tests.ts';
import type { Plain } from '#model/protocol.ts';
import { withoutComment } from '#model/text.ts';
import { LIMITS } from '#model/world.ts';
import { servers as serverNames } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import { atField, descriptionErrors, fieldProblems as errors } from './strings/errors.ts';

/** `path` lists the keys that lead to the mistake in the file. */
export class DescriptionError extends Error {
  readonly path: readonly string[];

  constructor(message: string, path: readonly string[]) {
    super(message);
    this.path = path;
  }
}

const MAX_TEXT_CHARS = 500;
const MAX_MILLIS = 3_600_000;
const MAX_RANDOM_RUNS = 100_000;

const CLIENT_MESSAGES = ['ClientRequest', 'ClientReply', 'RegisterClient', 'ClientRegistered'];
/** The lab reports these itself, but not as properties of the plugin. */
const RESERVED_PROPERTIES = ['linearizability', 'sequential-consistency', 'no-error', 'durability'];
/** The protocol's word for a term is the first of these that occurs in the name of a field of its state. */
const EPOCHS = ['term', 'view', 'ballot', 'epoch'] as const;
const FUNCTIONS = ['initialState', 'start', 'request', 'leads', 'display'];
const TABLES = ['application', 'messages', 'timers', 'properties', 'eventually', 'rules', 'scenarios'];
const LAYOUTS = ['chain', 'ring'] as const;

const Text = v.pipe(v.string(errors.text), v.maxLength(MAX_TEXT_CHARS, errors.shortText(MAX_TEXT_CHARS)));
const Title = v.pipe(Text, v.regex(/\S/, errors.nonEmpty));
const Texts = v.array(Text, errors.list);
const Faults = v.array(v.picklist(FAULTS, errors.oneOf(FAULTS.join(', '))), errors.list);

function wholeNumber(min: number, max: number) {
  const message = errors.wholeNumber(min, max);
  return v.pipe(v.number(message), v.integer(message), v.minValue(min, message), v.maxValue(max, message));
}

const SCENARIO = {
  // `parsePlan` would read a comment after a request as part of its command.
  plan: v.pipe(
    v.string(errors.text),
    v.transform((plan) => plan.split('\n').map(withoutComment).join('\n')),
  ),
  until: v.optional(wholeNumber(0, MAX_MILLIS)),
  servers: v.optional(wholeNumber(1, LIMITS.servers)),
  off: v.optional(Texts),
  byzantine: v.optional(Texts),
  expect: v.optional(Text),
  violates: v.optional(Text),
  hint: v.optional(Text),
  about: v.optional(Text),
};

const RANDOM_RUNS = {
  random: wholeNumber(1, MAX_RANDOM_RUNS),
  faults: v.optional(Faults),
  elections: v.optional(v.boolean(errors.boolean)),
  hint: v.optional(Text),
};

const SEARCH = {
  search: v.picklist(SEARCHES, errors.choice(SEARCHES.join(', '))),
  faults: v.optional(Faults),
  hint: v.optional(Text),
};

const SETTINGS = {
  name: Title,
  servers: v.optional(wholeNumber(1, LIMITS.servers)),
  persistent: v.optional(Texts, []),
  clientRetries: v.optional(v.boolean(errors.boolean), false),
  faults: v.optional(Faults, [...FAULTS]),
  byzantine: v.optional(wholeNumber(0, LIMITS.servers - 1), 0),
  maxDown: v.optional(wholeNumber(0, LIMITS.servers - 1), 0),
  firstIndex: v.optional(wholeNumber(0, 1)),
  fifo: v.optional(v.boolean(errors.boolean), false),
  layout: v.optional(v.picklist(LAYOUTS, errors.choice(LAYOUTS.join(', ')))),
  controller: v.optional(Text),
  recoversWithin: v.optional(wholeNumber(0, MAX_MILLIS)),
};

const APPLICATION = { commands: v.optional(Texts, []), initial: v.optional(v.unknown(), null) };

const Entries = v.array(v.tuple([v.string(), v.unknown()]));

/** What `hosts/own/guest/describe.ts` returns. `application` is null for `keyValue`. */
const Answer = v.object({
  settings: v.unknown(),
  application: v.unknown(),
  fields: v.array(v.string()),
  messages: v.array(v.string()),
  timers: v.array(v.string()),
  properties: v.array(v.string()),
  eventually: v.optional(v.array(v.string()), []),
  rules: Entries,
  scenarios: Entries,
  hasDummyEntry: v.optional(v.boolean(), false),
  hasClients: v.boolean(),
  hasLeaders: v.boolean(),
  hasSpec: v.boolean(),
});

export type Description = ReturnType<typeof readDescription>;

export const DEFAULT_SERVERS = 3;

/** Throws a DescriptionError. */
export function readDescription(answer: string) {
  const { messages, timers, properties, eventually, rules, scenarios, ...described } = readAnswer(Answer, answer);
  const settings = readFields(SETTINGS, described.settings, [], [...FUNCTIONS, ...TABLES]);
  const { servers = DEFAULT_SERVERS, byzantine, persistent, controller, fifo, faults } = settings;
  if (controller !== undefined && !serverNames(servers).includes(controller))
    fail(['controller'], errors.choice(serverNames(servers).join(', ')));
  if (byzantine >= servers) fail(['byzantine'], errors.tooManyLiars(servers));
  if (settings.maxDown >= servers) fail(['maxDown'], errors.tooManyLiars(servers));
  for (const field of persistent)
    if (!described.fields.includes(field)) fail(['persistent', field], errors.notInState(described.fields.join(', ')));
  for (const [field, names] of Object.entries({ messages, timers, rules: rules.map(([name]) => name) }))
    for (const name of names) checkName([field, name]);
  for (const type of messages) if (CLIENT_MESSAGES.includes(type)) fail(['messages', type], errors.clientMessage);
  for (const name of eventually) if (properties.includes(name)) fail(['eventually', name], errors.alsoInProperties);
  for (const [field, names] of Object.entries({ properties, eventually }))
    for (const name of names)
      if (RESERVED_PROPERTIES.includes(read(Title, name, [field, name])) || name in Object.prototype)
        fail([field, name], errors.reserved);
  const own =
    described.application === null
      ? null
      : readFields(APPLICATION, described.application, ['application'], ['execute']);
  return {
    ...settings,
    messages,
    timers,
    properties,
    eventually,
    faults: faults.filter((fault) => !fifo || fault !== 'duplication'),
    hasClients: described.hasClients,
    hasLeaders: described.hasLeaders,
    epoch: EPOCHS.find((word) => described.fields.some((field) => field.toLowerCase().includes(word))) ?? 'term',
    fields: described.fields,
    hasDummyEntry: described.hasDummyEntry,
    hasLog: described.fields.includes('log'),
    application:
      own === null ? ('key-value' as const) : { ...own, initial: own.initial as Plain, hasSpec: described.hasSpec },
    rules: readTable(rules, ['rules'], (text, path) => read(Text, text, path)),
    scenarios: readTable(scenarios, ['scenarios'], (scenario, path) => readFields(SCENARIO, scenario, path)),
  };
}

/** Throws a DescriptionError. */
export function readTests(answer: string): Tests {
  const entries = readAnswer(Entries, answer);
  if (entries.length === 0) throw new DescriptionError(descriptionErrors.noTests, []);
  return readTable(entries, [], (test, path) => {
    if ('random' in Object(test)) return readFields(RANDOM_RUNS, test, path);
    if ('search' in Object(test)) return readFields(SEARCH, test, path);
    return readFields(SCENARIO, test, path, ['random', 'search']);
  });
}

function fail(path: readonly string[], problem: string): never {
  throw new DescriptionError(atField(path, problem), path);
}

/** These names appear in plans, and as keys of the lab's tables. */
function checkName(path: readonly [string, string]): void {
  if (!/^[A-Za-z][\w-]{0,39}$/.test(path[1])) fail(path, errors.badName);
  if (path[1] in Object.prototype) fail(path, errors.reserved);
}

function readAnswer<T>(schema: v.GenericSchema<unknown, T>, answer: string): T {
  try {
    return v.parse(schema, JSON.parse(answer));
  } catch {
    throw new DescriptionError(descriptionErrors.malformed, []);
  }
}

function read<T>(schema: v.GenericSchema<unknown, T>, value: unknown, path: readonly string[]): T {
  const result = v.safeParse(schema, value, { abortEarly: true });
  if (result.success) return result.output;
  const [{ message, input, path: inner = [] }] = result.issues;
  const keys = inner.flatMap(({ key }) => (typeof key === 'string' ? [key] : []));
  return fail([...path, ...keys], input === undefined ? errors.missing : message);
}

/** `others` are fields that are not in `fields`, but that a misspelt name may have meant. */
function readFields<Fields extends v.ObjectEntries>(
  fields: Fields,
  value: unknown,
  path: readonly string[],
  others: readonly string[] = [],
) {
  const known = [...Object.keys(fields), ...others];
  if (typeof value !== 'object' || value === null || Array.isArray(value)) fail(path, errors.object);
  const unknown = Object.keys(value).find((key) => !Object.hasOwn(fields, key));
  if (unknown !== undefined) {
    const meant = nearestName(unknown, known);
    fail([...path, unknown], meant === null ? errors.unknownField(known.join(', ')) : errors.misspeltField(meant));
  }
  return read(v.object(fields), value, path);
}

function readTable<T>(
  entries: readonly (readonly [string, unknown])[],
  path: readonly string[],
  readValue: (value: unknown, path: readonly string[]) => T,
): { readonly [key: string]: T } {
  return Object.fromEntries(
    entries.map(([key, value]) => [read(Title, key, [...path, key]), readValue(value, [...path, key])]),
  );
}
