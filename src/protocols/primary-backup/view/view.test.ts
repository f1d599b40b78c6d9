import { expect, test } from 'vitest';
import type { LogRulerPanel } from '#model/panels/panels.ts';
import { formSettings } from '#model/presets.ts';
import { parsePlan } from '#model/text.ts';
import plugin from '#protocols/primary-backup/index.ts';
import type { Observed } from '#protocols/primary-backup/verify/observer.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';

function pictureAt(id: string, until: number, changes = {}): LogRulerPanel {
  const { moments, checkStates } = playedBranch(plugin, id, { until, ...changes });
  return plugin.views.en.panels(moments.at(-1)!, checkStates.at(-1)!.observed)[0] as LogRulerPanel;
}

test.each([
  ['replication-lag', 200, 'If n1 fails now, no acknowledged writes are lost.'],
  ['replication-lag', 500, 'If n1 fails now, 3 acknowledged writes are lost.'],
  [
    'replication-lag',
    420,
    'If n1 fails now, 2 to 3 acknowledged writes are lost, depending on which messages arrive in time.',
  ],
  ['replication-lag', 650, 'There is no primary. If a replica takes over now, 3 acknowledged writes are lost.'],
  ['replication-lag', 800, 'If n2 fails now, no further acknowledged writes are lost.'],
  [
    'log-or-snapshot',
    700,
    'If n1 fails now, the loss depends on the replica: promoting n2 loses no acknowledged writes; promoting n3 loses 1.',
  ],
  [
    'split-brain',
    800,
    'n1 and n2 both consider themselves the primary. Keeping n1 loses 1 acknowledged write; keeping n2 loses 1.',
  ],
])('%s at %i ms: %s', (id, until, sentence) => {
  expect(pictureAt(id, until).summary.text).toBe(sentence);
});

test('without a running replica, the sentence says which writes have no copy', () => {
  const plan = parsePlan('50ms crash n2\n50ms crash n3\n100ms request c1 put x 1');
  expect(pictureAt('replication-lag', 200, { plan }).summary.text).toBe(
    'If n1 fails now, no replica can take over. 1 acknowledged write is on no other server.',
  );
});

const fates = ({ rows }: LogRulerPanel) =>
  rows.map(({ owner, entries }) => [
    typeof owner === 'string' ? owner : owner.node,
    ...entries.map(({ fate }) => fate),
  ]);

test('the ruler marks writes as at risk, then as lost, and keeps showing them after a rollback', () => {
  expect(fates(pictureAt('mongodb-rollback', 500))[0]).toEqual(['n1', null, 'at-risk']);
  expect(fates(pictureAt('mongodb-rollback', 2_100))[0]).toEqual(['n1', null, 'lost']);
  expect(fates(pictureAt('mongodb-rollback', 3_000)).at(-1)).toEqual(['Lost', 'lost']);
  expect(fates(pictureAt('synchronous-commit', 800))[0]).toEqual(['n1', null, 'divergent']);
});

test('the form shows only the options of the chosen product, with its defaults', () => {
  const shown = (preset: string) =>
    Object.fromEntries(formSettings(plugin, { preset }).map(({ setting, value }) => [setting.key, value]));
  expect(shown('mariadb-semisync')).toMatchObject({
    rpl_semi_sync_master_wait_point: 'AFTER_COMMIT',
    failover: 'operator',
  });
  expect(shown('redis')).toHaveProperty('min-replicas-to-write', 0);
  expect(shown('redis')).not.toHaveProperty('synchronous_commit');
});

test('every command in a server’s menu is accepted', { tags: 'slow' }, () => {
  const { moments, scenario } = playedBranch(plugin, 'split-brain');
  for (const id of scenario.servers)
    for (const command of plugin.views.en.node(moments.at(-1)!.world.nodes[id]!, id).acts!) {
      const plan = [...scenario.plan, ...parsePlan(`1100ms request ${id} ${command}`)];
      const notes = playedBranch(plugin, 'split-brain', { plan }).moments.flatMap(({ effects }) => effects);
      expect(notes).toContainEqual({ type: 'note', note: 'command-done', with: { command } });
    }
});

test.each([
  [{}, '', ['async', 'async']],
  [{ synchronous_standby_names: 'n3' }, '', ['async', 'sync']],
  [{ synchronous_standby_names: 'FIRST 1 (n3, n2)', synchronous_commit: 'local' }, '', ['potential', 'sync']],
  [{ synchronous_standby_names: 'FIRST 1 (n3, n2)' }, '100ms request n3 disconnect', ['sync', undefined]],
  [{}, '100ms request n1 set synchronous_standby_names=ANY 1 (*)', ['quorum', 'quorum']],
  [{ preset: 'mysql-semisync' }, '', [undefined, undefined]],
])('with %o and the plan “%s”, the standbys’ sync_state is %j', (config, plan, states) => {
  const { rows } = pictureAt('replication-lag', 300, { config, plan: parsePlan(plan) });
  expect(rows.slice(1).map(({ status }) => status.split('\n')[1])).toEqual(states);
});

test('a stale read is still shown after the replica has caught up', () => {
  const linesAt = (until: number, changes = {}) =>
    pictureAt('stale-replica', until, changes).lines.map(({ text }) => text);
  expect(linesAt(340)).toEqual([]);
  expect(linesAt(900)).toMatchInlineSnapshot(`
    [
      "Stale read: at 360 ms, n2 returned the old value of x from position 1. The primary had already acknowledged position 2.",
    ]
  `);
  expect(linesAt(900, { config: { readFrom: 'replica', readYourWrites: true } })).toEqual([]);
});

test('the lost writes that have no line of their own are counted', () => {
  const { moments, checkStates } = playedBranch(plugin, 'replication-lag', { until: 800 });
  const observed = checkStates.at(-1)!.observed as Observed;
  const lost = observed.writes.lost.map((write, index) => ({ ...write, node: `n${index + 1}` }));
  const [panel] = plugin.views.en.panels(moments.at(-1)!, { ...observed, writes: { ...observed.writes, lost } });
  expect((panel as LogRulerPanel).lines.map(({ text }) => text)).toEqual([
    expect.stringMatching(/^Lost: /),
    expect.stringMatching(/^Lost: /),
    '1 other write was also lost.',
  ]);
});
