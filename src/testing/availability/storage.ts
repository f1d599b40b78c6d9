/** Stored data stays readable, or can be restored, and new data can be written. */
import { envOf } from '#kernel/initial-world.ts';
import type { NodeId } from '#model/protocol.ts';
import { resultText } from '#model/result.ts';
import { allGroups, membersOf } from '#protocols/sharded/node/layout.ts';
import type { Experiment } from './experiment.ts';
import { crashes, crashPoints, hasMajority, singly, subsets, subsetsUpTo, type Fault } from './faults.ts';
import type { Bound, Trial } from './trial.ts';

const PROMPTLY: Bound = { within: 500 };
const AFTER_FAILOVER: Bound = { within: 4_000 };

function writeAndBackUp(trial: Trial): void {
  trial.expectSuccess('c1 put a 1', PROMPTLY);
  trial.act('request n1 basebackup', 'wait 300ms').expectSuccess('c1 put b 2', PROMPTLY);
}

function expectRestored(trial: Trial, server: NodeId, command: string): void {
  const fork = trial.fork().act(`request ${server} ${command}`, 'wait 1s');
  fork.expectSuccess(`c2>${server} get a`, PROMPTLY, '1');
  fork.expectSuccess(`c2>${server} get b`, PROMPTLY, '2');
  fork.expectSuccess(`c2>${server} put c 3`, PROMPTLY);
  fork.expectSuccess('c3 put d 4', AFTER_FAILOVER);
  fork.expectHeld('RecoverySucceeds', 'NoArchiveGap');
}

const MISTAKE: Fault = { steps: ['request c1 delete-all', 'wait 100ms'], touches: ['c1'] };

export const recovery: readonly Experiment[] = [
  {
    clusters: [{ servers: 4 }, { servers: 4, settings: { wal_segment_size: 2, strictRecovery: true } }],
    prepare: writeAndBackUp,
    window: 100,
    faults: {
      'a mistaken delete: restore a backup and replay the log up to just before it': () => [MISTAKE],
      'an archive that is down for a while: the primary keeps its segments and retries': () =>
        [
          ['crash n3 lose 9', 'restart n3'],
          ['pause n3', 'resume n3'],
          ['cut n1-n3', 'heal'],
          ['cut n3>n1', 'heal'],
        ].map(([begin, end]) => ({
          steps: [begin!, 'request n1 switch-wal', 'request c1 put e 5', 'wait 2s', end!],
          touches: ['n3'],
        })),
    },
    check(trial) {
      const { operations, plugin } = trial;
      if (operations.some(({ returned }) => returned?.outcome !== 'ok')) trial.fail('a write waited for the archive');
      const hasMistake = operations.some(({ command }) => plugin.commands.print(command) === 'delete-all');
      trial.expectSuccess('c1 put f 6', PROMPTLY);
      trial.act('request n1 switch-wal', 'wait 2s');
      for (const server of ['n1', 'n2', 'n4'])
        expectRestored(trial, server, hasMistake ? 'restore before-delete action=promote' : 'restore latest');
    },
  },
  {
    clusters: [{ servers: 5, settings: { archive_timeout: 200 } }],
    prepare(trial) {
      writeAndBackUp(trial);
      trial.wait(400);
    },
    window: 100,
    faults: {
      'the loss of every database server, as long as the archive survives': () => [
        ...crashes([['n1', 'n2']]),
        ...['n1', 'n2'].map((server) => ({
          steps: ['crash n1,n2,n4,n5', `restart ${server} empty`],
          touches: ['n1'],
          lost: ['n1', 'n2', 'n4', 'n5'].filter((other) => other !== server),
        })),
      ],
    },
    check(trial, { healthy }) {
      for (const server of healthy) if (server !== 'n3') expectRestored(trial, server, 'restore latest');
    },
  },
  {
    clusters: [{ servers: 3, settings: { recovery_min_apply_delay: 1_000 } }],
    prepare: writeAndBackUp,
    window: 1_500,
    faults: {
      'a mistake that you notice before a delayed replica applies it': () =>
        [0, 400, 800].map((delay) => ({ ...MISTAKE, steps: [...MISTAKE.steps, `wait ${delay}ms`, 'crash n1'] })),
    },
    check: (trial) => expectRestored(trial, 'n2', 'promote before-delete'),
  },
];

/** One key in each of four shards. */
const KEYS = ['a', 'b', 'c', 'd'];

function reconfigurations(commands: readonly string[], ...after: readonly string[]): readonly Fault[] {
  return commands.map((command) => ({ steps: [`request c3 ${command}`, ...after], touches: ['c3'] }));
}

export const sharded: readonly Experiment[] = [
  {
    clusters: [{ servers: 6, settings: { shards: 4 } }],
    prepare(trial) {
      for (const key of KEYS) trial.expectSuccess(`c2 put ${key} 10`, AFTER_FAILOVER);
      trial.act('request c1 transfer a b 4');
    },
    window: 200,
    faults: {
      'server crashes, as long as each group keeps a majority': (_, servers) => crashes(subsetsUpTo(servers, 2)),
      'shards that move while clients write: only the moving shards pause': () =>
        reconfigurations(['join g3', 'leave g1', 'leave g2', 'move 0 g2', 'move 3 g1']),
      'a leader that crashes in the middle of a move or a transaction: the next leader of its group continues': (
        trial,
        servers,
      ) =>
        servers.flatMap((server) =>
          [70, 140, 210, 280, 350].map((delay) => ({
            steps: ['request c3 leave g1', `wait ${delay}ms`, `crash ${server}`],
            touches: ['c3', server],
            lost: [server],
            at: trial.now,
          })),
        ),
      'clients with an old configuration: they are refused and fetch a newer one': () =>
        reconfigurations(['join g3', 'leave g1', 'leave g2'], 'wait 1s'),
    },
    tolerates(lost, { plugin, scenario }) {
      const env = envOf(plugin.protocol, scenario, 'n1');
      return allGroups(env).every((group) => hasMajority(membersOf(env, group), lost));
    },
    check(trial, { healthy }) {
      for (const [index, server] of healthy.entries())
        trial.expectSuccess(`c2>${server} put ${KEYS[index % KEYS.length]} 20`, AFTER_FAILOVER);
      if (trial.outcomeOf('c1', AFTER_FAILOVER.within).outcome === 'unknown')
        trial.fail('the transfer was not decided');
      if (
        trial.operations.some(({ client }) => client === 'c3') &&
        trial.outcomeOf('c3', AFTER_FAILOVER.within).outcome !== 'ok'
      )
        trial.fail('the new configuration was not accepted');
      // A transaction aborts if one of its shards is moving.
      trial.expectSuccess('c2 transfer a b 1; transfer c d 1', { ...AFTER_FAILOVER, repeat: true });
    },
  },
];

const METADATA_SERVERS = ['m1', 'm2', 'm3'];
const chunkServers = (nodes: readonly NodeId[]): readonly NodeId[] => nodes.filter((node) => node.startsWith('s'));

const SERVER_LOSS = 'The loss of any three chunk servers with 6+3 erasure coding, or any two with three copies';

function destructions(groups: readonly (readonly NodeId[])[]): readonly Fault[] {
  return groups.map((lost) => ({ steps: [`request ${lost.join()} destroy`], touches: lost, lost }));
}

/** The file must have the same contents as when it was first read. */
function expectReadable(trial: Trial, client: string): void {
  trial.expectSuccess(`${client} read old`, AFTER_FAILOVER, resultText(trial.operations[1]!.returned!.result));
}

/** `parts` is the number of servers that store a chunk, and `parity` is how many of them may be lost. */
function fileExperiments(
  redundancy: string,
  serversPerRack: number,
  parts: number,
  parity: number,
): readonly Experiment[] {
  const readsAndUploads: Experiment = {
    clusters: [{ settings: { redundancy, serversPerRack } }],
    prepare(trial) {
      trial.expectSuccess('c2 upload old sample 1 size 400', AFTER_FAILOVER);
      trial.expectSuccess('c2 read old', PROMPTLY);
      trial.act('request c1 upload pending text pending');
    },
    window: 150,
    combinations: 6,
    faults: {
      [SERVER_LOSS]: (_, servers) =>
        destructions([
          ...singly(chunkServers(servers)),
          ...subsets(chunkServers(servers), parity).filter((_set, index) => index % 23 === 0),
        ]),
      'The failure of a whole rack: stored files stay readable': (_, servers) =>
        [0, 1, 2].map((rack) => {
          const lost = chunkServers(servers).slice(rack * serversPerRack, (rack + 1) * serversPerRack);
          return { steps: [`request ${lost[0]} fail-rack`], touches: chunkServers(servers), lost };
        }),
      // The wait is longer than the time that the property RedundancyRestored allows for the repair.
      'Silent corruption, which checksums and scrubbing find': (_, servers) =>
        chunkServers(servers).map((server) => ({
          steps: [`request ${server} corrupt all`, 'wait 3500ms'],
          touches: chunkServers(servers),
        })),
      'The failure of the metadata leader during an upload': (trial) => [
        ...crashes(singly(METADATA_SERVERS)),
        ...crashPoints(trial, METADATA_SERVERS, 40),
      ],
    },
    tolerates(lost) {
      const racks = new Set(chunkServers(lost).map((server) => Math.ceil(Number(server.slice(1)) / serversPerRack)));
      return hasMajority(METADATA_SERVERS, lost) && (racks.size === 1 || chunkServers(lost).length <= parity);
    },
    check(trial, { healthy, lost }) {
      if (lost.length === 0) trial.expectHeld('RedundancyRestored');
      const entrances = healthy.filter((server) => METADATA_SERVERS.includes(server));
      for (const server of entrances) expectReadable(trial, `c2>${server}`);
      if (chunkServers(healthy).length < parts)
        trial.act('wait 1s', `restart ${chunkServers(lost).join()}`, 'wait 500ms');
      else if (trial.outcomeOf('c1', AFTER_FAILOVER.within).outcome !== 'ok')
        trial.fail('the upload in progress did not succeed');
      trial.expectSuccess('c2 upload new text new', AFTER_FAILOVER);
      trial.expectSuccess('c2 read new', AFTER_FAILOVER, 'new');
      trial.expectHeld('FilesSurvive', 'FilesAvailable');
    },
  };
  // Uploads are expensive, so they are tried with a sample of the sets of servers, and a read with all of them.
  const reads: Experiment = {
    ...readsAndUploads,
    window: 0,
    faults: { [SERVER_LOSS]: (_, servers) => destructions(subsets(chunkServers(servers), parity)) },
    combinations: 0,
    check: (trial) => expectReadable(trial, 'c2'),
  };
  return [readsAndUploads, reads];
}

export const fileStore: readonly Experiment[] = [
  ...fileExperiments('rs-6-3', 4, 9, 3),
  ...fileExperiments('copies', 2, 3, 2),
];
