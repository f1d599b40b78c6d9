import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { typeWord } from '#app/tool-pages/attach/live/wire.ts';
import { inPlaceSetup } from '#testing/attach/in-place.ts';
import { numberedBroadcast } from '#testing/attach/numbered-broadcast.ts';
import { choicesAfter, commands, startedSession } from '#testing/attach/session.ts';
import { parseFaults, printFault, printFaults } from './fault.ts';
import { NEMESES, randomFaults } from './random.ts';
import { periodicOutages } from './schedule.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const code = numberedBroadcast({ hasMistake: false });

test('random faults round-trip through text, and exactly the requested kinds occur', async () => {
  const { scenario, load } = await inPlaceSetup(code, ['--nodes', '5']);
  const names = ['n0>n1', 'c1>n2', 'n1>c1', 'n1>linkv'].flatMap((link) =>
    Array.from({ length: 400 }, (_, index) => ({ link, type: typeWord('a; b#'), count: index + 1 })),
  );
  const drawn = (nemeses: readonly (typeof NEMESES)[number][]) =>
    names.flatMap((name) => randomFaults(scenario, load, nemeses)(name, 0) ?? []);
  const kinds = (faults: ReturnType<typeof drawn>) =>
    [
      ...new Set(faults.map((fault) => `${fault.on.link} ${fault.kind === 'outage' ? fault.outage.type : fault.kind}`)),
    ].sort();
  const all = drawn(NEMESES);
  expect(parseFaults(printFaults(all), scenario)).toEqual(all);
  expect(kinds(all)).toEqual([
    'c1>n2 crash',
    'c1>n2 partition',
    'c1>n2 pause',
    'n0>n1 delay',
    'n0>n1 drop',
    'n0>n1 duplicate',
    'n1>linkv delay',
  ]);
  expect(kinds(drawn(['drop']))).toEqual(['n0>n1 drop']);
});

test.each([
  [20, 50],
  [1_000, 50],
  [1_000, 500],
])('about two outages start per run at --rate %i with one request every %i ms', async (rate, pause) => {
  const { scenario, load } = await inPlaceSetup(code, ['--rate', String(rate), '--time-limit', '10']);
  const seeds = Array.from({ length: 50 }, (_, seed) => seed);
  const outages = seeds.flatMap((seed) => {
    const chance = randomFaults({ ...scenario, seed }, load, ['partition']);
    return Array.from({ length: load.timeLimit / pause }, (_, at) =>
      chance({ link: 'c1>n0', type: 'read', count: at + 1 }, at * pause),
    ).filter((fault) => fault !== null);
  });
  expect(Math.round(outages.length / seeds.length)).toBe(2);
});

test('periodic outages alternate with quiet periods, start early, and can be written as a script', async () => {
  const { scenario } = await inPlaceSetup(code, ['--nodes', '5']);
  const shapes = new Set<string>();
  for (let seed = 0; seed < 20; seed++) {
    const outages = periodicOutages({ ...scenario, seed }, 60_000, 3_000, ['partition']);
    expect(outages[0]!.at).toBeLessThan(6_000);
    expect(Math.abs(outages.length - 10)).toBeLessThan(6);
    expect(outages.slice(1).every(({ at }, index) => at > outages[index]!.at + outages[index]!.lasts!)).toBe(true);
    expect(parseFaults(printFaults(outages), scenario).map(printFault)).toEqual(outages.map(printFault));
    for (const { outage } of outages)
      shapes.add(outage.type === 'partition' ? `${outage.groups[0]!.length}` : outage.type);
  }
  expect([...shapes].sort()).toEqual(['1', '2', 'cut']);
});

test('a timed outage starts at the given time after the clients start', async () => {
  const session = await startedSession(code, '--rate', '0', '--faults', 'cut n0>n1 at 300ms for 200ms');
  await vi.advanceTimersByTimeAsync(1_000);
  const [begin, { seq }] = [session.live.now(), session.live.world];
  await commands(session, 'clients on');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(choicesAfter(session, seq)).toEqual(['cut n0>n1', 'mend n0>n1']);
  expect(session.live.branch.moments.slice(seq + 1).map(({ world }) => world.now - begin)).toEqual([300, 500]);
});

test('an outage applies to every node that it lists, and its extra words are refused', async () => {
  const session = await startedSession(code, '--rate', '0', '--faults', 'pause n0 n1 at 300ms for 200ms');
  await vi.advanceTimersByTimeAsync(1_000);
  const { seq } = session.live.world;
  await commands(session, 'clients on');
  await vi.advanceTimersByTimeAsync(1_000);
  expect(choicesAfter(session, seq)).toEqual(['pause n0', 'pause n1', 'resume n0', 'resume n1']);
  expect(() => parseFaults('crash n0 for 2s at 1s', session.live.branch.scenario)).toThrow('“crash n0 at 1s for 2s”');
});

test.each(['delay n0>n1 tell#1', 'drop n0>n1 tell#0', 'drop n0>n1 tell#1 until tell#2', 'crash n1', 'explode'])(
  '"%s" is refused',
  async (line) => {
    const { scenario } = await inPlaceSetup(code, []);
    expect(() => parseFaults(line, scenario)).toThrow(`"${line}" is not a fault; examples are`);
  },
);

test('a fault script affects the messages that it names', async () => {
  const script = [
    'hold n0>n2 tell#1 until tell#2',
    'drop n0>n1 tell#2',
    'duplicate n0>n1 tell#1',
    'pause n1 at c1>n0 broadcast#1 for 100ms',
    'partition n1 | n2 at c2>n0 broadcast#1 for 50ms',
  ];
  const session = await startedSession(code, '--latency', '10', '--faults', script.join(';'));
  await commands(session, 'request c1>n0 broadcast 1', 'request c2>n0 broadcast 2');
  await vi.advanceTimersByTimeAsync(200);
  expect(choicesAfter(session, 10).filter((text) => !/^say|^request|>n0|>c/.test(text))).toEqual([
    'pause n1',
    'duplicate n0>n1#1',
    'hold n0>n2#3',
    'partition n1 | n2',
    'drop n0>n1#5',
    'deliver n0>n2#6',
    'release n0>n2#3',
    'deliver n0>n2#3',
    'mend n1-n2',
    'resume n1',
    'deliver n0>n1#1',
    'deliver n0>n1#2',
  ]);
});
