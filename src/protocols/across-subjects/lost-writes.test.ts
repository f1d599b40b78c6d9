/**
 * The three subjects that can lose an acknowledged write share one definition of that.
 * @module-tag slow
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { Rng } from '#base/rng.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { NodeId } from '#model/protocol.ts';
import type { World } from '#model/world.ts';
import { planOutcome } from '#testing/runs/plan-outcome.ts';
import { runScenario } from '#testing/subjects/recovery-run.ts';
import { sweep } from '#testing/vitest/sweep.ts';
import multiPrimary from '#protocols/multi-primary/index.ts';
import primaryBackup from '#protocols/primary-backup/index.ts';
import recovery from '#protocols/recovery/index.ts';

describe('a write whose last copy disappears is lost', () => {
  test.each(['put x 1', 'append x 1', 'delete x'])('primary-backup: %s', (command) => {
    const plan = `100ms request c1 put x 0; 200ms request c1 ${command}; 500ms crash n1; 500ms crash n2`;
    const { lostWrites, outcome } = planOutcome(primaryBackup, plan, { servers: 2, settings: { preset: 'redis' } });
    expect(lostWrites).toEqual(['c1.1', 'c1.2']);
    expect(outcome).toMatchObject({ state: 'failed-not-guaranteed', property: 'AcknowledgedWritesSurvive' });
  });

  test.each([
    ['n1', 'n2'],
    ['n2', 'n1'],
  ])('recovery: the disk of %s is erased, and then that of %s', (first, last) => {
    const plan = `1s request c1 put a 1; 2s crash n1; 2s crash n2; 3s restart ${first} empty; 3s restart ${last} empty`;
    const { lostWrites, propertyDetails } = planOutcome(recovery, plan, { servers: 3 });
    expect(lostWrites).toEqual(['c1.1']);
    expect(propertyDetails['AcknowledgedWritesSurvive']!.cause).toEqual({ kind: 'empty-disk', node: last, at: 3_000 });
  });

  test('multi-primary: a merge discards it on every server', () => {
    const { scenario, until } = multiPrimary.scenarios.find(({ id }) => id === 'concurrent-writes')!;
    expect(runScenario(scenario, until, multiPrimary).lostWrites).toEqual(['c1.2']);
  });
});

/** Searches all fields and their names, without knowing what any of them means. */
function mentions(data: unknown, key: string): boolean {
  if (data === null || typeof data !== 'object') return data === key;
  return Object.entries(data).some(([name, part]) => name === key || mentions(part, key));
}

function isOnServer({ nodes }: World, id: NodeId, key: string): boolean {
  const { state, durable, unsynced } = nodes[id]!;
  return mentions([state, durable, unsynced], key);
}

function isAnywhere(world: World, servers: readonly NodeId[], key: string): boolean {
  const messages = world.packets.filter(({ from, to }) => servers.includes(from) && servers.includes(to));
  return servers.some((id) => isOnServer(world, id, key)) || mentions([messages, world.backups], key);
}

interface Subject {
  readonly plugin: ProtocolPlugin;
  readonly servers: number;
  readonly settings: readonly Readonly<Record<string, string>>[];
  /** Each has `$` in place of its key. */
  readonly writes: readonly string[];
  readonly commands: readonly string[];
}

const SUBJECTS: Readonly<Record<string, Subject>> = {
  'primary-backup': {
    plugin: primaryBackup,
    servers: 2,
    settings: [{ preset: 'redis' }, { preset: 'redis', appendonly: 'yes' }, {}, { preset: 'mysql-semisync' }],
    writes: ['put $ 1', 'append $ 1'],
    commands: ['n2 promote'],
  },
  'multi-primary': {
    plugin: multiPrimary,
    servers: 2,
    settings: [{}, { conflicts: 'siblings' }, { pushWrites: 'false' }],
    writes: ['put $ 1', 'delete $', 'increment $', 'add $ 1'],
    commands: [],
  },
  recovery: {
    plugin: recovery,
    servers: 3,
    settings: [{}, { archive_timeout: '200ms' }],
    writes: ['put $ 1', 'append $ 1'],
    commands: ['n1 basebackup', 'n1 switch-wal', 'n2 promote', 'n1 restore'],
  },
};

/** Every write has a key of its own, so it survives exactly if that key does. */
function randomPlan({ servers, writes, commands }: Subject, rng: Rng): string {
  const server = () => `n${1 + rng.below(servers)}`;
  const lines: string[] = [];
  const [faultsFrom, end] = [200 + rng.below(600), 900 + rng.below(900)];
  for (let at = 50; at < end; at += 1 + rng.below(150)) {
    const id = server();
    const steps =
      at < faultsFrom || rng.once(3)
        ? [`request c1 ${rng.pick(writes).replace('$', `key${at}`)}`]
        : rng.pick([
            [`crash ${id}`],
            [`crash ${id} lose 3`],
            [`restart ${id}`],
            [`crash ${id}`, `restart ${id} empty`],
            [`crash ${id}`, `restart ${id} empty`, `crash ${id}`],
            [`crash ${id}`, `restart ${id} from backup`],
            [`backup ${id}`],
            [rng.pick(['cut n1-n2', 'hold n1>n2', 'heal'])],
            ...commands.slice(0, 1).map(() => [`request ${rng.pick(commands)}`]),
          ]);
    lines.push(...steps.map((step) => `${at}ms ${step}`));
  }
  return lines.join('; ');
}

sweep(Object.entries(SUBJECTS))(
  '%s lists the writes that a search of the world does not find',
  async (_name, subject) => {
    const seen = { lost: 0, kept: 0 };
    await fc.assert(
      fc.property(fc.noBias(fc.nat()), (seed) => {
        const rng = new Rng(seed);
        const [plan, settings] = [randomPlan(subject, rng), rng.pick(subject.settings)];
        const parts = { servers: subject.servers, clients: 1, settings };
        const { record, lostWrites } = planOutcome(subject.plugin, plan, parts);
        const { world } = record;
        const servers = Object.keys(world.nodes).filter((id) => id !== 'c1');
        const { leaders, operations } = record.report();
        const newest = Object.values(leaders).at(-1) ?? 'n1';
        for (const { op, command, outcome } of operations) {
          if (outcome !== 'ok') continue;
          const key = /key\d+/.exec(command)![0];
          const isKept = isAnywhere(world, servers, key);
          seen[isKept ? 'kept' : 'lost'] += 1;
          // A write that the newest primary lacks may be listed although another copy is left.
          if (isKept && subject.plugin !== multiPrimary && !isOnServer(world, newest, key)) continue;
          expect(lostWrites.includes(op), `${command} with ${JSON.stringify(settings)} in ${plan}`).toBe(!isKept);
        }
      }),
      { numRuns: 60, endOnFailure: true },
    );
    expect(Math.min(seen.lost, seen.kept)).toBeGreaterThan(5);
  },
);
