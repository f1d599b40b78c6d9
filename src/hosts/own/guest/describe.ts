/** Describes the user's file as data. Only functions are checked here; `protocols/own/description.ts` checks the rest. */
import { mistakes } from '#hosts/own/strings/mistakes.ts';
import { keyValue, type Protocol } from '#protocols/own/api.ts';
import { toJson } from './json.ts';

const isObject = (value: unknown): value is object =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

function isDefined(value: unknown, field: string): boolean {
  if (value !== undefined && typeof value !== 'function') throw new Error(mistakes.notAFunction(field));
  return value !== undefined;
}

/** Tables are sent as lists of entries, so that no name can be confused with a property of all objects. */
function entriesOf(table: unknown, field: string): readonly (readonly [string, unknown])[] {
  if (table !== undefined && !isObject(table)) throw new Error(mistakes.notATable(field));
  return Object.entries(table ?? {});
}

function handlerNames(table: unknown, field: string): readonly string[] {
  return entriesOf(table, field).flatMap(([name, value]) => (isDefined(value, `${field}.${name}`) ? [name] : []));
}

/** JSON would drop a function, and a misspelt handler would go unnoticed. */
const keepFunctions = (_key: string, value: unknown) => (typeof value === 'function' ? { function: true } : value);

export function describe(protocol: Protocol): string {
  if (!isObject(protocol)) throw new Error(mistakes.noProtocol);
  const fields: { readonly [field in keyof Protocol]?: unknown } = protocol;
  const { initialState, start, request, leads, display, application, ...tables } = fields;
  const { messages, timers, properties, eventually, rules, scenarios, ...settings } = tables;
  if (!isDefined(initialState, 'initialState')) throw new Error(mistakes.noInitialState);
  const state: unknown = protocol.initialState();
  if (!isObject(state)) throw new Error(mistakes.stateNotAnObject);
  toJson(state, 'state');
  isDefined(start, 'start');
  isDefined(display, 'display');
  const { execute, ...commands } = Object.fromEntries(entriesOf(application, 'application'));
  const description = {
    settings,
    fields: Object.keys(state),
    messages: handlerNames(messages, 'messages'),
    timers: handlerNames(timers, 'timers'),
    properties: handlerNames(properties, 'properties'),
    eventually: handlerNames(eventually, 'eventually'),
    rules: entriesOf(rules, 'rules'),
    scenarios: entriesOf(scenarios, 'scenarios'),
    hasDummyEntry: 'log' in state && Array.isArray(state.log) && state.log.length === 1,
    hasClients: isDefined(request, 'request'),
    hasLeaders: isDefined(leads, 'leads'),
    hasSpec: isDefined(execute, 'application.execute'),
    application: application === keyValue ? null : commands,
  };
  return JSON.stringify(description, keepFunctions);
}

export function describeTests(tests: unknown): string {
  if (!isObject(tests) || 'initialState' in tests) throw new Error(mistakes.noTests);
  return JSON.stringify(Object.entries(tests), keepFunctions);
}
