/**
 * Nothing that the page makes of a run with sites may drop them.
 * @module-tag slow
 */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Lab } from '#app/lab.ts';
import { encodeExercise, exerciseIn } from '#app/learn/exercises/link.ts';
import { changeRun } from '#app/play/compare/change-run.ts';
import { setupAfter, type Options } from '#app/play/compare/changed-setup.ts';
import { comparisonOf } from '#app/play/compare/comparison-status.ts';
import { forPartner, partnersOf } from '#app/play/compare/partners.ts';
import { resizeRun } from '#app/play/compare/resize-run.ts';
import { compareWith } from '#app/play/compare/start.ts';
import type { Setup } from '#app/play/repeat/counterpart.ts';
import { readRows, rowOf } from '#app/play/start/draft.ts';
import { keptNodes, onServersOf } from '#app/play/start/kept-nodes.ts';
import { commandFor } from '#app/play/steps/command-text.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { readHandoutFile, writeHandoutFile } from '#app/share/handout-file.ts';
import { findDifference } from '#app/share/scenario-difference.ts';
import { assembleNew, startProblem } from '#app/share/start-problem.ts';
import { sharedRun } from '#app/site/address/address.ts';
import { startAgain } from '#app/site/address/start-again.ts';
import { withoutNode } from '#checks/fuzz/without.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { parse } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import zab from '#protocols/zab/index.ts';
import { branchOf, deleteStep, submitStep } from '#testing/app/edited-steps.ts';
import { stubFrames } from '#testing/app/frames.ts';
import { labWithSites } from '#testing/app/own-cluster.ts';
import { reloadedLab } from '#testing/app/reloaded-lab.ts';

beforeEach(stubFrames);
afterEach(() => void vi.unstubAllGlobals());

const SAME = 'Frankfurt Frankfurt Dublin Dublin Virginia';
const ONE_EACH = 'Frankfurt Dublin Virginia';
const SIX = 'Frankfurt Frankfurt Dublin Dublin Virginia Virginia';

type Use = (lab: Lab) => Promise<Setup>;

async function labAfterCrash(plugin: ProtocolPlugin): Promise<Lab> {
  const lab = await labWithSites(plugin, { clients: [{ id: 'c1', line: 1 }] });
  await lab.choose(parse('crash zone:Virginia'), 1000);
  return lab;
}

function after(change: (lab: Lab) => Promise<unknown>): Use {
  return async (lab) => {
    await change(lab);
    return branchOf(lab);
  };
}

function comparedWith(other: Options | ProtocolPlugin): Use {
  return async (lab) => {
    const state = lab.store.getState();
    const setup = 'protocol' in other ? forPartner(state.branch, other) : await setupAfter(state, other);
    await compareWith(lab, setup as Setup);
    const [, second] = comparisonOf(lab).getState()!.branches;
    expect(second.moments.at(-1)!.world.nodes['iad-1']!.status).toBe('down');
    return second;
  };
}

function newScenario(plugin: ProtocolPlugin, servers: number): Use {
  return (lab) => {
    const { scenario } = branchOf(lab);
    const isCurrent = scenario.protocol === plugin.protocol.name;
    const base = onServersOf(plugin, isCurrent ? scenario : plugin.scenarios[0]!.scenario, scenario, true);
    const parts = keptNodes(plugin, base, { servers, clients: 2 }, base.config);
    const assembled = assembleNew(plugin, { ...parts, network: base.network });
    expect(assembled.loadErrors).toEqual([]);
    return Promise.resolve({ plugin, scenario: assembled.scenario });
  };
}

function editedStart(rows: number): Use {
  return async (lab) => {
    const context = { ...branchOf(lab), model: await raft.startModel!() };
    const { scenario, problem } = readRows(
      context,
      Array.from({ length: rows }, () => rowOf('1 1')),
    );
    expect(problem).toBeNull();
    return { plugin: raft, scenario };
  };
}

const asExercise: Use = async (lab) => {
  const form = { title: 'Sites', question: '', options: [], task: 'Crash it.', goal: 'down dub-1', hint: '' };
  return (await exerciseIn(plugins, `#${await encodeExercise(form, branchOf(lab), null)}`, 'en'))!.start;
};

const asHandout: Use = async (lab) => {
  const { plugin } = branchOf(lab);
  const run = { plugin, shared: sharedRun(lab), remarks: [] };
  const read = await readHandoutFile(plugins, writeHandoutFile({ title: 'Sites', runs: [run, run] }));
  if (read === null || 'problem' in read) throw new Error('The handout does not open.');
  return { plugin, scenario: read.runs[1]!.shared!.trace.scenario };
};

const shrunk: Use = (lab) =>
  Promise.resolve({ ...branchOf(lab), scenario: withoutNode(branchOf(lab).scenario, 'fra-2') });

const USES: readonly (readonly [what: string, plugin: ProtocolPlugin, use: Use, sites: string])[] = [
  [
    'another setting',
    raft,
    after((lab) => changeRun(lab, ({ config }) => ({ config: { ...config, batch: 2 } }))),
    SAME,
  ],
  ['another rule', raft, after((lab) => changeRun(lab, { off: [raft.rules[0]!.id] })), SAME],
  ['a smaller size', raft, after((lab) => resizeRun(lab, 3)), ONE_EACH],
  ['a larger ring', ring, after((lab) => resizeRun(lab, 6)), SIX],
  ['a new step', raft, after((lab) => submitStep(lab, null, { time: '900', action: 'pause Dublin' })), SAME],
  ['a deleted line of the plan', ring, after((lab) => deleteStep(lab, 0)), SAME],
  ['Start again', raft, after((lab) => startAgain(lab, plugins).then(() => lab.pause())), SAME],
  ['a reload', ring, async (lab) => branchOf(await reloadedLab(lab)), SAME],
  ['a comparison with another rule', raft, comparedWith({ off: [raft.rules[0]!.id] }), SAME],
  ['a comparison with another size', raft, comparedWith({ size: 3 }), ONE_EACH],
  ['a comparison with ZAB', raft, comparedWith(zab), SAME],
  ['a comparison with the ring', raft, comparedWith(ring), SAME],
  ['a comparison of the ring with Raft', ring, comparedWith(raft), SAME],
  ['New scenario', raft, newScenario(raft, 5), SAME],
  ['New scenario with fewer servers', ring, newScenario(ring, 3), ONE_EACH],
  ['New scenario with another protocol', raft, newScenario(ring, 6), SIX],
  ['New scenario with fewer servers than its settings name', raft, newScenario(ring, 3), ONE_EACH],
  ['Edit the start', raft, editedStart(5), SAME],
  ['a pasted start with fewer rows', raft, editedStart(3), ONE_EACH],
  ['an exercise', raft, asExercise, SAME],
  ['a handout', ring, asHandout, SAME],
  ['shrinking', ring, shrunk, 'Frankfurt Dublin Dublin Virginia'],
];

async function throughLink(plugin: ProtocolPlugin, scenario: Scenario): Promise<Scenario | undefined> {
  const trace = { version: 1, scenario, script: [], length: 0 } as const;
  const { fragment } = await encodeLink(plugin, { trace, position: 0, checksum: null });
  const link = await decodeLink(plugins, `#${fragment}`);
  expect(link.loadError).toBeNull();
  return link.shared?.trace.scenario;
}

test.each(USES)('%s keeps the sites', async (_, subject, use, sites) => {
  const { plugin, scenario } = await use(await labAfterCrash(subject));
  expect(scenario.servers.map((id) => scenario.sites?.of[id]).join(' ')).toBe(sites);
  expect(scenario).toMatchObject({
    sites: {
      of: { c1: 'Dublin' },
      roundTrips: { 'Frankfurt>Dublin': 25, 'Frankfurt>Virginia': 90, 'Dublin>Virginia': 70 },
    },
    network: { latency: [1, 1] },
  });
  expect(findDifference(plugin.protocol, scenario, (await throughLink(plugin, scenario))!)).toBeNull();
});

test.each([raft, ring] as ProtocolPlugin[])('Copy as a command spells out the sites (%#)', async (plugin) => {
  const { kind, text } = (await commandFor(await labAfterCrash(plugin)))!;
  expect(kind).toBe('run');
  expect(text).toContain(
    "--servers 'Frankfurt: fra-1 fra-2; Dublin: dub-1 dub-2; Virginia: iad-1' --clients 'Dublin: c1' " +
      "--round-trips 'Frankfurt-Dublin 25ms; Frankfurt-Virginia 90ms; Dublin-Virginia 70ms'",
  );
  expect(text).not.toMatch(/--latency|racks/);
});

test('a subject without sites is offered last for a comparison, and says why it cannot start', async () => {
  const branch = branchOf(await labAfterCrash(raft));
  expect(partnersOf(branch, [primaryBackup, zab] as ProtocolPlugin[])).toEqual([zab, primaryBackup]);
  expect(startProblem(forPartner(branch, primaryBackup))?.en).toMatch(/sites/);
});

test('New scenario refuses a subject without sites until the user leaves them out', async () => {
  const { scenario } = branchOf(await labAfterCrash(raft));
  const errorsIf = (keepsSites: boolean) => {
    const base = onServersOf(primaryBackup, primaryBackup.scenarios[0]!.scenario, scenario, keepsSites);
    const parts = keptNodes(primaryBackup, base, { servers: 5, clients: 1 }, base.config);
    return assembleNew(primaryBackup, parts).loadErrors.map(({ kind }) => kind);
  };
  expect([errorsIf(true), errorsIf(false)]).toEqual([['bad-sites'], []]);
});
