/** A worker thread of `npm run rules`. For each rule, it finds violations and shrinks them. */
import { scenariosOfRule } from '#app/tool-pages/rule-lab/rule-scenario.ts';
import type { KnownViolation } from '#app/tool-pages/rule-lab/violation.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { searchViolation } from '#checks/explore/plugin/find.ts';
import { Fuzzer, isDueToRules, type FoundViolation } from '#checks/fuzz/fuzzer.ts';
import { Run } from '#checks/fuzz/run.ts';
import { Shrink } from '#checks/fuzz/shrink.ts';
import { scriptScheduler, clockScheduler } from '#kernel/schedule.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Rule } from '#model/property.ts';
import type { RuleId } from '#model/protocol.ts';
import { choicesOf, traceUntil, type Scenario, type Trace } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import { isOrdinaryCluster, needsOrdinaryCluster } from './ordinary-cluster.ts';

/** The time limit per rule, and the number of violations to shrink. The first one found is rarely the shortest. */
const [SECONDS, ENOUGH] = [60, 4];
const SLICE = 20_000;
/** The model checker's state limit, which takes a few seconds to reach. */
const STATES = 300_000;
/** The time horizon for a model-checked run, in which time hardly advances. */
const FROZEN = 100;

export interface RuleTask {
  readonly protocol: string;
  readonly rule: RuleId;
  /** The violation that is already in the table. */
  readonly before: KnownViolation | null;
  /** The link of a handwritten run, or null to search for one. */
  readonly link: string | null;
  /** Search only if the known run no longer violates its property, or is not fit to be watched. */
  readonly recheck: boolean;
}

/** A violation before it has been encoded as a link. */
type Row = Omit<KnownViolation, 'fragment'> & { readonly trace: Trace };
type Source = Pick<Row, 'found' | 'seconds' | 'seed'>;

function isFit(plugin: ProtocolPlugin, rule: RuleId, scenario: Scenario): boolean {
  return !needsOrdinaryCluster(plugin, rule) || isOrdinaryCluster(plugin, scenario);
}

/** Fuzzes until enough violations are found or time runs out. Violations that could not be shrunk count too. */
async function hunted(plugin: ProtocolPlugin, { id, guards }: Rule): Promise<readonly Row[]> {
  const rows: Row[] = [];
  const hunt = new Fuzzer(plugin, await plugin.randomTests(), { off: [id], from: 1, step: 1, properties: guards });
  for (let spent = 0; rows.length < ENOUGH && spent < SECONDS;) {
    const begun = performance.now();
    const found = hunt.advance(SLICE);
    spent += (performance.now() - begun) / 1_000;
    if (found === null || !isFit(plugin, id, found.trace.scenario)) continue;
    const source: Source = {
      found: found.seed % 2 === 0 ? 'fuzz' : 'lesson',
      seconds: Math.round(spent * 10) / 10,
      seed: found.seed,
    };
    rows.push(shortened(plugin, id, found.verdict.property, found.trace, source));
  }
  return rows;
}

/**
 * Model checks the plugin's set-up for the rule. Violations of properties that the rule does not protect are ignored.
 */
function searched(plugin: ProtocolPlugin, { id, guards }: Rule): readonly Row[] {
  const begun = performance.now();
  const proof = searchViolation(plugin, id, STATES);
  if (
    proof === null ||
    !guards.includes(proof.verdict.property) ||
    !isDueToRules(plugin, proof.trace, proof.verdict.property, FROZEN)
  )
    return [];
  const {
    trace,
    verdict: { property },
  } = proof;
  const seconds = Math.round((performance.now() - begun) / 100) / 10;
  return [row(plugin, id, property, trace, { found: 'search', seconds, seed: null })];
}

/** Violations from the scenarios that switch off only this rule. */
function taught(plugin: ProtocolPlugin, { id }: Rule): readonly Row[] {
  return scenariosOfRule(plugin, id).flatMap(({ scenario, until, violates }) => {
    const violation = new Run(plugin, { scenario, until }, clockScheduler(scenario), new Set(), {
      properties: [violates],
    }).advance(Infinity)!.violation;
    const source: Source = { found: 'lesson', seconds: 0, seed: null };
    return violation === null ? [] : [shortened(plugin, id, violates, traceUntil(scenario, [], violation.seq), source)];
  });
}

function shortened(plugin: ProtocolPlugin, rule: RuleId, property: string, found: Trace, source: Source): Row {
  const shrinking = new Shrink(plugin, found, property, { accepts: (scenario) => isFit(plugin, rule, scenario) });
  while (!shrinking.advance(SLICE));
  const { trace } = shrinking;
  return row(plugin, rule, property, { ...trace, length: eventOfViolation(plugin, trace, property)! }, source);
}

/** A deadline may expire just after a shrunk run's last event. The page shows that only at the next one. */
function eventOfViolation(
  plugin: ProtocolPlugin,
  { scenario, script, length }: Trace,
  property: string,
): number | undefined {
  const scheduler = scriptScheduler(script, clockScheduler(scenario));
  const run = new Run(plugin, { scenario, until: Infinity }, scheduler, new Set(), {
    properties: [property],
    most: length + 1,
  });
  return run.advance(Infinity)!.violation?.seq;
}

function row({ protocol }: ProtocolPlugin, rule: RuleId, property: string, trace: Trace, source: Source): Row {
  return {
    protocol: protocol.name,
    rule,
    property,
    trace,
    events: trace.length,
    choices: choicesOf(trace),
    ...source,
  };
}

/** The violation in a supplied run: the first of the rule's properties that it violates. */
async function given(plugin: ProtocolPlugin, { id, guards }: Rule, link: string): Promise<readonly Row[]> {
  const opened = await decodeLink(plugins, link);
  if (opened.shared === null) return [];
  const { scenario, script, length } = opened.shared.trace;
  const run = new Run(
    plugin,
    { scenario, until: Infinity },
    scriptScheduler(script, clockScheduler(scenario)),
    new Set(),
    {
      properties: guards,
      most: length,
    },
  );
  const { violation } = run.advance(Infinity)!;
  if (violation === null) return [];
  const trace = traceUntil(scenario, script, violation.seq);
  return [shortened(plugin, id, violation.property, trace, { found: 'plan', seconds: 0, seed: null })];
}

/** The known violation, if it still occurs. If its seed now generates a different run, another seed is found. */
async function known(plugin: ProtocolPlugin, { guards }: Rule, before: KnownViolation | null): Promise<readonly Row[]> {
  const opened = before === null ? null : await decodeLink(plugins, before.fragment);
  if (before === null || opened?.shared == null) return [];
  const { trace } = opened.shared;
  // Rules added after the link was made are off in the link, but on here.
  const scenario = { ...trace.scenario, off: [before.rule] };
  if (eventOfViolation(plugin, { ...trace, scenario }, before.property) !== trace.length) return [];
  return [
    {
      ...before,
      trace: { ...trace, scenario },
      seed:
        before.seed === null || (await findWithSeed(plugin, before.rule, before.seed, guards)) !== null
          ? before.seed
          : await seedFor(plugin, before),
    },
  ];
}

/** Shrinks the run of the known violation's seed again, which is much quicker than a new search. */
async function shrinkAgain(
  plugin: ProtocolPlugin,
  { id, guards }: Rule,
  old: Row | undefined,
): Promise<readonly Row[]> {
  if (old?.seed == null) return [];
  const found = await findWithSeed(plugin, id, old.seed, guards);
  if (found === null || !isFit(plugin, id, found.trace.scenario)) return [];
  const source: Source = { found: old.found, seconds: old.seconds, seed: old.seed };
  return [shortened(plugin, id, found.verdict.property, found.trace, source)];
}

async function findWithSeed(
  plugin: ProtocolPlugin,
  rule: RuleId,
  seed: number,
  properties: readonly string[],
): Promise<FoundViolation | null> {
  const hunt = new Fuzzer(plugin, await plugin.randomTests(), { off: [rule], from: seed, step: 1, properties });
  hunt.last = seed;
  return hunt.advance(Infinity);
}

/** The first seed that now violates the property, or null if none is found in time. */
async function seedFor(plugin: ProtocolPlugin, { rule, property }: KnownViolation): Promise<number | null> {
  const hunt = new Fuzzer(plugin, await plugin.randomTests(), {
    off: [rule],
    from: 1,
    step: 1,
    properties: [property],
  });
  const end = performance.now() + 1_000 * SECONDS;
  while (performance.now() < end) {
    const found = hunt.advance(SLICE);
    if (found !== null) return found.seed;
  }
  return null;
}

async function sought({ protocol, rule: id, before, link, recheck }: RuleTask): Promise<KnownViolation | null> {
  const plugin = await plugins.find(({ name }) => name === protocol)!.load();
  const rule = plugin.rules.find((one) => one.id === id)!;
  const fits = ({ trace }: Row): boolean => isFit(plugin, id, trace.scenario);
  const rows = [...(await known(plugin, rule, before))];
  if (!rows.some(fits)) rows.push(...(await shrinkAgain(plugin, rule, rows[0])));
  if (link !== null) rows.push(...(await given(plugin, rule, link)));
  else if (!recheck || !rows.some(fits))
    rows.push(...taught(plugin, rule), ...searched(plugin, rule), ...(await hunted(plugin, rule)));
  // A run that is unfit or handwritten is used only if nothing better was found, however short it is.
  const [best] = rows.toSorted(
    (a, b) =>
      Number(fits(b)) - Number(fits(a)) ||
      Number(a.found === 'plan') - Number(b.found === 'plan') ||
      a.events - b.events ||
      a.choices - b.choices,
  );
  if (best === undefined) return null;
  if (!fits(best)) console.warn(`${protocol}/${id}: no run with three servers and ordinary settings was found`);
  const { trace, ...rest } = best;
  return { ...rest, fragment: (await encodeLink(plugin, { trace, position: trace.length, checksum: null })).fragment };
}

self.onmessage = (event: MessageEvent<RuleTask>) => {
  void sought(event.data).then((found) => self.postMessage(found));
};
