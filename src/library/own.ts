/** The library's functions for protocols that users write. The sandbox is loaded on first use. */
import { CodeError, normaliseSource, shortName } from '#model/own-name.ts';
import type { OwnPlugin, Tests } from '#model/own-tests.ts';
import { isTrackStep, TRACK_STEPS } from '#model/track.ts';
import { BadInput } from './bad-input.ts';
import { LANGUAGE, strings } from './input.ts';
import type { LoadedProtocol, VerifyOptions, VerifyResult } from './own-types.ts';

const plugins = new WeakMap<object, OwnPlugin>();

/** Throws BadInput unless `loadProtocol` returned this value. */
export function loadedPlugin(protocol: unknown): OwnPlugin {
  const plugin = plugins.get(protocol as object);
  if (plugin === undefined) throw new BadInput(strings.own.notLoaded);
  return plugin;
}

async function orBadInput<T>(what: string, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    throw error instanceof CodeError ? new BadInput(`${what}: ${error.message}`) : error;
  }
}

export async function loadSource(text: string): Promise<LoadedProtocol> {
  if (typeof text !== 'string' || /^[^\n;(]*\.[cm]?[jt]s$/.test(text)) throw new BadInput(strings.own.notSource);
  const source = normaliseSource(text);
  const plugin = await orBadInput('loadProtocol', async () =>
    (await import('#hosts/own/load.ts')).loadOwnPlugin(source),
  );
  const loaded = Object.freeze({ id: shortName(plugin.protocol.name), name: plugin.description.name, source });
  plugins.set(loaded, plugin);
  return loaded;
}

export async function verifyLoaded(
  protocol: LoadedProtocol,
  tests: unknown,
  { graded = tests !== undefined }: VerifyOptions,
): Promise<VerifyResult> {
  loadedPlugin(protocol);
  const { verifierThread, verifySource } = await import('./verify.ts');
  if (typeof tests === 'string' && /\bexport\s/.test(tests))
    return orBadInput('verify', async () => {
      const table = await (await import('#hosts/own/verifier.ts')).readTestsInWorker(tests, { spawn: verifierThread });
      return verifySource({ source: protocol.source, tests: table, testsSource: tests, graded });
    });
  return orBadInput('verify', async () =>
    verifySource({ source: protocol.source, tests: await testsOf(tests), graded }),
  );
}

async function testsOf(tests: unknown): Promise<Tests | undefined> {
  if (tests === undefined) return undefined;
  if (typeof tests === 'string' && isTrackStep(tests))
    return (await import('#protocols/own/track/tests.ts')).trackTests(tests, LANGUAGE);
  if (typeof tests !== 'object' || tests === null || Array.isArray(tests))
    throw new BadInput(strings.own.notTests(TRACK_STEPS));
  return (await import('#hosts/own/load.ts')).checkOwnTests(JSON.stringify(Object.entries(tests)));
}
