import { describe, expect, test } from 'vitest';
import { carryOver } from '#app/play/repeat/carry-over.ts';
import { forProtocol } from '#app/play/compare/other-protocol.ts';
import { runOf } from '#app/site/exports/events.ts';
import { formats } from '#app/site/exports/formats.ts';
import { clientsOf, cutAfter, extend, firstBranch, upcoming, type Branch } from '#app/run/branch.ts';
import { decodeLink, encodeLink } from '#app/share/codec.ts';
import { readFile, writeFile } from '#app/share/file.ts';
import { replayWithMoments } from '#app/share/replaying.ts';
import { assemble } from '#app/share/scenario.ts';
import { signature } from '#app/share/signature.ts';
import { explain } from '#app/share/strings/strings.ts';
import { tellRun } from '#app/narration/rounds/tell-run.ts';
import { items } from '#base/sequence.ts';
import { actionKind, actionsBetween } from '#checks/goals/actions.ts';
import { historyOf } from '#checks/histories/run.ts';
import { apply } from '#kernel/kernel.ts';
import { isolate } from '#kernel/partitions.ts';
import { refusal } from '#kernel/permits.ts';
import { leaderOf } from '#kernel/plan.ts';
import type { ActionKind } from '#model/actions.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { runningAmong } from '#model/reach.ts';
import { parse, print } from '#model/text.ts';
import type { Scenario, Trace } from '#model/trace.ts';
import type { World } from '#model/world.ts';
import { plugins } from '#protocols/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import skeleton from '#protocols/skeleton/index.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import zab from '#protocols/zab/index.ts';
import { serverActions } from './server-actions.ts';
import { routeCommand } from './route-command.ts';

const worldOf = ({ moments }: Branch): World => moments.at(-1)!.world;
const traceOf = ({ scenario, script, moments }: Branch): Trace => ({
  version: 1,
  scenario,
  script,
  length: moments.length - 1,
});
const storyOf = ({ scenarios }: ProtocolPlugin): Scenario => scenarios.find(({ isStory }) => isStory)!.scenario;
const outcomesOf = ({ histories }: Branch) =>
  items(histories.at(-1)!.operations).map(({ returned }) => returned?.outcome);

function wait(branch: Branch, duration: Millis): Branch {
  const until = worldOf(branch).now + duration;
  for (let next = upcoming(branch); next !== null && next[0] <= until; next = upcoming(branch))
    extend(branch, apply(branch.plugin.protocol, branch.scenario, worldOf(branch), next[1], next[0]));
  return branch;
}

function start(plugin: ProtocolPlugin, until: Millis, scenario = storyOf(plugin)): Branch {
  return wait(firstBranch(plugin, scenario), until);
}

function choose(branch: Branch, ...choices: readonly Choice[]): void {
  const { plugin, scenario, script } = branch;
  for (const choice of choices) {
    const world = worldOf(branch);
    expect(refusal(scenario, world, choice, plugin.protocol)).toBeNull();
    script.push([world.seq, world.now, choice]);
    extend(branch, apply(plugin.protocol, scenario, world, choice, world.now));
  }
}

function cutOff(branch: Branch, server: NodeId): void {
  choose(branch, isolate(Object.keys(worldOf(branch).nodes), server));
}

/** Takes an action, and returns its choices as text. */
function act(branch: Branch, server: NodeId, kind: ActionKind): readonly string[] {
  const { choices } = serverActions(branch, worldOf(branch).seq, server).find((action) => action.kind === kind)!;
  choose(branch, ...choices);
  return choices.map(print);
}

function requestsAt({ moments }: Branch, server: NodeId, since: number): number {
  return moments.filter(
    ({ packet, node }) =>
      node === server &&
      packet !== null &&
      packet.seq > since &&
      (packet.message as { type: string }).type === 'ClientRequest',
  ).length;
}

function withStaleWrites(): Branch {
  const branch = start(raft, 900);
  cutOff(branch, 'n3');
  for (let count = 0; count < 3; count++) act(branch, 'n3', 'write');
  return wait(branch, 100);
}

describe('the client of an action', () => {
  test('is an idle one, then a new one, then one from another side, and then the one that has waited longest', () => {
    const branch = start(raft, 900);
    cutOff(branch, 'n3');
    expect(act(cutAfter(branch, worldOf(branch).seq), 'n1', 'read')).toEqual(['request c1>n1 get x']);
    expect(Array.from({ length: 6 }, () => act(wait(branch, 30), 'n3', 'write'))).toEqual([
      ...[2, 3, 4, 5].map((n) => [`client c${n} at n3`, `request c${n}>n3 put x ${n}`]),
      ['client c1 at n3', 'request c1>n3 put x 6'],
      ['fire c2 deadline', 'request c2>n3 put x 7'],
    ]);
  });

  test('is not one whose request is still planned', () => {
    expect(act(start(paxos, 0), 'n3', 'propose')).toEqual(['client c2 at n3', 'request c2>n3 propose cake']);
  });

  test('has a session if the server cannot open one', () => {
    const branch = start(raft, 2_000, assemble(raft, { servers: 3 }).scenario);
    const leader = leaderOf(raft.protocol, worldOf(branch))!;
    cutOff(branch, leader);
    const { seq } = worldOf(branch);
    expect(routeCommand(branch, seq, leader, 'put y 1')!.sender.client).toBe('c1');
    expect(act(branch, leader, 'write')[0]).toBe(`client c1 at ${leader}`);
    expect(act(branch, leader, 'write')[0]).toBe('fire c1 deadline');
    expect(requestsAt(wait(branch, 60), leader, seq)).toBe(2);
  });

  test('is redirected by a Paxos server that does not propose', () => {
    const plan = ['10ms client c2 at n3', '10ms request c2>n3 propose pie'];
    const { scenario } = assemble(paxos, { servers: 3, settings: { proposers: 'n1' }, plan });
    expect(outcomesOf(start(paxos, 250, scenario))).toEqual(['ok']);
  });
});

describe('vote no', () => {
  test.each([false, true])(
    'aborts at every event before the vote, and never after it (Paxos Commit: %s)',
    { tags: 'slow' },
    (paxosCommit) => {
      const story = storyOf(twoPhase);
      const whole = start(twoPhase, 1_000, { ...story, config: { ...story.config, paxosCommit } });
      const noted = (note: string): number =>
        whole.moments.findIndex(
          ({ node, effects }) => node === 'n3' && effects.some((one) => one.type === 'note' && one.note === note),
        );
      expect(noted('votes-yes')).toBeGreaterThan(10);
      for (let seq = story.servers.length + 1; seq < noted('commits'); seq++) {
        const branch = cutAfter(whole, seq);
        expect(act(branch, 'n3', 'voteNo')).toEqual(['request n3 vote no']);
        expect(outcomesOf(wait(branch, 1_000))).toEqual([seq < noted('votes-yes') ? 'fail' : 'ok']);
        expect(branch.checkStates.at(-1)!.violated).toEqual([]);
      }
    },
  );

  test('starts a transaction if there is none, and applies only to that one', () => {
    const branch = start(twoPhase, 1_000);
    expect(act(branch, 'n3', 'voteNo')).toEqual(['request n3 vote no', 'request c1>n1 put x 4; put y 5; put z 6']);
    act(wait(branch, 1_000), 'n1', 'transact');
    expect(outcomesOf(wait(branch, 1_000))).toEqual(['ok', 'fail', 'ok']);
  });
});

test.each([
  ['Raft', raft, 'request c1>n3 remove n2'],
  ['the ring', ring, 'request c1>n1 remove n2'],
])('a crashed server of %s can be removed, and can join again', { tags: 'slow' }, (_, plugin, line) => {
  const branch = start(plugin, 900);
  choose(branch, parse('crash n2'));
  expect(act(branch, 'n2', 'remove')).toEqual([line]);
  choose(wait(branch, 500), parse('restart n2'));
  act(wait(branch, plugin === ring ? 15_000 : 0), 'n2', 'join');
  expect(outcomesOf(wait(branch, 1_000)).slice(-2)).toEqual(['ok', 'ok']);
});

describe('added clients', () => {
  test('can be shared in a run of format 1, which keeps its old defaults', async () => {
    const branch = start(raft, 900, assemble(raft, { servers: 3, clients: 0 }, 1).scenario);
    act(branch, 'n1', 'write');
    const shared = { trace: traceOf(wait(branch, 300)), position: 0, checksum: signature(worldOf(branch)) };
    const { fragment } = await encodeLink(raft, shared);
    for (const opened of [await decodeLink(plugins, fragment), await readFile(plugins, writeFile(raft, shared))]) {
      expect(opened.shared).toEqual(shared);
      expect(replayWithMoments(raft, opened.shared!).loadError).toBeNull();
    }
  });

  test('are in every export, each as its own process', () => {
    const { scenario, moments } = withStaleWrites();
    const run = runOf(raft, scenario, moments, 'en');
    for (const format of Object.values(formats)) expect([...format(run)].join('\n')).toContain('c4');
    expect([...formats.mermaid(run)]).toContain('  actor c4');
    const calls = historyOf(raft, scenario, run.events).filter(({ type }) => type === 'invoke');
    expect(calls.map(({ process }) => process)).toEqual([0, 1, 2, 3]);
  });

  test('are carried over to the other run of a comparison', async () => {
    const branch = withStaleWrites();
    const { trace, leftOut } = await carryOver(branch, forProtocol(branch, zab));
    expect([leftOut, trace.script.length]).toEqual([[], 7]);
  });

  test('are no extra action in an exercise', () => {
    const branch = withStaleWrites();
    expect(actionsBetween(branch, 0, worldOf(branch).seq).map(actionKind)).toEqual([
      'partition',
      'request',
      'request',
      'request',
    ]);
  });

  test('can follow a disk fault', () => {
    const branch = start(raft, 900);
    choose(
      branch,
      parse('crash n1'),
      parse('restart n1 empty'),
      parse('client c2 at n3'),
      parse('request c2>n3 get x'),
    );
    expect(outcomesOf(wait(branch, 300))).toEqual(['ok', 'ok']);
  });

  test('have their stale reads caught', () => {
    const branch = start(raft, 900);
    cutOff(branch, 'n3');
    act(branch, leaderOf(raft.protocol, worldOf(wait(branch, 2_000)))!, 'write');
    choose(wait(branch, 300), parse('client c2 at n3'), parse('request c2>n3 get x local'));
    expect(wait(branch, 100).monitors.at(-1)!.wrong?.op).toBe('c2.1');
    expect([clientsOf(branch, 10), clientsOf(branch)]).toEqual([['c1'], ['c1', 'c2']]);
  });

  test.each([
    ['client c2 n1', 'write client c2 at n1', raft],
    ['client c6 at n1', 'at most 5 clients', raft],
    ['client n2 at n1', 'n2 is not a client', raft],
    ['client c2 at c1', 'c1 is not a server', raft],
    ['client c2 at n9', 'n9', raft],
    ['client c2 at n1', 'cannot add or move clients', skeleton],
  ])('are refused in the plan line %s: %s', (line, message, plugin) => {
    expect(explain(assemble(plugin, { plan: [`1s ${line}`] }).loadErrors[0]!, 'en')).toContain(message);
  });
});

const STORIES = [raft, paxos, zab, twoPhase, ring].flatMap((plugin) =>
  plugin.scenarios.filter(({ isStory }) => isStory).map((preset) => ({ id: preset.id, plugin, preset })),
);

test.each(STORIES)(
  'three requests reach every isolated server at every round of $id',
  { tags: 'slow' },
  async ({ plugin, preset }) => {
    const { scenario, until } = preset;
    const whole = start(plugin, until, scenario);
    const { rounds } = await tellRun(plugin, traceOf(whole), 'en');
    expect(rounds.length).toBeGreaterThan(3);
    for (const { to: seq } of rounds) {
      const { world } = whole.moments[seq]!;
      // The script's later faults could crash the server while the requests are on their way.
      const plan = scenario.plan.slice(0, world.planned);
      for (const to of runningAmong(world, scenario.servers)) {
        const branch = { ...cutAfter(whole, seq), scenario: { ...scenario, plan } };
        cutOff(branch, to);
        for (let count = 0; count < 3; count++) {
          const now = worldOf(branch).seq;
          const offered = serverActions(branch, now, to).find(({ kind }) =>
            ['write', 'propose', 'transact'].includes(kind),
          );
          choose(branch, ...(offered ?? routeCommand(branch, now, to, plugin.commands.examples[0]!)!).choices);
        }
        wait(branch, world.network.latency[1]);
        expect(requestsAt(branch, to, seq), `${to} at event ${seq}`).toBe(3);
        expect(wait(branch, 200).checkStates.at(-1)!.violated).toEqual(whole.checkStates[seq]!.violated);
      }
    }
  },
);
