/** Every scenario of the core subjects has a main event, which a sentence tells. */
import { describe, expect, test } from 'vitest';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Round } from '#model/story/story.ts';
import { plugins } from '#protocols/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { tellScenario } from '#testing/narration/story.ts';
import { speak } from './beat-text.ts';
import { isReply } from './beats.ts';
import { beatsOfRounds } from './narrator.ts';
import { loadVoice, type Voice } from './voice.ts';

const CORE = ['raft', 'paxos', 'zab', 'two-phase', 'ring'];
const load = (name: string) => plugins.find((source) => source.name === name)!.load();

/** Whether the round has a sentence about the goal's event, and does not merely span it. */
function tells(voice: Voice, round: Round, goal: string): boolean {
  const [kind, name = ''] = goal.split(' ');
  if (kind === 'broken') return round.verdict !== undefined;
  if (kind !== 'note' && kind !== 'reply')
    return round.action !== undefined && name.split('>').every((node) => round.text.includes(node));
  const beats = beatsOfRounds.get(round)!;
  return beats
    .filter((beat) => (kind === 'note' ? beat.note === name : isReply(beat) && beat.params['op'] === name))
    .some(({ key }) =>
      round.text.includes(
        speak(
          voice,
          beats.filter((beat) => beat.key === key),
        ).text,
      ),
    );
}

/** The marked rounds of `--rounds`, and the goals that none of them tells. */
async function keyRoundsOf(plugin: ProtocolPlugin, id: string) {
  const voice = await loadVoice(plugin, presetOf(plugin, id).scenario, 'en');
  const goals = [voice.roundTable!.mainEvents![id]!].flat();
  const rounds = (await tellScenario(plugin, id)).rounds.filter(({ key }) => key !== undefined);
  const untold = goals.filter(
    (goal, index) =>
      !rounds.some((round) => (index < goals.length - 1 || round.key === 'event') && tells(voice, round, goal)),
  );
  return { rounds, untold };
}

describe.each(CORE)('%s', (name) => {
  test('every scenario names a main event', async () => {
    const plugin = await load(name);
    const { mainEvents = {} } = (await plugin.roundTable!()).en;
    expect(Object.keys(mainEvents).toSorted()).toEqual(plugin.scenarios.map(({ id }) => id).toSorted());
  });

  test('the rounds tell every main event, and what leads up to it', { tags: 'slow' }, async () => {
    const plugin = await load(name);
    const lines: string[] = [];
    for (const { id } of plugin.scenarios) {
      const { rounds, untold } = await keyRoundsOf(plugin, id);
      expect.soft(untold, id).toEqual([]);
      lines.push(id, ...rounds.map(({ key, text }) => `${key === 'event' ? '*' : ' '} ${text}`), '');
    }
    await expect(lines.join('\n')).toMatchFileSnapshot(`testdata/main-events-${name}.txt`);
  });
});

test.each(['note synced', 'note snapshot-sent'])(
  'the main event “%s”, which has no sentence, is reported',
  async (goal) => {
    const raft = await load('raft');
    const tables = await raft.roundTable!();
    const en = { ...tables.en, mainEvents: { 'election-and-write': goal } };
    const planted: ProtocolPlugin = { ...raft, roundTable: async () => ({ ...tables, en }) };
    expect((await keyRoundsOf(planted, 'election-and-write')).untold).toEqual([goal]);
  },
);

test.each(['multi-paxos', 'three-phase'])(
  'the rounds tell the main events that %s names',
  { tags: 'slow' },
  async (name) => {
    const plugin = await load(name);
    const ids = Object.keys((await plugin.roundTable!()).en.mainEvents!);
    for (const id of ids) expect.soft((await keyRoundsOf(plugin, id)).untold, id).toEqual([]);
  },
);
