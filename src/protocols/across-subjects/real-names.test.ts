/**
 * Runs the built-in scenarios with the names that users have. Nothing but the names may change, in the run or in any text.
 * @module-tag slow
 */
import { expect, test } from 'vitest';
import { tellBranch } from '#app/narration/rounds/tell-run.ts';
import { nameOperations } from '#app/narration/verdicts/operation-names.ts';
import { outcomeAt } from '#app/narration/verdicts/outcome-at.ts';
import { panelsOf, viewOf } from '#app/plugins/plugin-view.ts';
import type { Branch } from '#app/run/branch.ts';
import { assemble } from '#app/share/scenario.ts';
import { exportRun } from '#app/site/exports/export-run.ts';
import { fitScenario } from '#library/fit-scenario.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { sample } from '#testing/vitest/sample.ts';

interface Style {
  readonly server: (index: number) => NodeId;
  readonly client: (index: number) => NodeId;
}

const usualClient = (index: number): NodeId => `c${index + 1}`;
const letter = (index: number): string => 'zyxwvutsr'[index]!;

/** Most of them sort in another order than the scenario's. */
const STYLES: readonly Style[] = [
  { server: (index) => `${['fra', 'dub', 'iad'][index % 3]}-${1 + Math.floor(index / 3)}`, client: usualClient },
  { server: (index) => `zk${9 - index}.prod`, client: usualClient },
  { server: (index) => `10.0.2.${12 - index}`, client: usualClient },
  { server: (index) => `db_${letter(index)}`, client: usualClient },
  { server: (index) => `etcd-prod-eu-central-1${letter(index)}.internal`, client: usualClient },
  { server: (index) => `db-${letter(index)}`, client: (index) => `app-${'abcde'[index]}.eu` },
];

const MOST_EVENTS = 600;
const SNAPSHOTS = 6;

const cases = ([raft, paxos, multiPaxos, zab, twoPhase, ring] as readonly ProtocolPlugin[]).flatMap((plugin) =>
  plugin.scenarios
    .filter(({ scenario }) => scenario.sites === undefined)
    .map(({ id }, index) => {
      const style = STYLES[index % STYLES.length]!;
      return { name: `${plugin.protocol.name}/${id} with ${style.server(0)}`, plugin, id, style };
    }),
);

function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

/** What the stage, the cards and the panels show at one event. */
async function screenAt(branch: Branch, seq: number): Promise<unknown> {
  const { plugin, scenario } = branch;
  const view = viewOf(plugin, 'en');
  const stage = (await plugin.stageView!()).en;
  const { nodes, packets } = branch.moments[seq]!.world;
  const { observed } = branch.checkStates[seq]!;
  return [
    Object.entries(nodes).map(([id, record]) => view.node(record, id)),
    scenario.servers.map((id) => stage.server(nodes[id]!, id, observed)),
    packets.map(({ message, reset }) => [view.message(message), reset || stage.message(message)]),
    panelsOf(branch, seq, 'en'),
    nameOperations(outcomeAt(branch, seq, 'en').text, branch, seq, 'en'),
  ];
}

async function describeRun(branch: Branch) {
  const last = branch.moments.length - 1;
  const stops = Array.from({ length: SNAPSHOTS }, (_, index) => Math.ceil((last * (index + 1)) / SNAPSHOTS));
  return {
    events: branch.moments.slice(1).map(({ choice, world }) => `${world.now}ms ${print(choice!)}`),
    screen: stringsIn(await Promise.all(stops.map((seq) => screenAt(branch, seq)))),
  };
}

/** Which sentences fit into a round depends on the length of the names, so these texts are not compared. */
async function sentencesAndExportsOf(branch: Branch): Promise<readonly string[]> {
  const { rounds, ending } = await tellBranch(branch, 'en');
  // The other formats contain only the run's own data.
  const files = await Promise.all(['text', 'mermaid', 'shiviz'].map((name) => exportRun(plugins, branch, name, 'en')));
  return [...stringsIn([rounds, ending]), ...files.flatMap((file) => file!.text.split('\n'))];
}

/** Ballots have two notations, and the ring's hashes cover the names in its versions. */
function normalise(text: string): string {
  return text
    .replaceAll(/(?<=\d):n(?=\d)/g, '.')
    .replace(/^[\da-f]{8}$/, 'hash')
    .replaceAll(/(?<=#\d+: )(?!0{8})[\da-f]{8}/g, 'hash');
}

test.each(
  sample('real names', cases, { oneIn: 15, groups: ({ plugin, style }) => [plugin.protocol.name, style.server(0)] }),
)('$name', async ({ plugin, id, style }) => {
  const { scenario: usual } = presetOf(plugin, id);
  const chosen = usual.servers.map((_, index) => style.server(index));
  // The ring orders its members by name.
  const servers = plugin === ring ? chosen.toSorted() : chosen;
  const clients = usual.clients.map((_, index) => style.client(index));
  const { scenario, loadErrors } = assemble(plugin, fitScenario(plugin, usual, { servers, clients, hasPlan: false }));
  expect(loadErrors).toEqual([]);
  const until = playedBranch(plugin, id).moments.slice(0, MOST_EVENTS).at(-1)!.world.now;
  const branch = playedBranch(plugin, id, { ...scenario, until });
  const actual = await describeRun(branch);

  const own = [...servers, ...clients];
  const former = [...usual.servers, ...usual.clients];
  const stray = new RegExp(String.raw`\b(?:${former.filter((name) => !own.includes(name)).join('|')})\b`);
  expect([...actual.screen, ...(await sentencesAndExportsOf(branch))].filter((text) => stray.test(text))).toEqual([]);

  // Without given positions, the ring places its servers by the hashes of their names.
  if (plugin === ring && !usual.config['positions']) return;
  const anyName = new RegExp(
    own
      .toSorted((a, b) => b.length - a.length)
      .map((name) => name.replaceAll('.', '[.]'))
      .join('|'),
    'g',
  );
  const withUsualNames = (text: string): string => text.replaceAll(anyName, (name) => former[own.indexOf(name)]!);
  const expected = await describeRun(playedBranch(plugin, id, { until }));
  expect(actual.events.map((text) => withUsualNames(text).replaceAll('<>', '-'))).toEqual(expected.events);
  expect(actual.screen.map(withUsualNames).map(normalise)).toEqual(expected.screen.map(normalise));
});
