/** @module-tag slow */
import { expect, test } from 'vitest';
import { panelsOf } from '#app/plugins/plugin-view.ts';
import type { Branch } from '#app/run/branch.ts';
import { Rng } from '#base/rng.ts';
import type { CopiesPanel } from '#model/panels/copies-panel.ts';
import { pluginFor } from '#model/plugin.ts';
import type { Scenario } from '#model/trace.ts';
import store from '#protocols/store/index.ts';
import { storeScenario } from '#protocols/store/scenarios/scenarios.ts';
import { wrongAnswersIn, type Observed } from '#protocols/store/verify/observer.ts';
import { transcribe } from '#testing/narration/guide-transcript.ts';
import { playedBranch } from '#testing/runs/played-branch.ts';
import { presetOf } from '#testing/runs/scenario-run.ts';

const play = (scenario: Scenario, until: number): Branch =>
  playedBranch(pluginFor(store, scenario), 'one-request', { ...scenario, until });

function printKeys(scenario: Scenario, until: number): readonly string[] {
  const branch = play(scenario, until);
  const { servers, rows, losses } = panelsOf(branch, branch.moments.length - 1, 'en')[0] as CopiesPanel;
  return [
    servers.map((one) => ('title' in one ? one.title : one.node)).join(' | '),
    ...rows.map(({ key, copies }) => {
      const cells = copies.map((copy) => copy && [...copy.values.map(({ text }) => text), ...copy.details, copy.lag]);
      return `${key}: ${cells.map((parts) => parts?.filter(Boolean).join(', ') ?? '-').join(' | ')}`;
    }),
    ...losses.flatMap(({ title, items }) => items.map(({ label, text }) => `${title}: ${label} ${text}`)),
  ].map((line) => line.replaceAll('\u00a0', ' '));
}

const keysOf = (id: string, until: number) => printKeys(presetOf(store, id).scenario, until);

test('a restore brings back the key in the backup, and the later write stays lost', () => {
  expect(keysOf('restore-backup', 1_900)).toMatchInlineSnapshot(`
    [
      "shard s1 | shard s2 | backup at 800 ms",
      "cart: no value, 1 write missing | - | c1 #1",
      "photo: - | no value, 1 write missing | no value",
      "Lost writes: cart = c1 #1 was acknowledged, and then deleted.",
      "Lost writes: photo = c1 #2 was acknowledged, and then deleted.",
    ]
  `);
  expect(keysOf('restore-backup', 3_000)).toMatchInlineSnapshot(`
    [
      "shard s1 | shard s2 | backup at 800 ms",
      "cart: c1 #1, restored | - | c1 #1",
      "photo: - | no value, 1 write missing | no value",
      "Lost writes: photo = c1 #2 was acknowledged, but the restore went back to 800 ms, before this write.",
    ]
  `);
});

test('a single shard shows its replicas, and the write that a failover lost', () => {
  expect(keysOf('lost-write', 740)).toMatchInlineSnapshot(`
    [
      "s1a | s1b | s1c",
      "cart: c1 #1 | no value, not applied yet | no value, not applied yet",
    ]
  `);
  expect(keysOf('lost-write', 2_600)).toMatchInlineSnapshot(`
    [
      "s1a | s1b | s1c",
      "cart: down | no value, 1 write missing | no value, 1 write missing",
      "Lost writes: cart = c1 #1 was acknowledged, but the shard no longer has it.",
    ]
  `);
});

test('a lock shows its holder, its expiry, and the update that was overwritten', () => {
  expect([700, 950].map((until) => keysOf('unfenced-lock', until)[2])).toMatchInlineSnapshot(`
    [
      "lock: c1 #1, holds it, 182 ms left | c1 #1, holds it, 182 ms left | c1 #1, holds it, 182 ms left",
      "lock: c1 #1, lease expired | c1 #1, lease expired | c1 #1, lease expired",
    ]
  `);
  expect(keysOf('unfenced-lock', 1_900)).toMatchInlineSnapshot(`
    [
      "s1a | s1b | s1c",
      "stock: c1 #1 | c1 #1 | c1 #1",
      "lock: free | free | free",
      "Lost updates: stock = c2 #1 was overwritten by c1 #1, which had read an earlier value.",
    ]
  `);
});

test('the guide of a lock stops while each user holds it', async () => {
  const preset = presetOf(store, 'unfenced-lock');
  const { lines } = transcribe(store, preset, { ...(await store.guides!()).en[preset.id]!, tasks: [] });
  const locks = lines.map((line) => keysOf(preset.id, Number(line.split(' ')[1]) + 1)[2]!);
  expect(locks.flatMap((row) => /(c\d) #1, holds it/.exec(row)?.[1] ?? [])).toEqual(['c1', 'c2']);
});

test('a shard whose copies are all down is not shown as empty', () => {
  const plan = `600ms request c1 post /cart\n${['a', 'b', 'c'].map((copy) => `800ms crash s1${copy}`).join('\n')}`;
  expect(printKeys(storeScenario({ rate: 0, shards: 2 }, plan), 900)[1]).toBe('cart: down | -');
});

function randomScenario(seed: number): Scenario {
  const rng = new Rng(seed);
  const lines = Array.from({ length: 16 }, (_, step) => {
    const at = 600 + 200 * step;
    if (step < 2 || rng.once(2)) return `${at}ms request c1 post /k${rng.below(3)}`;
    const command = rng.pick(['backup', 'delete-keys *', 'restore', `restore to ${600 + rng.below(at - 600)}ms`]);
    return rng.once(5)
      ? `${at}ms crash leader:s1\n${at + 150}ms restart crashed:s1`
      : `${at}ms request monitor ${command}`;
  });
  const replication = rng.pick(['raft', 'primary-async']);
  const settings = {
    rate: 0,
    check: false,
    shards: 1 + rng.below(3),
    replication,
    backup: 'continuous',
    replicationLag: 300,
  };
  return storeScenario(settings, lines.join('\n'), seed);
}

test('in random runs, the writes shown as lost are those that are missing now', () => {
  const seen = { losses: 0, recoveries: 0 };
  for (let seed = 1; seed <= 8; seed++) {
    const branch = play(randomScenario(seed), 4_200);
    let before = 0;
    for (let seq = 0; seq < branch.moments.length; seq += 17) {
      const count = wrongAnswersIn(branch.checkStates[seq]!.observed as Observed).missingWrites!;
      const { rows, losses } = panelsOf(branch, seq, 'en')[0] as CopiesPanel;
      const { title, items } = losses[0]!;
      expect([title, items.length]).toEqual(
        count > 3 ? [`Lost writes (the latest 3 of ${count})`, 3] : ['Lost writes', count],
      );
      const cells = rows.map(({ copies }) => copies.filter((copy) => copy !== null));
      const marked = cells.map((row) => Math.max(0, ...row.map(({ lag }) => Number.parseInt(lag ?? '') || 0)));
      const total = marked.reduce((sum, one) => sum + one, 0);
      // A copy that is down, or that has yet to apply a deletion, says so instead.
      const isUnsettled = cells
        .flat()
        .some(({ values, details }) => values[0]!.text === 'down' || details.includes('out of date'));
      expect(isUnsettled ? Math.max(total, count) : total, `seed ${seed}, event ${seq}`).toBe(count);
      if (count !== before) seen[count > before ? 'losses' : 'recoveries'] += 1;
      before = count;
    }
  }
  expect(Math.min(seen.losses, seen.recoveries)).toBeGreaterThan(2);
});
