/**
 * Which code may run without a question: the lab's own examples, and code that the user has run in this browser before.
 * Code during which a tab was closed is the exception, because it may have frozen that tab.
 */
import type { Lab } from '#app/lab.ts';
import { Stored, TEXT, type Area } from '#app/screen/stored.ts';
import { EXAMPLE_IDS, exampleSource } from '#hosts/own/examples.ts';
import type { OwnPlugin } from '#model/own-tests.ts';
import { hex, sha256 } from '#placement/hashes/digests.ts';
import { RELEASED_EXAMPLES } from './released-examples.ts';

const AGREED_KEY = 'agreed';
const RUNNING_KEY = 'running';
const MAX_AGREED = 200;
const MAX_LOOKS = 10;
const LOOK_INTERVAL_MS = 15;

export type Trust = 'trusted' | 'unknown' | 'interrupted';

/** What the user has agreed to during this visit. An embedded lab remembers nothing else. */
const agreedNow = new WeakMap<object, Set<string>>();

/** A cryptographic hash, so that nobody can write other code that passes for code which the user has agreed to. */
const digestOf = (source: string): string => hex(sha256(source));

function read(lab: Lab, key: string): readonly string[] {
  return new Stored(key, TEXT, areaOf(lab)).get()?.split(' ') ?? [];
}

/** Without storage, the page asks again on the next visit. */
function write(lab: Lab, key: string, digests: readonly string[]): void {
  new Stored(key, TEXT, areaOf(lab)).set(digests.length === 0 ? null : digests.join(' '));
}

const areaOf = (lab: Lab): Area => (lab.store.getState().embedded ? 'memory' : 'device');

const without = (digests: readonly string[], digest: string) => digests.filter((other) => other !== digest);

/** A tab that is playing the code removes its mark between frames. */
async function staysMarked(lab: Lab, digest: string): Promise<boolean> {
  for (let looks = 0; read(lab, RUNNING_KEY).includes(digest); looks++) {
    if (looks === MAX_LOOKS) return true;
    await new Promise((resolve) => setTimeout(resolve, LOOK_INTERVAL_MS));
  }
  return false;
}

export async function trustIn(lab: Lab, source: string): Promise<Trust> {
  const digest = digestOf(source);
  if (agreedNow.get(lab.screen)?.has(digest) === true) return 'trusted';
  if (await staysMarked(lab, digest)) return 'interrupted';
  if (read(lab, AGREED_KEY).includes(digest) || RELEASED_EXAMPLES.includes(digest)) return 'trusted';
  const examples = await Promise.all(EXAMPLE_IDS.map((id) => exampleSource(id).catch(() => null)));
  return examples.includes(source) ? 'trusted' : 'unknown';
}

/** Loads code on the main thread, and records that it may run from now on. Rejects with a CodeError. */
export async function loadTrusted(lab: Lab, source: string): Promise<OwnPlugin> {
  const { loadOwnPlugin } = await import('#hosts/own/load.ts');
  const digest = digestOf(source);
  agreedNow.set(lab.screen, (agreedNow.get(lab.screen) ?? new Set<string>()).add(digest));
  write(lab, AGREED_KEY, [digest, ...without(read(lab, AGREED_KEY), digest)].slice(0, MAX_AGREED));
  const plugin = await loadOwnPlugin(source);
  const watched = watchedPlugins.get(plugin) ?? watch(lab, plugin, digest);
  watchedPlugins.set(plugin, watched);
  return watched;
}

/** The same code gives the same plugin, because comparisons tell protocols apart by identity. */
const watchedPlugins = new WeakMap<OwnPlugin, OwnPlugin>();

/** Marks the code as running before a step, until the event loop turns again. A tab that freezes leaves the mark behind. */
function watch(lab: Lab, plugin: OwnPlugin, digest: string): OwnPlugin {
  const { protocol } = plugin;
  let marked: AbortController | null = null;
  const unmark = (): void => {
    marked?.abort();
    marked = null;
    write(lab, RUNNING_KEY, without(read(lab, RUNNING_KEY), digest));
  };
  const mark = (): void => {
    if (marked !== null) return;
    marked = new AbortController();
    write(lab, RUNNING_KEY, [digest, ...without(read(lab, RUNNING_KEY), digest)]);
    addEventListener('pagehide', unmark, { signal: marked.signal });
    setTimeout(unmark);
  };
  return {
    ...plugin,
    protocol: {
      ...protocol,
      boot: (...input) => (mark(), protocol.boot(...input)),
      step: (...input) => (mark(), protocol.step(...input)),
    },
  };
}
