/** @module-tag slow */
import { expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import { parse } from '#model/text.ts';
import fileStore from '#protocols/file-store/index.ts';
import { copiesOn, type FileWorld } from '#protocols/file-store/verify/health.ts';
import { finaleOf } from '#testing/clicks/experiments.ts';
import { act, openStory } from '#testing/clicks/visit.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';

const story = await openStory(fileStore, 'upload-and-read', () => 3_200);
const end = finaleOf(story).conclusion.event;
const world = story.branch.moments[end]!.world as FileWorld;
const countOn = (server: string): number => copiesOn(world.nodes[server]).length;

/** Each fault follows before the leader has noticed the one before it. */
function concludeAfter(lines: readonly string[]): string {
  const leg = lines.reduce((before, line, index) => act(before, end + index, [parse(line)]), story);
  const { text, facts } = finaleOf(leg).conclusion;
  return [text, ...facts.map((fact) => fact.text)].join(' ');
}

test.each([1, 2, 3, 4, 5, 6])('with seed %i, each of two failed servers is credited with its own copies', (seed) => {
  const rng = new Rng(seed);
  const holders = presetOf(fileStore, 'upload-and-read').scenario.servers.filter((server) => countOn(server) > 0);
  const first = rng.pick(holders);
  const servers = [first, rng.pick(holders.filter((server) => server !== first))];
  const said = concludeAfter(servers.map((server) => rng.pick([`request ${server} destroy`, `crash ${server}`])));
  const [a, b] = servers.toSorted() as [string, string];
  expect(said).toContain(
    `rebuilt ${countOn(a) + countOn(b)} copies, replacing ${countOn(a)} from ${a} and ${countOn(b)} from ${b}.`,
  );
});

test('the copies of one destroyed server are credited to that fault', () => {
  expect(concludeAfter(['request s1 destroy'])).toMatch(
    new RegExp(`^After s1 was destroyed, .* rebuilt ${countOn('s1')} copies`),
  );
});
