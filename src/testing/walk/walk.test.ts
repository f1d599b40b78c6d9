/** @module-tag slow */
import { afterEach, expect, test, vi } from 'vitest';
import { Controller } from '#app/play/stepping/controller.ts';
import { sample } from '#testing/vitest/sample.ts';
import { parseWalk, planWalk, shrinkWalk, takeWalk } from './walk.ts';

afterEach(() => void vi.restoreAllMocks());

test.each(sample('walks', [1, 2, 3, 4, 5], { oneIn: 3 }))('the walk with seed %i finds nothing', async (seed) => {
  expect(await takeWalk(await planWalk(seed))).toBeNull();
});

test.each([
  ['a tab keeps a run that is back at its start', 'two-phase/request-forgotten crash backToStory tab'],
  ['a link from the middle of an introduction’s round shows the last finished round', 'introduction play:39 next link'],
  ['a link from a task has the same rounds, although the rest of the plan is cancelled', 'ring/stale-read end link'],
  ['Back undoes a new client and its request together after a task', 'paxos/one-proposer end task request:38 backNext'],
  ['Back and Next round return to a detour from the last stop', 'two-phase/no-vote end back request:56 backNext'],
  ['Next round returns to both a new client and its request', 'introduction next next request:18 backNext'],
  ['Next round need not return to a folded round', 'zab/propose-to-synced end crash:38 strip backNext'],
  ['Next round moves on right after an action during Play', 'paxos/stale-promise play:7 crash:47 next'],
  ['Next round returns to a detour from the opening', 'introduction request:41 backNext'],
  ['a link names a story whose rule a task has switched on', 'two-phase/late-vote-broken end task size:2 size:1 link'],
  ['Redo of a first remark ends the guide again', 'paxos/ballot-reuse remark undoRedo:2'],
  ['a comparison’s link names the story of an edited run', 'paxos/ballot-reuse editStep:47 compare:27 link'],
  [
    'a link names no story if the screen names none, although the run has come to equal one',
    'two-phase/deadlock remark:30 undo:25 rule:59 receive:37 undo:27 compare:39 rule:13 link:42',
  ],
  ['a reader’s reload at the start of a handout stays there', 'raft/new-leader remark receive:1 reload'],
  ['Back returns from an opened draft to the work before it', 'paxos/ballot-reuse remark draft remark historyBack'],
  [
    'Back after a reload returns to a scenario that was left untouched',
    'raft/new-leader restart reload remark historyBack',
  ],
  [
    'Back after a reload returns to a scenario that a link replaced',
    'raft/new-leader open:1 reload remark historyBack',
  ],
  ['Back after a fresh start returns to the work with its Redo', 'ring/strict-refuses size:2 undo restart historyBack'],
  [
    'a step on a site survives layouts, sizes and a link',
    'raft/new-leader layout end site:1 layout:3 sizes:7 link layout:5 reload undo:1',
  ],
  [
    'the ring’s sites survive a comparison and a remark',
    'ring/stale-read layout:2 end site remark layout:1 compare:1 reload',
  ],
  [
    'Undo after a reload returns to the present of a guide’s live run',
    'ring/context-ignored end:41 isolate:37 traffic:11 editStep:50 reload:5 undo:45',
  ],
  [
    'a Paxos scenario that lists its acceptors can move to sites',
    'paxos/unfinished-read editStep:35 remark:13 draft:28 layout:44',
  ],
])('%s', async (_, text) => {
  expect(await takeWalk(parseWalk(text))).toBeNull();
});

test('the walk catches and shrinks a planted fault: an experiment rewinds before it saves its undo point', async () => {
  vi.spyOn(Controller.prototype, 'actAt').mockImplementation(function (this: Controller, seq, choices) {
    this.rewindTo(seq);
    return this.act(choices);
  });
  const failure = await takeWalk(parseWalk('two-phase/all-or-nothing next end experiment next undo next'));
  expect(failure?.error.cause).toBe('Undo');
  expect((await shrinkWalk(failure!)).steps.map(([action]) => action)).toEqual(['end', 'experiment', 'undo']);
});
