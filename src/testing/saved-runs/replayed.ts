/** A saved run, opened as the page opens it and replayed once. */
import { decodeLink } from '#app/share/codec.ts';
import { readFile } from '#app/share/file.ts';
import { replaying } from '#app/share/replaying.ts';
import { explain } from '#app/share/strings/strings.ts';
import { ownSource } from '#hosts/own/source.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { eventText, RunningHash } from './digest.ts';
import { problemOf, type Problem } from './problem.ts';
import { textOf, type Saved } from './saved.ts';

/** A file may contain only a scenario, with no length, so this many events are played. */
const SCENARIO_EVENTS = 200;

export interface Opened {
  readonly plugin: ProtocolPlugin;
  readonly trace: Trace;
  readonly checksum: string | null;
}

const known = new Map<string, Promise<Opened>>();

/** Opens a saved run, with caching. Rejects if it cannot be opened. */
export function openSaved(saved: Saved): Promise<Opened> {
  const found = known.get(saved.source) ?? open(saved);
  known.set(saved.source, found);
  return found;
}

async function open({ name, source }: Saved): Promise<Opened> {
  const found = source.startsWith('s=')
    ? await decodeLink([...plugins, ownSource], source)
    : await readFile(plugins, textOf(`files/${source}`));
  if (found.loadError !== null)
    throw new Error(`${name} cannot be opened: ${explain(found.loadError, FIXED_LANGUAGE)}`);
  const { plugin, shared, formerCode } = found as Extract<typeof found, { plugin: object }>;
  // A scenario file now gets the current code. Its digest is that of a recording by the release that wrote it.
  return { plugin, ...shared, trace: { ...shared.trace, scenario: formerCode?.scenario ?? shared.trace.scenario } };
}

/** Returns null if the run replays as it was saved. */
export function replaySaved(saved: Saved, { plugin, trace, checksum }: Opened): Problem | null {
  const length = trace.length === 0 ? SCENARIO_EVENTS : trace.length;
  const run = replaying(plugin, { trace: { ...trace, length }, position: 0, checksum });
  const fold = new RunningHash();
  const events: string[] = [];
  for (;;) {
    const next = run.next();
    if (next.done === true) {
      const { loadError } = next.value;
      return problemOf(
        saved,
        fold,
        events,
        loadError === null || trace.length === 0 ? null : explain(loadError, FIXED_LANGUAGE),
      );
    }
    const { choice } = next.value;
    if (choice !== null) {
      events.push(eventText(next.value));
      fold.add(events.at(-1)!);
    }
  }
}
