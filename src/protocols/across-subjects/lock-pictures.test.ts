/**
 * Tests what the chart and the stage of every lock service show of a late write, a queue and a lock that has ended.
 * @module-tag slow
 */
import { describe, expect, test } from 'vitest';
import { withTornSteps } from '#checks/fuzz/torn.ts';
import { checkMoment, initialCheckState } from '#checks/properties.ts';
import { play } from '#kernel/replay.ts';
import type { LockPanel } from '#model/panels/panels.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Env } from '#model/protocol.ts';
import { parsePlan } from '#model/text.ts';
import type { Scenario } from '#model/trace.ts';
import { localTime, type Moment, type NodeRecord } from '#model/world.ts';
import type { LockObserved } from '#protocols/shared/locks/verify/observed.ts';
import { lockPictures } from '#testing/subjects/lock-picture.ts';
import { presetOf, replayScenario } from '#testing/runs/scenario-run.ts';
import { plugins } from '#protocols/index.ts';

const WITH_TOKENS = ['zookeeper-lock', 'etcd-lock', 'consul-lock', 'chubby', 'row-lock'];
const SERVICES = [...WITH_TOKENS, 'redis-lock', 'redlock'];

const LOADED = await Promise.all(plugins.filter(({ name }) => SERVICES.includes(name)).map(({ load }) => load()));

const pluginOf = (service: string) => LOADED.find(({ protocol }) => protocol.name === service)!;

function* observe(plugin: ProtocolPlugin, scenario: Scenario, moments: Iterable<Moment>) {
  let checkState = initialCheckState(plugin, scenario);
  let before: Moment | undefined;
  for (const moment of moments) {
    if (before !== undefined) checkState = checkMoment(plugin, checkState, moment, before.world);
    before = moment;
    yield { moment, observed: checkState.observed as LockObserved };
  }
}

/** What the page shows at each event of a scenario. */
async function screensOf(service: string, id: string, changes: Partial<Scenario> = {}) {
  const plugin = pluginOf(service);
  const stage = (await plugin.stageView!()).en;
  const scenario = { ...presetOf(plugin, id).scenario, ...changes };
  return [...observe(plugin, scenario, replayScenario(plugin, id, changes).moments)].map(({ moment, observed }) => ({
    observed,
    panel: () => plugin.views.en.panels(moment, observed)[0] as LockPanel,
    server: (node: string) => stage.server(moment.world.nodes[node]!, node, observed),
    client: (node: string) => stage.client!(moment.world.nodes[node]!, node, observed),
    resource: scenario.servers.at(-1)!,
    sent: () =>
      moment.effects.flatMap((one) =>
        one.type === 'send' ? stage.message(one.message, undefined, scenario.config)!.text : [],
      ),
  }));
}

async function lateWriteOf(service: string, id: string, changes: Partial<Scenario> = {}) {
  const screens = await screensOf(service, id, changes);
  const at = screens.findIndex(({ observed }) =>
    observed.ledger.accesses.some(({ client, kind }) => client === 'c1' && kind === 'write'),
  );
  const screen = screens[at]!;
  const [old, newer] = screen.observed.ledger.grants.map(({ token }) => token);
  const { summary, lanes } = screen.panel();
  const writes = lanes.flatMap(({ rows }) => rows).find(({ label }) => label === 'writes')!.marks;
  const cards = screens.slice(at).map(({ client }) => client('c1').values[0]?.text);
  return { ...screen, old, newer, summary, writes, cards: [...new Set(cards.filter(Boolean))] };
}

describe.each(SERVICES)('the late write in %s', (service) => {
  const hasTokens = WITH_TOKENS.includes(service);

  test('is shown as refused, with the reason', async () => {
    const { old, newer, summary, writes, cards, resource, sent, client } = await lateWriteOf(service, 'paused-holder');
    const reason = hasTokens ? `its token ${old} is older than ${newer}` : 'it is not the recorded owner';
    expect(summary.text).toContain(`${resource} refused c1’s write: ${reason}.`);
    expect(writes).toMatchObject([
      { kind: 'accepted', label: hasTokens ? `#${newer}` : 'c2' },
      { kind: 'refused', label: hasTokens ? `#${old}` : 'c1', verdict: 'refused' },
    ]);
    expect(sent()).toEqual([hasTokens ? 'refused: old token' : 'refused: not the owner']);
    expect(cards[0]).toBe('write c1');
    expect(cards).not.toContain('read: empty');
    expect(client('c1').note).toMatch(hasTokens ? new RegExp(`token ${old}$`) : 'writing');
  });

  test('names the update that it overwrote', async () => {
    const { old, newer, summary, writes, resource, server } = await lateWriteOf(service, 'paused-holder-unprotected');
    const [its, theirs] = [old, newer].map((token) => (hasTokens ? ` with token ${token}` : ''));
    expect(summary.mood).toBe('bad');
    expect(summary.text).toContain(`c1’s write${its} overwrote c2’s update${theirs}.`);
    expect(writes.at(-1)).toMatchObject({ kind: 'harmful', verdict: 'overwrote c2' });
    expect(server(resource)).toMatchObject({
      values: [{ text: 'list: c1', state: 'wrong' }],
      note: 'c2’s update lost',
    });
  });
});

test.each([
  ['version', 'n2 refused c1’s write: it read version 0, and the list is at 1.', 'refused: old version'],
  ['transaction', 'The service refused c1’s write: c1 does not hold the lock.', 'refused: not the holder'],
])('a refusal by the protection %s gives its own reason', async (protection, text, label) => {
  const { summary, sent, cards } = await lateWriteOf('row-lock', 'paused-holder', { config: { protection } });
  expect([summary.text, sent(), cards]).toEqual([text, [label], ['write c1', 'write refused']]);
});

test('the summary leaves a late write behind at the next grant', () => {
  const plugin = pluginOf('row-lock');
  const plan = [...presetOf(plugin, 'paused-holder').scenario.plan, ...parsePlan('3500ms request c2 lock x')];
  expect(lockPictures(plugin)('paused-holder', 3_600, { plan }).summary.text).toMatch(/^c2 thinks it holds x/);
});

test.each([
  ['zookeeper-lock', ['node 0: c1 holds x', 'node 1: c2 watches node 0']],
  ['etcd-lock', ['key x/2: c1 holds x', 'key x/3: c2 watches key x/2']],
])('the queue of %s is shown with two clients, and says who watches whom', (service, places) => {
  const { queuesFirst, queues, summary } = lockPictures(pluginOf(service))('two-clients', 850);
  expect(queuesFirst).toBe(true);
  expect(queues[0]!.places.map(({ title, state }) => `${title}: ${state}`)).toEqual(places);
  expect(summary.text).toBe('c1 is first in the queue, so it holds x. Waiting: c2.');
});

test.each([
  ['zookeeper-lock', 785, 'c2 watches node 0'],
  ['etcd-lock', 780, 'c2 watches key x/2'],
])('%s shows a watch without a gap from the round in which it is sent', async (service, from, state) => {
  const screens = (await screensOf(service, 'two-clients')).filter(({ observed: { now } }) => now > from && now < 870);
  const states = screens.map(({ panel }) => panel().queues[0]!.places[1]!.state);
  expect(
    new Set([lockPictures(pluginOf(service))('two-clients', from).queues[0]!.places[1]!.state, ...states]),
  ).toEqual(new Set([state]));
});

test('Redlock never shows two majorities while its holder is paused', async () => {
  const screens = await screensOf('redlock', 'paused-holder');
  const winners = screens.map(({ client }) =>
    ['c1', 'c2'].filter((id) => (client(id).counter?.nodes.length ?? 0) >= 3).join(),
  );
  expect([...new Set(winners)]).toEqual(['', 'c1', 'c2']);
});

test.each(['clock-jump', 'restart-without-fsync'])('in Redlock’s %s, the count goes with the majority', async (id) => {
  const lostAt = replayScenario(pluginOf('redlock'), id).moments.findIndex(({ choice }) =>
    ['clock', 'crash'].includes(choice?.type ?? ''),
  );
  const counts = (await screensOf('redlock', id)).map(({ client }) => client('c1').counter?.nodes.length);
  expect(counts.slice(lostAt - 1, lostAt + 1)).toEqual([3, undefined]);
});

test('the chart has no rows for an unused resource, or for a client that has never asked for a lock', () => {
  const nodesAt = (id: string, time: number) =>
    lockPictures(pluginOf('zookeeper-lock'))(id, time).lanes.map(({ node }) => node);
  expect(nodesAt('leader-unaware', 100)).toEqual(['c1']);
  expect(nodesAt('leader-unaware', 1_270)).toEqual(['c1', 'c2']);
  expect(nodesAt('paused-holder', 3_500)).toContain('n4');
});

test('a grant whose deadline a clock has jumped over is not said to end in the past', async () => {
  const texts = (await screensOf('redis-lock', 'clock-jump')).map(({ panel }) => panel().summary.text);
  expect(texts.join()).not.toContain('until -');
});

test('a Consul key that outlives its session is shown as held by it', async () => {
  const screens = await screensOf('consul-lock', 'dead-session-holds');
  expect(screens.at(-1)!.server('n1')).toMatchObject({ detail: 'dead session has x', colour: null });
});

test('a Redis replica without its master marks the key once it has expired', async () => {
  const plan = parsePlan('500ms request c1 lock x\n700ms crash n1\n700ms request c2 lock x');
  const screens = await screensOf('redis-lock', 'two-clients', { plan });
  const details = new Set(screens.map(({ server }) => server('n2').detail));
  expect([...details].slice(-2)).toEqual(['c1 holds x', 'c1’s x expired']);
});

test('a Redis replica’s bar ends when its key expires, even if the key is deleted much later', () => {
  const plan = parsePlan('500ms request c1 lock x\n700ms cut n1-n2\n700ms crash c1\n3s heal');
  const barAt = (time: number) =>
    lockPictures(pluginOf('redis-lock'))('two-clients', time, { plan })
      .lanes.filter(({ node }) => node === 'n1' || node === 'n2')
      .map(({ rows }) => rows[0]!.bars[0]!.to);
  expect([barAt(2_500), barAt(5_000)].flat()).toEqual([1_510, 1_510, 1_510, 1_510]);
});

test.each(SERVICES)(
  'in %s, a client that has resumed is not said to hold the lock until a past time',
  async (service) => {
    const screens = (await screensOf(service, 'paused-holder')).filter(({ observed: { now } }) => now >= 3_000);
    const ends = screens.map(({ panel }) => /thinks it holds x until ([\d.]+) s/.exec(panel().summary.text)?.[1]);
    expect(ends.filter((end) => Number(end) < 3)).toEqual([]);
  },
);

/** The parts of the command line's report that say who has a lock in one server's copy. */
interface Copy {
  readonly keys: never;
  readonly rows: Record<string, { owner: { client: string } | null; until: number }>;
  readonly locks: Record<string, { holders: { session: number }[] }>;
  readonly nodes: string[];
  readonly sessions: never;
  readonly leases: number[];
}

type State = 'held' | 'expired' | 'dead';

/** The state of each lock in a running server's copy. It reads neither the view nor the observer. */
function locksIn(plugin: ProtocolPlugin, record: NodeRecord, now: number): Record<string, State> {
  const { config, off, self } = (record.state as { env: Env }).env;
  const copy = plugin.report!(record, self) as unknown as Copy;
  const clock = localTime(record.clock, now);
  const table = <T>(all: Record<string, T>, stateOf: (one: T, lock: string) => State | null) =>
    Object.fromEntries(
      Object.entries(all).flatMap(([lock, one]) => (stateOf(one, lock) ? [[lock, stateOf(one, lock)!]] : [])),
    );
  const ofSession = (session: number, live: readonly unknown[]): State =>
    live.map(String).includes(String(session)) ? 'held' : 'dead';
  switch (plugin.protocol.name) {
    case 'row-lock':
      return table(
        copy.rows,
        ({ owner, until }) => owner && (config['expiry'] === 'database-clock' && until <= clock ? 'expired' : 'held'),
      );
    case 'consul-lock':
      return table<{ session: number | null }>(copy.keys, ({ session }) =>
        session === null ? null : ofSession(session, copy.sessions),
      );
    case 'chubby':
      return table(copy.locks, ({ holders: [first] }) => (first ? ofSession(first.session, copy.sessions) : null));
    case 'etcd-lock':
      return Object.fromEntries(
        (copy.keys as { lock: string; lease: number }[]).map(({ lock, lease }) => [
          lock,
          ofSession(lease, copy.leases),
        ]),
      );
    case 'zookeeper-lock':
      return Object.fromEntries(copy.nodes.map((path) => [path.split('/')[1], 'held']));
    default:
      return table<{ expireAt: number | null }>(copy.keys, ({ expireAt }, lock) => {
        const timer =
          config['wallClock'] || off.includes('monotonic-expiry') ? undefined : record.timers[`expire:${lock}`];
        return (timer ? timer.due <= now : (expireAt ?? Infinity) <= clock) ? 'expired' : 'held';
      });
  }
}

const TAGS: readonly (readonly [State, RegExp])[] = [
  ['held', /^c\d holds (\S+)$/],
  ['expired', /^c\d’s (\S+) expired$/],
  ['dead', /^dead session has (\S+)$/],
];

/** Compares each running server's tag with its copy, in random tests. `distort` plants a fault in what the stage reads. */
async function compareTags(service: string, off: readonly string[], distort = (observed: LockObserved) => observed) {
  const plugin = pluginOf(service);
  const [stage, randomTests] = [(await plugin.stageView!()).en, await plugin.randomTests()];
  const seen = new Set<State>();
  const wrong: string[] = [];
  for (let seed = 1; seed <= (/red|row/.test(service) ? 8 : 2); seed++) {
    const random = randomTests(seed, off);
    const moments = play(plugin.protocol, random.scenario, withTornSteps(random), 1_500);
    for (const { moment, observed } of observe(plugin, random.scenario, moments))
      for (const [id, record] of Object.entries(moment.world.nodes)) {
        if ((record.state as { kind: string } | null)?.kind !== 'server') continue;
        const { values } = stage.server(record, id, distort(observed));
        const shown = values.flatMap(({ text }) =>
          TAGS.flatMap(
            ([state, tag]) =>
              tag
                .exec(text)
                ?.slice(1)
                .map((lock) => `${lock} ${state}`) ?? [],
          ),
        );
        const stored = Object.entries(locksIn(plugin, record, moment.world.now));
        for (const [, state] of stored) seen.add(state);
        const expected = stored.map((entry) => entry.join(' ')).toSorted();
        if ([...new Set(shown)].toSorted().join() !== expected.join())
          wrong.push(`seed ${seed}, event ${moment.world.seq}, ${id}: ${shown.join()} for ${expected.join()}`);
      }
  }
  return { seen: [...seen].toSorted(), wrong: wrong.slice(0, 3) };
}

test.each([
  ['redis-lock', [], ['expired', 'held']],
  ['redlock', [], ['expired', 'held']],
  ['row-lock', [], ['expired', 'held']],
  ['consul-lock', ['invalidate-releases'], ['dead', 'held']],
  ['zookeeper-lock', [], ['held']],
  ['etcd-lock', [], ['held']],
  ['chubby', [], ['held']],
])('in random runs of %s, each server shows its own copy and marks what has ended', async (service, off, seen) => {
  expect(await compareTags(service, off)).toEqual({ seen, wrong: [] });
});

test('the comparison catches a stage that ignores the time', async () => {
  const { wrong } = await compareTags('redis-lock', [], (observed) => ({ ...observed, now: 0 }));
  expect(wrong[0]).toMatch(/held for .*expired/);
});

describe('the cause of a failure stays in the chart', () => {
  test.each([
    ['redis-lock', 'clock-jump', 'n1', ['10 s ahead']],
    ['row-lock', 'skewed-clock', 'c2', ['2 s ahead']],
    ['consul-lock', 'cut-off-holder-goes-on', 'c1', ['cut off']],
    ['etcd-lock', 'follower-hangs', 'n2', ['paused']],
    ['etcd-lock', 'renewed-for-ever', 'n2', ['down', 'down']],
    ['etcd-lock', 'two-clients', 'n1', []],
  ])('%s/%s shows the faults of %s', async (service, id, node, faults) => {
    const { lanes } = (await screensOf(service, id)).at(-1)!.panel();
    const bars = lanes
      .filter((lane) => lane.node === node)
      .flatMap(({ rows, outages }) => [...rows.flatMap((row) => row.bars), ...outages]);
    expect(
      bars.filter(({ kind }) => ['clock', 'cut', 'paused', 'down'].includes(kind)).map(({ label }) => label),
    ).toEqual(faults);
  });

  test('a client is cut off only while it can reach no lock server', async () => {
    const plan = parsePlan('100ms cut c1-n1,c1-n2\n200ms cut n3>c1\n300ms mend c1-n2');
    const { observed } = (await screensOf('consul-lock', 'two-clients', { plan })).at(-1)!;
    expect(observed.cuts).toMatchObject([{ node: 'c1', from: 200, to: 300 }]);
  });

  test.each([
    ['delay-forgotten', ['lock-delay', 'forgotten']],
    ['holder-crashes', ['lock-delay']],
  ])('Consul’s %s shows what became of the lock-delay', async (id, labels) => {
    const rows = (await screensOf('consul-lock', id))
      .at(-1)!
      .panel()
      .lanes.flatMap((lane) => lane.rows);
    expect(rows.find(({ label }) => label === 'lock-delay of x')!.bars.map(({ label }) => label)).toEqual(labels);
  });
});

test.each([
  ['redlock', 'two-clients', 'c2 has released x, but the release has not taken effect on n1, n2, n3, n4 and n5.'],
  ['consul-lock', 'all-wake', 'The handover woke c2, c3 and c4.'],
])('the summary of %s/%s says “%s”', async (service, id, sentence) => {
  expect((await screensOf(service, id)).map(({ panel }) => panel().summary.text).join('\n')).toContain(sentence);
});
