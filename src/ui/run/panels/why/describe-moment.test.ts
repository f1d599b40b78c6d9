import { beforeAll, describe, expect, test } from 'vitest';
import { extend, firstBranch, type Branch } from '#app/run/branch.ts';
import { apply } from '#kernel/kernel.ts';
import { clockScheduler } from '#kernel/schedule.ts';
import type { Choice } from '#model/choice.ts';
import { parse, parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import plugin from '#protocols/raft/index.ts';
import { nowOf } from '#ui/run/now.ts';
import { describeMoment, headline, type MomentText } from './describe-moment.ts';

const preset = plugin.scenarios.find(({ id }) => id === 'replication')!;
let branch: Branch;

/** Applies the given choice manually, or else the scheduler's next one. */
function live(choice?: Choice): void {
  const { world } = branch.moments.at(-1)!;
  const next = choice === undefined ? clockScheduler(branch.scenario)(world)! : ([world.now, choice] as const);
  if (choice !== undefined) branch.script.push([world.seq, world.now, choice]);
  extend(branch, apply(plugin.protocol, branch.scenario, world, next[1], next[0]));
}
const last = (): MomentText => describeMoment(nowOf(branch, branch.moments.length - 1), 'en');
const text = (event: MomentText): string => JSON.stringify(event);

beforeAll(() => {
  branch = firstBranch(plugin, {
    ...preset.scenario,
    plan: parsePlan('170ms request c1 put x 1\n300ms crash n9\n400ms crash n2'),
  });
  for (let i = 0; i < 300; i++) live();
});

describe('describeMoment', () => {
  test('every moment of a run has a headline and no missing text', () => {
    for (let seq = 0; seq < branch.moments.length; seq++) {
      const event = describeMoment(nowOf(branch, seq), 'en');
      expect(headline(event)).not.toBe('');
      expect(text(event)).not.toMatch(/undefined|NaN|\[object/);
      expect(event.notes.filter(({ note, title, source }) => title === note || source === null)).toEqual([]);
    }
  });
  test('messages and timers without effect are described in every protocol', { tags: 'slow' }, async () => {
    for (const source of plugins) {
      const other = await source.load();
      const run = firstBranch(other, other.scenarios[0]!.scenario);
      for (let seq = 1; seq <= 250; seq++) {
        const { world } = run.moments.at(-1)!;
        const next = clockScheduler(run.scenario)(world);
        if (next === null) break;
        extend(run, apply(other.protocol, run.scenario, world, next[1], next[0]));
        const { said, notes, sent, lost, changes } = describeMoment(nowOf(run, seq), 'en');
        const texts = [...notes.map(({ title }) => title), ...sent, ...lost, ...(changes ?? [])];
        if (/^(deliver|fire)$/.test(next[1].type))
          expect(texts.join(''), `${source.name}, event ${seq}: ${said.title}`).toMatch(/[a-z]/);
        expect(texts.join(' ')).not.toMatch(/undefined|\[object/);
        expect(changes?.join(' ') ?? '', `${source.name}, event ${seq}`).not.toMatch(/→|^\w+, [^.]*:/);
      }
    }
  });
  test('a heartbeat with no new information is still reported', () => {
    const answers = branch.moments
      .map((_, seq) => describeMoment(nowOf(branch, seq), 'en'))
      .filter(({ said }) => /received AppendEntriesResponse/.test(said.title))
      .flatMap(({ changes }) => changes ?? []);
    expect(answers).toContainEqual(
      expect.stringMatching(/^n\d heard from n\d\. The message contains no other new information\.$/),
    );
  });
  test('a response to a client is described by its result, not by the fields that it changed', () => {
    const seq = branch.moments.findIndex(({ effects }) => effects.some(({ type }) => type === 'reply'));
    expect(describeMoment(nowOf(branch, seq), 'en').changes).toEqual(['The request “x = 1” from c1 succeeded.']);
  });
  test('the start of the run, a node’s first start and an election are described', () => {
    expect(headline(describeMoment(nowOf(branch, 0), 'en'))).toBe('Start of the run');
    expect(describeMoment(nowOf(branch, 1), 'en').said.title).toBe('n1 started');
    const won = branch.moments.findIndex(({ effects }) =>
      effects.some((effect) => effect.type === 'note' && effect.note === 'election-won'),
    );
    expect(describeMoment(nowOf(branch, won), 'en').sent.join(' ')).toMatch(
      /^Sent AppendEntries to n\d, n\d, n\d and n\d\./,
    );
  });
  test('a receiver of several messages of one type is named once', () => {
    const seq = branch.moments.findIndex(({ effects }) => effects.some(({ type }) => type === 'send'));
    const now = nowOf(branch, seq);
    const sends = now.moment.effects.filter(({ type }) => type === 'send');
    const sentTwice = { ...now, moment: { ...now.moment, effects: [...now.moment.effects, ...sends] } };
    expect(describeMoment(now, 'en').sent).toHaveLength(1);
    expect(describeMoment(sentTwice, 'en').sent).toEqual(describeMoment(now, 'en').sent);
  });
  test('planned actions are attributed to the plan, including lines that could not be applied', () => {
    const planned = branch.moments
      .map((_, seq) => describeMoment(nowOf(branch, seq), 'en'))
      .filter(({ by }) => by === 'plan');
    expect(planned.map(headline)).toContain('n2 crashed');
    expect(planned.map(headline)).toContain('A line of the plan could not be applied');
  });
  test.each([
    ['partition n1,n2 | n3,n4,n5', 'Partition: n1 n2 | n3 n4 n5'],
    ['cut n1>n2,n3-n4', 'Cut: n1 → n2 and n3 – n4'],
    ['clock n1 rate 2', 'n1’s clock runs at 2 ×'],
    ['loss 12.5%', 'Messages are now lost with a probability of 12.5%'],
    ['pause n1', 'n1 was paused'],
    ['restart n2', 'n2 restarted'],
  ])('manual action: %s', (choice, title) => {
    live(parse(choice));
    expect([last().said.title, last().by]).toEqual([title, 'hand']);
  });
  test('a dropped message is reported as lost', () => {
    while (branch.moments.at(-1)!.world.packets.length === 0) live();
    const packet = branch.moments.at(-1)!.world.packets[0]!;
    const { type } = plugin.views.en.message(packet.message);
    live({ type: 'drop', packet: packet.id });
    expect(last().said.title).toBe(`${type} from ${packet.from} to ${packet.to} was dropped`);
    expect(last().lost).toEqual([`${type} ${packet.from} → ${packet.to} will never arrive: dropped manually.`]);
  });
});
