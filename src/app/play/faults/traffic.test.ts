import { topicsAt } from '#app/play/stepping/topics.ts';
import { describe, expect, test } from 'vitest';
import { tellChoice } from '#app/narration/rounds/action-text.ts';
import { readingOf } from '#app/narration/rounds/stops.ts';
import { loadVoice } from '#app/narration/rounds/voice.ts';
import { isNews } from '#app/play/stepping/headlines.ts';
import { trafficChoices } from '#app/play/stepping/traffic-toggle.ts';
import { countWrites } from '#app/play/stepping/traffic.ts';
import { extend, firstBranch, upcoming, type Branch } from '#app/run/branch.ts';
import { items } from '#base/sequence.ts';
import { apply } from '#kernel/kernel.ts';
import { leaderOf } from '#kernel/plan.ts';
import { RunRecord } from '#library/record.ts';
import type { Choice } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis, NodeId } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import raft from '#protocols/raft/index.ts';
import ring from '#protocols/ring/index.ts';
import { positionOf } from '#protocols/ring/node/routes.ts';
import type { ClientState } from '#protocols/shared/client/node/client.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import twoPhase from '#protocols/two-phase/index.ts';
import type { ServerState } from '#protocols/two-phase/node/state.ts';
import zab from '#protocols/zab/index.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import { repairsOf } from './faults.ts';
import { serverActions } from './server-actions.ts';
import { routeTraffic } from './route-command.ts';

const SUBJECTS = {
  raft: { plugin: raft, story: 'election-and-write', every: 120 },
  zab: { plugin: zab, story: 'epoch-and-write', every: 90 },
  'two-phase': { plugin: twoPhase, story: 'all-or-nothing', every: 70 },
  ring: { plugin: ring, story: 'clockwise-write', every: 70 },
} satisfies { readonly [name: string]: { plugin: ProtocolPlugin; story: string; every: Millis } };
type Subject = keyof typeof SUBJECTS;

/** A subject's first story, played to its end unless it `isFresh`. */
class Session {
  readonly branch: Branch;
  private readonly every: Millis;
  private now: Millis;

  constructor(subject: Subject, changes: Partial<Scenario> = {}, isFresh = false) {
    const { plugin, story, every } = SUBJECTS[subject];
    const { scenario } = presetOf(plugin, story);
    const config = { ...scenario.config, ...changes.config };
    this.branch = isFresh
      ? firstBranch(plugin, { ...scenario, ...changes, config })
      : playedBranch(plugin, story, { ...changes, config });
    this.every = every;
    this.now = this.world.now;
  }

  get world() {
    return this.branch.moments.at(-1)!.world;
  }

  get operations() {
    return items(this.branch.histories.at(-1)!.operations).map(({ command, returned }) => ({
      text: this.branch.plugin.commands.print(command),
      outcome: returned?.outcome,
      result: returned?.result,
    }));
  }

  writes(outcome: string): readonly string[] {
    return this.operations
      .filter((one) => one.outcome === outcome && one.text.startsWith('put'))
      .map(({ text }) => text);
  }

  /** The leader, or in the ring the server that c1 uses. */
  get target(): NodeId {
    return leaderOf(this.branch.plugin.protocol, this.world) ?? (this.world.nodes['c1']!.state as ClientState).server!;
  }

  choose(choices: readonly Choice[], at = this.now): this {
    const { branch } = this;
    for (const choice of choices)
      extend(branch, apply(branch.plugin.protocol, branch.scenario, this.world, choice, at));
    return this;
  }

  do(line: string): this {
    return this.choose(parsePlan(`0ms ${line}`).map(([, choice]) => choice));
  }

  isolate(node: NodeId): this {
    const others = Object.keys(this.world.nodes).filter((id) => id !== node);
    return this.choose([{ type: 'cut', links: others.flatMap((id) => [`${node}>${id}`, `${id}>${node}`]) }]);
  }

  startTraffic(): this {
    return this.choose(routeTraffic(this.branch, this.world.seq, this.every));
  }

  async pressTraffic(): Promise<this> {
    return this.choose(trafficChoices(await readingOf(this.branch, 'en'), this.branch, this.world.seq));
  }

  /** The sentences that take the headline during live Play. */
  async headlines(): Promise<readonly string[]> {
    const reading = await readingOf(this.branch, 'en');
    return reading.whole(this.branch).flatMap((round) => (isNews(reading, this.branch, round) ? [round.text] : []));
  }

  wait(millis: Millis): this {
    this.now += millis;
    for (let next = upcoming(this.branch); next !== null && next[0] <= this.now; next = upcoming(this.branch))
      this.choose([next[1]], next[0]);
    return this;
  }

  /** The number of writes that succeed in that time. */
  writesWithin(millis: Millis): number {
    const before = this.writes('ok').length;
    return this.wait(millis).writes('ok').length - before;
  }

  expectNoAlarm(): void {
    const record = new RunRecord(this.branch.plugin, this.branch.scenario);
    record.addAll(this.branch.moments);
    const { violated, lostWrites, undecided } = record.verdicts();
    expect({ violated, lostWrites, undecided }).toEqual({
      violated: [],
      lostWrites: [],
      undecided: null,
    });
  }
}

describe('what traffic sends', () => {
  test.each(['raft', 'zab'] as const)(
    'in %s it writes new plain values, and stops when it is switched off',
    (subject) => {
      const session = new Session(subject).startTraffic().wait(700).do('request c1 traffic off').wait(200);
      expect(session.writes('ok').slice(0, 5)).toEqual(['put x 1', 'put y 2', 'put z 3', 'put x 4', 'put y 5']);
      expect(session.writesWithin(500)).toBe(0);
    },
  );

  test('in two-phase commit each transaction writes one value at every participant', () => {
    const [, ...writes] = new Session('two-phase').startTraffic().wait(150).writes('ok');
    expect(writes).toEqual(['put x 4; put y 4; put z 4', 'put x 5; put y 5; put z 5']);
  });

  test('in the ring its keys cover the ring, and it creates no siblings', { tags: 'slow' }, () => {
    const { operations } = new Session('ring').startTraffic().wait(4_500);
    const keys = operations.map(({ text }) => text.split(' ')[1]!);
    expect(new Set(keys.map((key) => Math.floor((positionOf(key) / 2 ** 32) * 6))).size).toBe(6);
    const values = operations.filter(({ text }) => text === 'get b').map(({ result }) => result);
    expect(values.slice(0, 3)).toEqual([null, '2', '11']);
  });

  test('its start and its end each have a sentence', async () => {
    const { branch } = new Session('raft').startTraffic().do('request c1 traffic off');
    const voice = await loadVoice(raft, branch.scenario, 'en');
    const texts = [-2, -1].map((i) => tellChoice(voice, branch.moments.at(i)!, branch.moments.at(i - 1)!.world).text);
    expect(texts).toEqual(['c1 starts sending requests.', 'c1 stops sending requests.']);
  });

  test('it keeps waiting for the cluster if an earlier request fails', () => {
    const plan = '0s request c1 traffic 120ms; 20ms request c1 traffic 120ms from 5 when ready';
    const { operations } = planOutcome(zab, plan).record.report();
    expect(operations.slice(0, 3)).toMatchObject([
      { command: 'put x 1', outcome: 'fail' },
      { command: 'get y', outcome: 'ok' },
      { command: 'put y 5', outcome: 'ok' },
    ]);
  });

  test('a card’s write goes through another client, with a value that traffic never writes to x', () => {
    const session = new Session('raft').startTraffic().wait(230);
    const write = serverActions(session.branch, session.world.seq, 'n3').find(({ kind }) => kind === 'write')!;
    expect(write).toMatchObject({ about: 'x = 5', sender: { client: 'c2' } });
    const writes = session.choose(write.choices).wait(500).writes('ok');
    expect(writes.filter((text) => text.startsWith('put x')).toSorted()).toEqual(
      [1, 4, 5, 7].map((value) => `put x ${value}`),
    );
  });
});

describe('traffic after a fault', { tags: 'slow' }, () => {
  /** Each limit is the protocol's own time to recover, plus a few of the client's timeouts. */
  const LIMITS_MS = { raft: 1_500, zab: 2_000, ring: 800 };
  const cases = (['raft', 'zab', 'ring'] as const).flatMap((subject) =>
    ['crash', 'isolate', 'pause'].map((fault) => [subject, fault] as const),
  );

  sweep(cases)('in %s it goes on after each of two servers is hit by %s', (subject, fault) => {
    const session = new Session(subject, subject === 'ring' ? {} : { servers: servers(5) }).startTraffic().wait(530);
    for (let faults = 0; faults < 2; faults++) {
      if (fault === 'isolate') session.isolate(session.target);
      else session.do(`${fault} ${session.target}`);
      expect(session.wait(50).writesWithin(LIMITS_MS[subject])).toBeGreaterThan(0);
    }
    expect(session.choose(repairsOf(session.world)).wait(1_500).writesWithin(1_000)).toBeGreaterThan(3);
    session.do('request c1 traffic off').wait(1_000).expectNoAlarm();
  });

  test.each(['crash n1', 'crash n3'])('in two-phase commit it stops at %s, and goes on after the restart', (line) => {
    const session = new Session('two-phase').startTraffic().wait(175).do(line).wait(100);
    expect(session.writesWithin(3_000)).toBe(0);
    expect(session.choose(repairsOf(session.world)).writesWithin(1_500)).toBeGreaterThan(0);
    session.do('request c1 traffic off').wait(1_000).expectNoAlarm();
  });

  test('in two-phase commit it turns to another coordinator', () => {
    const config = { otherCoordinators: 'n2', participants: 'n3 n4' };
    const session = new Session('two-phase', { config }).startTraffic().wait(141).do('crash n1');
    expect(session.writesWithin(1_200)).toBeGreaterThan(0);
    session.expectNoAlarm();
  });

  test('a long outage leaves few writes with an unknown outcome', () => {
    const session = new Session('raft').startTraffic().wait(300).do('crash n1').do('crash n2').wait(20_000);
    expect(session.writes('unknown').length).toBeLessThanOrEqual(5);
    expect(session.choose(repairsOf(session.world)).writesWithin(2_000)).toBeGreaterThan(0);
    session.expectNoAlarm();
  });

  test('it goes on under a Raft leader that serves no read before its first write', () => {
    const session = new Session('raft', { off: ['noop-at-start'] }).startTraffic().wait(300).do('crash n3');
    expect(session.wait(50).writesWithin(3_000)).toBeGreaterThan(0);
  });

  test('it waits longer once the network has become slow', () => {
    const session = new Session('raft').startTraffic().wait(300).do('latency 100ms').wait(3_000);
    expect(session.writesWithin(3_000)).toBeGreaterThan(3);
  });

  test('it starts on the majority’s side if c1 is cut off', () => {
    const session = new Session('raft').do('partition n1,c1 | n2,n3').startTraffic();
    expect(session.writesWithin(1_000)).toBeGreaterThan(0);
  });

  test('the checkers still catch a write that a faulty protocol loses', () => {
    const session = new Session('raft', { off: ['up-to-date'] }).isolate('n1').startTraffic().wait(1_000);
    session.do('crash n3').do('heal').do('fire n1 election').wait(1_000);
    expect(() => session.expectNoAlarm()).toThrow(/violated/);
  });
});

describe('the Traffic button', { tags: 'slow' }, () => {
  test.each(Object.keys(SUBJECTS) as Subject[])('in %s no request fails, whenever it is pressed', async (subject) => {
    const { until } = presetOf(SUBJECTS[subject].plugin, SUBJECTS[subject].story);
    for (let at = 0; at < until; at += 50) {
      const session = await new Session(subject, {}, true).wait(at).pressTraffic();
      expect(session.writesWithin(until + 300 - at), `at ${at} ms`).toBeGreaterThan(1);
      expect(
        session.operations.filter(({ outcome = 'ok' }) => outcome !== 'ok'),
        `at ${at} ms`,
      ).toEqual([]);
    }
  });

  test('it waits for the first leader, but a plan line begins with a write', async () => {
    const pressed = await new Session('raft', {}, true).wait(0).pressTraffic();
    const planned = new Session('raft', {}, true).wait(0).do('request c1 traffic 120ms from 2');
    expect(pressed.wait(300).operations.map(({ text }) => text)).toEqual(['get y']);
    expect(planned.wait(300).operations[0]!.text).toBe('put y 2');
  });

  test('it stops waiting for a Raft leader that serves no read before its first write', async () => {
    const session = await new Session('raft', { off: ['noop-at-start'], plan: [] }, true).wait(0).pressTraffic();
    expect(session.writesWithin(3_000)).toBeGreaterThan(0);
  });
});

describe('the screen under traffic', { tags: 'slow' }, () => {
  test('it does not count the reads that ZAB serves without a quorum', () => {
    const session = new Session('zab')
      .startTraffic()
      .wait(260)
      .do('cut n1-n2')
      .do('cut n1-n3')
      .do('cut n2-n3')
      .wait(50);
    const succeeded = (): number => countWrites(session.branch.histories.at(-1)!).ok;
    expect(succeeded()).toBe(4);
    expect(session.wait(900).operations.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(4);
    expect(succeeded()).toBe(4);
  });

  test.each([
    ['raft', 130, /n1 stores entr/],
    ['raft', 600, /n1 stores entries/],
    ['zab', 600, /to n1 \(DIFF\)/],
    ['ring', 1_500, /hinted cop.* to n1/],
  ] as const)('in %s the catch-up after each outage of %i ms is news', async (subject, outage, sentence) => {
    const session = new Session(subject).startTraffic().wait(350);
    for (const _ of [1, 2]) {
      const before = (await session.do('crash n1').wait(outage).headlines()).length;
      const news = (await session.do('restart n1').wait(700).headlines()).slice(before);
      expect(news).toContainEqual(expect.stringMatching(sentence));
      expect(news.length).toBeLessThan(7);
    }
  });

  test.each(['raft', 'zab'] as const)(
    'in %s every discarded write is news, and an empty DIFF is not',
    async (subject) => {
      const session = new Session(subject).startTraffic().wait(350);
      const before = (await session.headlines()).length;
      for (const client of ['c2', 'c3']) {
        const { target } = session;
        session.isolate(target).do(`client ${client} at ${target}`).do(`request ${client}>${target} put w ${client}`);
        const news = (await session.wait(1_600).do('heal').wait(2_000).headlines()).slice(before);
        expect(news).toContainEqual(
          expect.stringMatching(new RegExp(`(overwrites|discards|removes|truncates).* w.=.${client}`)),
        );
        expect(news).not.toContainEqual(expect.stringContaining('empty DIFF'));
      }
    },
  );

  test('every blocked transaction is news, and stays in the picture until it ends', async () => {
    const session = new Session('two-phase').startTraffic();
    const { branch } = session;
    const inDoubt = () =>
      Object.values((session.world.nodes['n2']!.state as ServerState).participating).find(
        ({ phase }) => phase === 'prepared',
      );
    const pictured = () => topicsAt(branch, branch.moments.length - 1, 'live')![0];
    for (const _ of [1, 2]) {
      while (inDoubt() === undefined) session.wait(5);
      const id = inDoubt()!.tid;
      const before = (await session.wait(10).isolate('n2').headlines()).length;
      for (const millis of [100, 7_000]) {
        session.wait(millis);
        expect(pictured()).toBe(id);
      }
      const news = (await session.do('heal').wait(3_000).headlines()).slice(before);
      expect(news.filter((text) => /n2 voted yes.* may not decide alone/.test(text))).not.toEqual([]);
      expect(news).toContainEqual(expect.stringMatching(/n2 commits/));
      expect(pictured()).not.toBe(id);
    }
  });
});
