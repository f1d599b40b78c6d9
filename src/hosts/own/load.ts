/** Loads a user's protocol, or a file of tests, from its source. */
import { sentence } from '#model/sentence.ts';
import { problemText, testProblem, type TestProblem } from '#checks/verify/test-problem.ts';
import { CodeError, ownName } from '#model/own-name.ts';
import type { Guest, OwnPlugin, Test, Tests } from '#model/own-tests.ts';
import { DescriptionError, readDescription, readTests } from '#protocols/own/description.ts';
import { ownPlugin } from '#protocols/own/plugin.ts';
import { SandboxError } from './sandbox-error.ts';
import { openSandbox, type Sandbox, type SandboxOptions } from './sandbox.ts';
import { positionAt } from './syntax/mask.ts';

/** Each plugin holds a sandbox with at least 16 MB of memory. A comparison needs two. */
const KEPT_PLUGINS = 3;

interface Opened {
  readonly plugin: OwnPlugin;
  readonly sandbox: Sandbox;
}

/** By source, with the most recently used one last. */
const recent = new Map<string, Promise<Opened>>();

/** Returns the same plugin for a source that was loaded recently. Rejects with a CodeError. */
export async function loadOwnPlugin(source: string): Promise<OwnPlugin> {
  const loading = recent.get(source) ?? openOwnPlugin(source);
  recent.delete(source);
  recent.set(source, loading);
  if (recent.size > KEPT_PLUGINS) recent.delete(recent.keys().next().value!);
  const { plugin, sandbox } = await loading.catch((error: unknown) => {
    recent.delete(source);
    throw error;
  });
  if (sandbox.isUsable()) return plugin;
  recent.delete(source);
  return loadOwnPlugin(source);
}

/** Loads the plugin into a new sandbox. Rejects with a CodeError. */
export async function openOwnPlugin(source: string, options: SandboxOptions = {}): Promise<Opened> {
  const sandbox = await openSandbox(source, options);
  const description = withLines(source, () => readDescription(sandbox.guest('describe', '', '')));
  requireValid(source, description.scenarios, null);
  const plugin = ownPlugin(ownName(source), description, sandbox.guest, options.keepsVariables !== true);
  requireValid(source, description.scenarios, plugin);
  return { plugin: withRefusedScenarios(plugin, Object.values(description.scenarios)), sandbox };
}

/** A scenario with an invalid plan line must not run without that line. */
function withRefusedScenarios(plugin: OwnPlugin, tests: readonly Test[]): OwnPlugin {
  const scenarios = plugin.scenarios.map((preset, index) => {
    const problem = index < tests.length ? testProblem(tests[index]!, plugin) : null;
    if (problem === null) return preset;
    const scenario = { ...preset.scenario, plan: [] };
    return { ...preset, scenario, problem: sentence((language) => problemText(problem, language)) };
  });
  return { ...plugin, scenarios };
}

/** A file of tests is not trusted either, so it is evaluated in a sandbox. Rejects with a CodeError. */
export async function loadOwnTests(source: string, options: SandboxOptions = {}): Promise<Tests> {
  const { guest } = await openSandbox(source, options);
  const tests = checkOwnTests(guest('tests', '', ''), source);
  await loadTestsApplication(source, options);
  return tests;
}

/** Makes a file of tests describe its application like a protocol. It has clients only if there is an application. */
const AS_PROTOCOL = `
;{ const { application } = module.exports;
module.exports = { name: 'Tests', initialState: () => ({}), application, request: application && (() => {}) }; }`;

/** The application that a file of tests exports, in a sandbox that the protocol cannot reach. Rejects with a CodeError. */
async function loadTestsApplication(source: string, options: SandboxOptions) {
  const { guest } = await openSandbox(source + AS_PROTOCOL, options);
  const { application, hasClients } = withLines(source, () => readDescription(guest('describe', '', '')));
  return hasClients ? { application, guest } : null;
}

/** Returns the protocol with the application of a file of tests instead of its own, or null if that file has none. */
export async function withTestsApplication(
  { plugin, sandbox }: Opened,
  testsSource: string,
  options: SandboxOptions,
): Promise<OwnPlugin | null> {
  const supplied = await loadTestsApplication(testsSource, options);
  if (supplied === null) return null;
  const description = { ...readDescription(sandbox.guest('describe', '', '')), application: supplied.application };
  const guest: Guest = (operation, ...texts) =>
    (operation === 'execute' ? supplied : sandbox).guest(operation, ...texts);
  return ownPlugin(plugin.protocol.name, description, guest, true);
}

/** Validates a table of tests, given its entries as JSON. Throws a CodeError. */
export function checkOwnTests(entries: string, source = ''): Tests {
  const tests = withLines(source, () => readTests(entries));
  requireValid(source, tests, null);
  return tests;
}

/** An invalid plan line fails only its own test, so that a file that was saved with one still loads. */
function requireValid(source: string, tests: Tests, plugin: OwnPlugin | null): void {
  for (const [title, test] of Object.entries(tests)) {
    const problem: TestProblem | null = testProblem(test, plugin);
    if (problem !== null && problem.part?.[0] !== 'plan') throw testError(source, title, problem);
  }
}

/** Throws a CodeError at the invalid plan line of this scenario, if it has one. */
export function requireValidPlan(source: string, plugin: OwnPlugin, scenarioId: string | null): void {
  const entry = Object.entries(plugin.description.scenarios)[plugin.scenarios.findIndex(({ id }) => id === scenarioId)];
  if (entry === undefined) return;
  const [title, test] = entry;
  const problem = testProblem(test, plugin);
  if (problem !== null) throw testError(source, title, problem);
}

function testError(source: string, title: string, problem: TestProblem): SandboxError {
  return new SandboxError({ title, problem }, ...findPosition(source, [title, problem.quote]));
}

function withLines<T>(source: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    // The sandbox checks the types of functions and tables itself, and knows only their paths.
    if (error instanceof CodeError && error.line === null) {
      const path = /^([\w.-]+) must /.exec(error.reason)?.[1];
      if (path !== undefined) throw new CodeError(error.reason, ...findPosition(source, path.split('.')));
    }
    throw error instanceof DescriptionError ? new CodeError(error.message, ...findPosition(source, error.path)) : error;
  }
}

/**
 * Data has no line numbers, so this searches the source for each key of its path in turn. Returns nothing if the last one is
 * not there, or if the first one could be in several places.
 */
function findPosition(source: string, path: readonly string[]): readonly [line?: number, column?: number] {
  const code = source.replaceAll(/\/\*[\s\S]*?\*\/|(?<=^|\s)\/\/.*/g, (comment) => comment.replaceAll(/./g, ' '));
  let at = -1;
  for (const key of path) {
    const escaped = key.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
    const pattern = /^\w+$/.test(key) ? `(?<![\\w.])${escaped}(?=['"]|\\s*[:(])` : escaped;
    const places = [...code.matchAll(new RegExp(pattern, 'g'))].filter(({ index }) => index > at);
    if (places.length === 0 || (path.length === 1 && places.length > 1)) return [];
    at = places[0]!.index;
  }
  return at < 0 ? [] : positionAt(code, at);
}
