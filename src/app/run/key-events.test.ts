import { expect, test } from 'vitest';
import { CATEGORY } from '#model/choice.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { print } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import multiPaxos from '#protocols/multi-paxos/index.ts';
import paxos from '#protocols/paxos/index.ts';
import raft from '#protocols/raft/index.ts';
import { scenarioBranch } from '#testing/runs/scenario-branch.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import type { Branch } from './branch.ts';
import { keyEvents } from './key-events.ts';

function keyEventsOf(branch: Branch): readonly number[] {
  const all: number[] = [];
  for (let seq = keyEvents.after(branch, 0); seq !== null; seq = keyEvents.after(branch, seq)) all.push(seq);
  return all;
}

/** Returns the text of each key event: the action applied to the run, or the acting node's last note. */
function stops(plugin: ProtocolPlugin, scenarioId: string, events: number): readonly string[] {
  const branch = scenarioBranch(plugin, scenarioId, events);
  return keyEventsOf(branch).map((seq) => {
    const { choice, node, effects, world } = branch.moments[seq]!;
    if (choice !== null && CATEGORY[choice.type] !== 'step') return `${world.now} ${print(choice)}`;
    const note = effects.findLast((effect) => effect.type === 'note');
    return `${world.now} ${note === undefined ? `${node} has an answer` : plugin.strings.en.notes[note.note]!(note.with, node!).title}`;
  });
}

test('the key events of Figure 8 match the steps in the figure', () => {
  expect(stops(raft, 'figure-8', 130)).toMatchInlineSnapshot(`
    [
      "1 crash n5",
      "5 cut n1-n4",
      "20 n1 starts an election in term 4",
      "30 n2 votes for n1 in term 4",
      "40 n1 becomes the leader in term 4",
      "50 n3 rejects AppendEntries from n1: entries are missing",
      "80 n1 does not commit entry 2 yet",
      "300 crash n1",
      "310 restart n5",
      "330 n5 starts an election in term 4",
      "340 n2 refuses to vote for n5: already voted",
      "370 n5 starts an election in term 5",
      "390 n5 becomes the leader in term 5",
      "400 n2 rejects AppendEntries from n5: entry 2 differs",
      "420 n2 accepts 1 entry from n5",
      "430 n5 does not commit entry 2 yet",
      "600 restart n1",
      "600 n1 rejects AppendEntries from n5: entry 2 differs",
      "610 n5 does not commit entry 2 yet",
      "620 n1 accepts 1 entry from n5",
    ]
  `);
});

test('key events show a Multi-Paxos leader crashing, two candidates, and one stepping down', () => {
  expect(stops(multiPaxos, 'leader-crash', 250)).toMatchInlineSnapshot(`
    [
      "20 n1 prepares ballot 1:n1 for all slots from 1 onwards",
      "37 n2 promises ballot 1:n1 to n1",
      "50 n1 becomes the leader with ballot 1:n1",
      "200 request c1>n1 put x 1",
      "216 n1 proposes “register c1” in slot 1",
      "231 n2 accepts “register c1” in slot 1",
      "244 n1 opens session 1 for c1",
      "258 c1 sends put x 1 to n1",
      "258 n2 opens session 1 for c1",
      "294 Slot 2 is decided: “put x 1”",
      "306 c1 has an answer",
      "400 crash n1",
      "450 request c1 put y 2",
      "537 n2 prepares ballot 1:n2 for all slots from 3 onwards",
      "551 n3 refuses to promise ballot 1:n2 to n2",
      "560 n2 gives way to ballot 1:n3",
      "578 n3 becomes the leader with ballot 1:n3",
      "785 n3 proposes “put y 2” in slot 3",
      "812 Slot 3 is decided: “put y 2”",
      "831 c1 has an answer",
      "1300 restart n1",
    ]
  `);
});

test('an endless duel does not keep producing key events', () => {
  expect(stops(paxos, 'duel', 350).length).toBeLessThan(12);
});

sweep(plugins)(
  '$name: key events are the same in both directions, and none is an undelivered message',
  async ({ load }) => {
    const plugin = await load();
    for (const { id } of plugin.scenarios.slice(0, 4)) {
      const branch = scenarioBranch(plugin, id, 150);
      const there = keyEventsOf(branch);
      const back: number[] = [];
      for (let seq = keyEvents.before(branch, branch.moments.length); seq !== null; seq = keyEvents.before(branch, seq))
        back.unshift(seq);
      expect(back).toEqual(there);
      expect(there.length).toBeGreaterThan(0);
      for (const seq of there) {
        const { choice, node } = branch.moments[seq]!;
        expect(choice?.type === 'deliver' && node === null, `${id} ${seq}`).toBe(false);
      }
    }
  },
);
