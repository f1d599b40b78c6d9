/** Checks every guide against its run: each caption appears, in order, at the event that it describes. */
import { expect, test } from 'vitest';
import { lessonNamed } from '#app/learn/course/course.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Guide } from '#model/story/guide.ts';
import { plugins } from '#protocols/index.ts';
import { transcribe } from '#testing/narration/guide-transcript.ts';
import { pageNames } from '#ui/root/routes.ts';

const LONGEST_SENTENCE = 20;

const all = await Promise.all(plugins.map(({ load }) => load()));
const guides = await Promise.all(all.map(async (plugin) => [plugin, (await plugin.guides?.())?.en ?? {}] as const));

test.each(guides.map(([plugin, written]) => [plugin.protocol.name, plugin, written] as const))(
  'the guides of %s reach every stop, have one right answer, and have tasks that their solutions solve but waiting does not',
  { tags: 'slow' },
  async (name, plugin, written) => {
    const transcripts = Object.entries(written).map(([id, guide]) => {
      const { lines, faults } = transcribe(plugin, presetOf(plugin, id), guide);
      expect({ [id]: faults }).toEqual({ [id]: [] });
      return `${id}\n${lines.map((line) => `  ${line}\n`).join('')}`;
    });
    if (transcripts.length > 0) await expect(transcripts.join('\n')).toMatchFileSnapshot(`testdata/${name}.txt`);
  },
);

test('captions are short, and suggested next scenarios can be opened', () => {
  const long: string[] = [];
  const lost: string[] = [];
  for (const [{ protocol }, written] of guides) {
    for (const text of Object.values(written).flatMap(textsOf))
      if (text.split(/\s+/).length > LONGEST_SENTENCE) long.push(`${protocol.name}: ${text}`);
    for (const { end } of Object.values(written))
      for (const { opens } of end.next) if (!canOpen(opens)) lost.push(opens);
  }
  expect({ long, lost }).toEqual({ long: [], lost: [] });
});

test('a guide that does not match its run is detected', () => {
  const [raft] = guides[0]!;
  const faultsOf = (guide: Partial<Guide>) =>
    transcribe(raft, raft.scenarios[0]!, { stops: [], tasks: [], end: { saw: [], next: [] }, ...guide }).faults;
  expect(faultsOf({ stops: [{ when: 'note election-won n1', say: 'n1 leads.' }] })).toEqual([
    'never happens: note election-won n1',
  ]);
  expect(faultsOf({ stops: [{ when: 'note election-won', say: '{alone} leads.' }] })).toEqual([
    'a name is missing: {alone} leads.',
  ]);
  const waits = { ask: 'Wait.', actions: [], solution: 'heal', stops: [{ when: 'note election-won', say: 'Done.' }] };
  expect(faultsOf({ tasks: [waits] })).toEqual(['completes without any action: Wait.']);
});

function textsOf({ question, stops, tasks, end }: Guide): readonly string[] {
  return [
    question?.ask,
    ...(question?.options ?? []).flatMap((option) => ['say' in option ? option.say : undefined, option.rightWith?.say]),
    ...[...stops, ...tasks.flatMap((task) => task.stops)].flatMap(({ say, more }) => [say, more]),
    ...tasks.flatMap(({ ask, hint, now, other, never }) => [ask, hint, now, other, never]),
    ...[...tasks.flatMap(({ actions }) => actions), ...end.next].map(({ text }) => text),
    ...end.saw,
  ].filter((text) => text !== undefined);
}

function presetOf({ scenarios }: ProtocolPlugin, id: string) {
  const preset = scenarios.find((other) => other.id === id);
  if (preset === undefined) throw new Error(`a guide for no scenario: ${id}`);
  return preset;
}

function canOpen(opens: string): boolean {
  if (opens.startsWith('#lesson=')) return lessonNamed(opens.split('=')[1]!) !== undefined;
  if (opens.startsWith('#')) return pageNames.some((name) => opens.split('?')[0] === `#${name}`);
  const [name, id] = opens.split('/');
  const plugin = all.find(({ protocol }) => protocol.name === name);
  return plugin !== undefined && (id === undefined || plugin.scenarios.some((preset) => preset.id === id));
}
