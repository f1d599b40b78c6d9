/** Every order of events in a small cluster, within bounds. */
import { chosenSettings } from '#app/share/scenario.ts';
import type { Flaw } from '#app/share/strings/load-error.ts';
import type { Proof } from '#checks/explore/plugin/trace.ts';
import { NO_BOUNDS } from '#checks/explore/search.ts';
import { explorerInPlace } from '#hosts/explore/in-place.ts';
import { Exploration, type ExploreResult } from '#hosts/explore/pool.ts';
import { openSubject } from '#hosts/explore/subject.ts';
import type { Exhibit } from '#model/plugin.ts';
import { startingBounds, type Bounds, type Setup } from '#model/search-config.ts';
import { BadInput } from './bad-input.ts';
import { throwFirstFlaw, knownRules, LANGUAGE, readText, words } from './input.ts';
import { lawsOf, stepsOf, violationOf } from './result.ts';
import type { ExploreOptions, Result } from './types.ts';

const STATES = 300_000;

export async function exploreProtocol(exhibit: Exhibit, options: ExploreOptions): Promise<Result> {
  const subject = { type: 'exhibit', setup: setupOf(exhibit, options), symmetric: true } as const;
  const bounds = { ...NO_BOUNDS, states: options.states ?? STATES };
  const found = await new Exploration(
    { subject, order: 'breadth', bounds, all: false, seed: 1, workers: 1 },
    () => {},
    () => explorerInPlace((wanted) => openSubject(wanted, async () => exhibit)),
  ).result;
  if (found.end === 'failed') throw new Error(found.error ?? '');
  return resultOf(exhibit, found);
}

function resultOf(exhibit: Exhibit, { violations, distinct, complete, cases }: ExploreResult): Result {
  const [first] = violations;
  const proof = (first?.proof ?? null) as unknown as Proof | null;
  const timed = exhibit.laws.filter((law) => law.timed === true).map(({ name }) => [name, 'unjudged'] as const);
  return {
    ok: first === undefined,
    reason: first !== undefined ? 'violation' : complete ? 'passed' : 'limit',
    violation: first === undefined ? null : violationOf(exhibit, proof?.verdict ?? first),
    steps: proof === null ? [] : stepsOf(proof.trace, Infinity, Infinity),
    trace: proof?.trace ?? null,
    examined: distinct,
    complete,
    laws: lawsOf(
      exhibit,
      violations.map(({ law }) => law),
      Object.fromEntries(timed),
    ),
    nothingToJudge: exhibit.laws
      .filter(({ name, kind, timed: isTimed }) => kind === 'always' && isTimed !== true && cases[name] === undefined)
      .map(({ name }) => name),
  };
}

/** What is searched, if these options are laid over what is usual for the protocol. `startsWith`: the bounds that nobody has named. */
export function setupOf(exhibit: Exhibit, options: ExploreOptions, startsWith = startingBounds): Setup {
  const { off = [], settings = {}, requests, timers, terms, servers, clients, states: _, ...faults } = options;
  knownRules(exhibit, off);
  const flaws: Flaw[] = [];
  const timersKnown = Object.keys(exhibit.words[LANGUAGE].timers);
  for (const name of timers ?? [])
    if (!timersKnown.includes(name)) throw new BadInput(words.unknownTimer(name, timersKnown));
  const usual = exhibit.search.usual(off);
  const setup = exhibit.search.setup(servers ?? usual.servers, clients ?? usual.clients, off);
  const config = { ...setup.scenario.config, ...chosenSettings(flaws, exhibit.protocol.settings, settings) };
  throwFirstFlaw(flaws);
  const starting = startsWith(setup);
  const commands = typeof requests === 'object' ? requests : setup.commands.slice(0, requests ?? starting.requests);
  for (const command of commands) readText(() => exhibit.commands.parse(command));
  const given = Object.entries({ ...faults, epochs: terms }).filter(([, count]) => count !== undefined);
  const bounds: Bounds = { ...starting, ...Object.fromEntries(given), requests: commands.length };
  return { ...setup, commands, timers: timers ?? setup.timers, scenario: { ...setup.scenario, config }, bounds };
}
