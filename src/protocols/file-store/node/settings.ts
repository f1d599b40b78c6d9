/** The file store's settings, and the nodes that follow from them. */
import { cachedPerObject } from '#base/maps.ts';
import { REDUNDANCY } from '#chunking/pipeline.ts';
import type { ErasureCode } from '#chunking/reed-solomon.ts';
import type { Env, NodeId, Setting } from '#model/protocol.ts';
import type { SettingNames } from '#model/setting-names.ts';
import { TIMEOUT_SETTINGS } from '#protocols/shared/client/node/settings.ts';
import { settingErrors } from '#protocols/shared/kit/node/setting-error.ts';
import { RAFT_GROUP } from '#protocols/raft/node/group.ts';

export const FILE_LIMITS = { files: 12, bytes: 8_192, textCharacters: 500, chunkServers: 24, metadataServers: 5 };

const count = <K extends string, U extends string = ''>(key: K, value: number, min: number, max: number, unit?: U) =>
  ({ key, kind: 'number', value, min, max, unit: (unit ?? '') as U }) as const;
const time = <K extends string>(key: K, value: number) => count(key, value, 10, 60_000, 'ms');
const choice = <K extends string, const O extends readonly [string, ...string[]]>(key: K, options: O) =>
  ({ key, kind: 'choice', value: options[0], options }) as const;

export const OWN_SETTINGS = [
  choice('redundancy', ['rs-6-3', 'rs-4-2', 'copies']),
  choice('chunker', ['cdc', 'fixed']),
  count('chunkSize', 256, 256, 4_096, 'bytes'),
  choice('hash', ['sha256', 'md5']),
  count('racks', 3, 1, 6),
  count('serversPerRack', 4, 1, 9),
  count('metadataServers', 3, 1, FILE_LIMITS.metadataServers),
  time('chunkHeartbeat', 200),
  count('missedHeartbeats', 3, 1, 1_000, 'heartbeats'),
  time('scrubInterval', 1_000),
  time('collectInterval', 500),
  { ...time('uploadTimeout', 2_000), expiry: { note: 'upload-expired' } },
] as const satisfies readonly Setting[];

const LOG_SETTINGS: readonly string[] = ['electionTimeout', 'heartbeat', 'snapshotEvery', 'diskLatency', 'strictFsync'];

export const FILE_STORE_SETTINGS: readonly Setting[] = [
  ...OWN_SETTINGS,
  ...TIMEOUT_SETTINGS,
  ...RAFT_GROUP.settings.filter(({ key }) => LOG_SETTINGS.includes(key)),
];

type ValueOf<S> = S extends { readonly options: readonly (infer O)[] } ? O : number;
type Values = { readonly [S in (typeof OWN_SETTINGS)[number] as S['key']]: ValueOf<S> } & {
  readonly [key in 'retryAfter' | 'giveUpAfter' | 'electionTimeout' | 'heartbeat' | 'diskLatency']: number;
};

/** The settings with their defaults, and what follows from them. It is plain data. */
export type Layout = Values & {
  /** Three copies are the code with one data part and two parity parts. */
  readonly code: ErasureCode;
  /** The number of parts per chunk. */
  readonly parts: number;
  readonly metadataNodes: readonly NodeId[];
  readonly chunkServers: readonly NodeId[];
  /** The chunk servers of each rack. */
  readonly rackServers: readonly (readonly NodeId[])[];
  /** Each chunk server's index in `rackServers`. */
  readonly rackOf: { readonly [server: NodeId]: number };
};

const DEFAULTS = Object.fromEntries(FILE_STORE_SETTINGS.map(({ key, value }) => [key, value]));

const names = (letter: string, length: number, after = 0): readonly NodeId[] =>
  Array.from({ length }, (_, index) => `${letter}${after + index + 1}`);

export const layoutOf = cachedPerObject((config: Env['config']): Layout => {
  const values = { ...DEFAULTS, ...config } as Values;
  const { racks, serversPerRack } = values;
  const code = REDUNDANCY[values.redundancy];
  const rackServers = Array.from({ length: racks }, (_, rack) => names('s', serversPerRack, rack * serversPerRack));
  return {
    ...values,
    code,
    parts: code.data + code.parity,
    metadataNodes: names('m', values.metadataServers),
    chunkServers: rackServers.flat(),
    rackServers,
    rackOf: Object.fromEntries(rackServers.flatMap((servers, rack) => servers.map((server) => [server, rack]))),
  };
});

/** The value for `Scenario.servers`. */
export function serversFor(config: Env['config']): readonly NodeId[] {
  const { metadataNodes, chunkServers } = layoutOf(config);
  return [...metadataNodes, ...chunkServers];
}

export const isChunkServer = (node: NodeId): boolean => /^s\d+$/.test(node);

/** What can be wrong with the settings. `strings/errors.ts` has the messages. */
export interface SettingProblems {
  tooFewServers(redundancy: string, needed: number, servers: number, names: SettingNames): string;
  tooManyServers(servers: number, limit: number, names: SettingNames): string;
  chunkSizeNotPowerOfTwo(chunkSize: number, names: SettingNames): string;
  uploadTimeoutTooShort(uploadTimeout: number, retryAfter: number, names: SettingNames): string;
  wrongNodes(expected: readonly string[]): string;
}

const settingError = settingErrors<SettingProblems>();

/** Throws a `SettingError` if the file store cannot work with these settings. */
export function checkSettings({ config, servers }: Env): void {
  const { redundancy, parts, chunkServers, chunker, chunkSize, uploadTimeout, retryAfter } = layoutOf(config);
  const { length } = chunkServers;
  if (length < parts) throw settingError('tooFewServers', redundancy, parts, length);
  if (length > FILE_LIMITS.chunkServers) throw settingError('tooManyServers', length, FILE_LIMITS.chunkServers);
  if (chunker === 'cdc' && (chunkSize & (chunkSize - 1)) !== 0) throw settingError('chunkSizeNotPowerOfTwo', chunkSize);
  if (uploadTimeout < 2 * retryAfter) throw settingError('uploadTimeoutTooShort', uploadTimeout, retryAfter);
  if (servers.join() !== serversFor(config).join()) throw settingError('wrongNodes', serversFor(config));
}
