import { expect, test } from 'vitest';
import { cutAfter, firstBranch, latestAt } from '#app/run/branch.ts';
import { playOn } from '#app/run/simulate.ts';
import { playManually } from '#testing/runs/play-manually.ts';
import { parsePlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { servers } from '#protocols/shared/kit/scenarios/scenario-spec.ts';
import raft from '#protocols/raft/index.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';
import { reachedAt, watchGoal } from './evaluate.ts';
import { goalTest } from './goals.ts';
import { checkGoal } from './syntax/names.ts';

const run = firstBranch(raft, {
  ...presetOf(raft, 'first-election').scenario,
  servers: servers(5),
  clients: ['c1'],
  config: { sessions: false },
  plan: parsePlan('20 fire n3 election'),
});
playManually(
  run,
  parsePlan(
    '400 request c1>n3 put x tea\n600 request c1>n3 get x\n800 pause n3\n1500 crash n1\n1600 restart n1\n1700 cut n1>n2',
  ),
);
playOn(run, 2000);

function timeOf(goal: string, from = 0): number | null {
  checkGoal(goal, run);
  const seq = reachedAt(goal, run, from);
  return seq === null ? null : run.moments[seq]!.world.now;
}

test.each([
  ['calm and leaders 0 and not off pre-vote and set reads read-index', 0],
  ['c1.1 open', 400],
  ['c1.1 = open', 400],
  ['leads n3 and asks c1.2', 600],
  ['c1.2 = ok tea and hand ≥ 3', 800],
  ['any=ok "tea" and any values 1 and not hand only request', 800],
  ['stored tea on 5 and not hand without cut, pause', 800],
  ['leaders 2 then down 1', 1500],
  ['down n1 then up n1', 1600],
  ['once down n1 AND cut n1>n2', 1700],
  ['leads n3 before 400 ms and does crash n1', 1500],
  ['asks c1.1 or asks c1.2 and down n1', 400],
  ['(asks c1.1 or asks c1.2) after 400', 600],
  ['down n1 for 100ms', 1600],
  ['down n1 for 101ms', null],
  ['down n1 before 1500', null],
  ['never down n1 and cut n1>n2', null],
  ['asks c1.2 then asks c1.1', null],
  ['asks c1.1 then asks c1.1', null],
  ['leaders 2 same-epoch or wrong or broken ElectionSafety', null],
  ['c1.2 = ok cake or c1.2 = unknown or any values 2', null],
  ['down n1 and hand <= 3', null],
])('%s is reached at %s', (goal, time) => {
  expect(timeOf(goal)).toBe(time);
});

test('events and actions count from where the goal is set', () => {
  expect(timeOf('asks c1.1', reachedAt('asks c1.1', run)!)).toBeNull();
  expect(timeOf('down n1 and hand = 1 and hand only crash', latestAt(run, 900))).toBe(1500);
});

test('a growing run gives the same result as the complete one', () => {
  const growing = cutAfter(run, 0);
  const reached = watchGoal('leads n3 for 100ms', growing);
  expect(reached()).toBeNull();
  playOn(growing, 399);
  expect(reached()).toBeGreaterThan(0);
  expect(reached()).toBe(reachedAt('leads n3 for 100ms', run));
  expect(reached(5)).toBeNull();
});

test.each(plugins.slice(0, 2))(
  'the goals of the guides of $name mean the same over a whole run',
  { tags: 'slow' },
  async ({ load }) => {
    const plugin = await load();
    for (const [id, { stops }] of Object.entries((await plugin.guides?.())?.en ?? {})) {
      const { scenario, until } = plugin.scenarios.find((preset) => preset.id === id)!;
      const branch = playOn(firstBranch(plugin, scenario), until);
      const { moments, checkStates } = branch;
      for (const { when } of stops) {
        checkGoal(when, branch);
        const comes = goalTest(when);
        const first = moments.findIndex(
          (moment, seq) => seq > 0 && comes({ moment, was: moments[seq - 1]!.world, checkState: checkStates[seq]! }),
        );
        expect(reachedAt(when, branch) ?? -1, `${id}: ${when}`).toBe(first);
      }
    }
  },
);

test.each([
  ['', 'the goal is empty'],
  ['laeds n3', "there is no condition 'laeds'; did you mean leads?"],
  ['constructor', "there is no condition 'constructor'; use one of: leads,"],
  ['leads n9', "there is no node 'n9'; use one of: n1,"],
  ['does crash n9', "there is no node 'n9'"],
  ['leads n3 calm', "write it like 'leads n3'"],
  ['leads n3 and', "a condition is missing after 'and'"],
  ['or calm', "a condition is missing before 'or'"],
  ['(calm', 'a closing ) is missing'],
  ['calm)', "')' is not expected here"],
  ['c1.1 = ok "a', 'a closing " is missing'],
  ['calm for ever', "'for' needs a time"],
  ['broken electionsafety', 'did you mean ElectionSafety?'],
  ['seen ElectionSafety', "write 'broken ElectionSafety'"],
  ['note log-truncted', 'did you mean log-truncated?'],
  ['off prevote', 'did you mean pre-vote?'],
  ['set reads leas', 'did you mean lease?'],
  ['c2.1 = ok', "there is no client 'c2'; use one of: c1"],
  ['c1.1 = 7', 'one of: ok, fail, unknown, open'],
  ['c1 = ok', "write it like 'c1.1 = ok 7'"],
  ['hand only crahs', 'did you mean crash?'],
  ['leaders 6', 'the number of servers is 5'],
  ['moved <= 25%', 'a goal of the key placement tool'],
  ['('.repeat(501), 'at most 500 characters'],
])('mistake %# is explained', (goal, message) => {
  expect(() => checkGoal(goal, run)).toThrow(message);
});
