/** A subject's first scenario is read by newcomers, so its sentences, stage and picture must not assume any jargon. */
import { expect, test } from 'vitest';
import { viewOf } from '#app/plugins/plugin-view.ts';
import { mainPanelOf } from '#model/panels/main-panel.ts';
import type { Panel } from '#model/panels/panels.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { openingScenario } from '#model/scenario-preset.ts';
import { plugins } from '#protocols/index.ts';
import { playUntil, textsOf } from '#testing/languages/run-texts.ts';

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const MOST_EVENTS = 600;
/** Pictures are large and change slowly. */
const EVENTS_PER_PICTURE = 4;

/**
 * Capitals, a section sign, a letter for a unit, an identifier from code, or a clipped word. The result of reading a file,
 * "2000 B, SHA-256 …", is exempt, because it is a part of saved runs.
 */
const ABBREVIATION =
  /\b[A-Z]{2,}\d*\b|§|(?<=\d )[A-Z]\b(?!, SHA)|\b(?:Txn|Wal)(?![a-z])\w*|\b[a-z]+[A-Z_]\w+|\b(?:[Aa]cks?|async|cfg|config|gen|idx|lsn|msg|req|rev|seq|ttl|txns?|c?z?xid)\b/g;

/** Every programmer knows these, or they are ordinary words that a protocol writes in capitals. */
const COMMON = new Set(['OK', 'MB', 'GET', 'POST', 'SET', 'SHA', 'MD5', 'PROPOSAL', 'COMMIT', 'REFUSED', 'EXPIRED']);

/** PostgreSQL's name for a replica's state. Like the name of a message, it needs an entry in the glossary. */
const PRODUCT_WORDS = ['async'];

/** The fields whose values are identifiers and are not shown. */
const HIDDEN = new Set(['id', 'key', 'type', 'kind', 'unit', 'state', 'when', 'solution', 'choices', 'action']);

function textsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, part]) => (HIDDEN.has(key) ? [] : textsIn(part)));
}

/** An abbreviation is explained if it is in brackets after its meaning, or is one of the `defined` words. */
function unexplainedIn(text: string, defined: readonly string[] = []): readonly string[] {
  return (text.match(ABBREVIATION) ?? []).filter(
    (word) => !COMMON.has(word) && !text.includes(` (${word})`) && !defined.includes(word.toLowerCase()),
  );
}

/** These kinds cite their sources only with the legend, as e2e/first-screens.spec.ts checks. */
const withoutSources = (panel: Panel | undefined) =>
  panel?.type === 'matrix' || panel?.type === 'lanes'
    ? { ...panel, lines: panel.lines.map(({ text }) => text) }
    : panel;

async function firstScenarioOf(plugin: ProtocolPlugin) {
  const { id, scenario, until } = openingScenario(plugin);
  const branch = playUntil(plugin, scenario, until, MOST_EVENTS);
  const view = viewOf(branch.plugin, 'en');
  const stage = (await branch.plugin.stageView!()).en;
  const { rounds, conclusion } = await textsOf(branch, 'en');
  const guide = (await plugin.guides!(id)).en[id]!;
  const shown: unknown[] = [
    rounds,
    conclusion,
    guide.stops,
    guide.question?.ask,
    guide.question?.options.map((option) => 'say' in option && option.say),
    guide.tasks.map(({ ask, stops }) => [ask, stops]),
  ];
  const messageNames = new Set<string>();
  for (const moment of branch.moments) {
    const { world, node, packet } = moment;
    const { observed } = branch.checkStates[world.seq]!;
    if (world.seq % EVENTS_PER_PICTURE === 0)
      shown.push(withoutSources(mainPanelOf(view, view.panels(moment, observed, branch.moments))));
    if (node !== null) {
      const record = world.nodes[node]!;
      const summary = stage[scenario.servers.includes(node) ? 'server' : 'client']?.(record, node, observed);
      shown.push(summary, summary?.role ?? view.node(record, node).role);
    }
    if (!packet || packet.reset) continue;
    const [label, { kind, type }] = [stage.message(packet.message), view.message(packet.message)];
    if (label === null || kind.startsWith('heartbeat')) continue;
    shown.push(label);
    if (kind !== 'client') messageNames.add(type);
  }
  return { texts: [...new Set(textsIn(shown))], messageNames: [...messageNames] };
}

test.for(plugins.filter(({ name }) => !CORE.includes(name)))(
  'the first scenario of $name has no unexplained abbreviation',
  { tags: 'slow' },
  async ({ load }) => {
    const plugin = await load();
    const { texts, messageNames } = await firstScenarioOf(plugin);
    expect(texts.length).toBeGreaterThan(30);
    // A message keeps the name that its protocol gives it, and the stage shows the glossary's definition on hover.
    const defined = (await plugin.glossary!()).en.flatMap(({ forms }) => forms.map((form) => form.toLowerCase()));
    const names = [...messageNames, ...PRODUCT_WORDS].map((name) => name.toLowerCase());
    const excused = defined.filter((word) => names.includes(word));
    expect([...texts, ...messageNames].filter((text) => unexplainedIn(text, excused).length > 0)).toEqual([]);
  },
);

test.for([
  ['PMMC, replica: WINDOW', ['PMMC', 'WINDOW']],
  ['x/3, rev 3', ['rev']],
  ['256 B at commitIndex 2', ['B', 'commitIndex']],
  ['RPO 1 ms', ['RPO']],
  ['Data loss (RPO)', []],
  ['A client acknowledges GET /cart.', []],
] as const)('the abbreviations in “%s” are found', ([text, words]) => {
  expect(unexplainedIn(text)).toEqual(words);
});
