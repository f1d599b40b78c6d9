/** Runs Debian's ZooKeeper. Each key is a znode under the root. */
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import type { Plain } from '#model/protocol.ts';
import { executeOnObject, readMode, type KeyValueCommand } from '#protocols/shared/client/node/key-value.ts';
import { describeData, NOT_SERVING, type Job, type ServerReport } from './job.ts';
import { inspectorOf, RequestError, type Caller, type Product } from './product.ts';
import { waitUntil, type Server } from './server.ts';
import { CLIENT_PORT, decodeString, Session, SESSION_TIMEOUT_MS } from './zookeeper-session.ts';

export const JAVA_OPTIONS = [
  ...'-Xmx128m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData'.split(' '),
  ...'-XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote -XX:-PrintWarnings'.split(' '),
  '--class-path=/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar',
];

const ERRORS = { noNode: -101, badVersion: -103, nodeExists: -110 };
const OPEN_ACL = [1, 31, 'world', 'anyone'];
const ANY_VERSION = -1;
const IMPOSSIBLE_VERSION = 2 ** 31 - 1;
const KEY_PREFIX = 'key-';
const SYNC_LINES = { DIFF: 'Getting a diff', TRUNC: 'Truncating log to get in sync', SNAP: 'Getting a snapshot' };

export class ZooKeeper implements Product {
  readonly loaded = /QuorumPeer - LOOKING/;
  readonly #job: Job;
  readonly #servers: readonly Server[];
  /** Each client's latest session, by the client's address. */
  readonly #sessions = new Map<string, Session>();
  readonly #remarks: string[] = [];

  constructor(job: Job, servers: readonly Server[]) {
    this.#job = job;
    this.#servers = servers;
  }

  prepare(server: Server): readonly string[] {
    const {
      scenario: { config },
      nonVoters,
      scale,
    } = this.#job;
    const typeOf = ({ id }: Server): string => (nonVoters.includes(id) ? 'observer' : 'participant');
    const lines = [
      `tickTime=${Math.round(Number(config['tickTime']) * scale)}`,
      `initLimit=${Number(config['initLimit'])}`,
      `syncLimit=${Number(config['syncLimit'])}`,
      `dataDir=${server.folder}`,
      `clientPort=${CLIENT_PORT}`,
      `maxSessionTimeout=${SESSION_TIMEOUT_MS}`,
      // A global session is a transaction, so inspecting a server would change the next election.
      'localSessionsEnabled=true',
      'standaloneEnabled=false',
      'admin.enableServer=false',
      'preAllocSize=64',
      `peerType=${typeOf(server)}`,
      ...this.#servers.map((peer, index) => `server.${index + 1}=${peer.address}:2888:3888:${typeOf(peer)}`),
    ];
    writeFileSync(`${server.folder}/zoo.cfg`, lines.join('\n'));
    writeFileSync(`${server.folder}/myid`, String(this.#servers.indexOf(server) + 1));
    // The private network has no DNS.
    const properties = ['-Djdk.net.hosts.file=/dev/null', '-Dorg.slf4j.simpleLogger.showDateTime=true'];
    return [
      'java',
      ...JAVA_OPTIONS,
      ...properties,
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      `${server.folder}/zoo.cfg`,
    ];
  }

  async establish(expected: Server): Promise<void> {
    const readModes = () => Promise.all(this.#servers.map((server) => readServerMode(inspectorOf(server))));
    await waitUntil('the first leader', async () => (await readModes()).includes('leader'));
    if ((await this.leads(inspectorOf(expected))) === null)
      this.#remarks.push(`${expected.id} lost the first election, which can happen on a busy machine.`);
  }

  get remarks(): readonly string[] {
    const affected = this.#servers.filter(({ log }) =>
      log.some((line) => /NEWLEADER ACK .* different epoch/.test(line)),
    );
    return [
      ...this.#remarks,
      ...affected.map(
        ({ id }) => `${id} hit ZOOKEEPER-4685, a race that can cost an epoch and once lost an acknowledged write.`,
      ),
    ];
  }

  execute(caller: Caller, command: KeyValueCommand): Promise<Plain> {
    const path = `/${KEY_PREFIX}${encodeURIComponent(command.key)}`;
    const last = this.#sessions.get(caller.localAddress);
    const isConnected = last?.socket.readyState === 'open' && last.socket.remoteAddress === caller.server.address;
    if (!isConnected) last?.socket.destroy();
    const session = isConnected ? last : new Session(caller, last?.lastZxid ?? 0n);
    this.#sessions.set(caller.localAddress, session);
    return withSession(session, caller, async () => {
      if (command.op !== 'get') return write(session, path, command);
      const sync =
        readMode(command, this.#job.scenario.config) === 'sync' ? session.call('sync', '/') : Promise.resolve();
      const [znode] = await Promise.all([read(session, path), sync]);
      return znode?.value ?? null;
    });
  }

  async leads(caller: Caller): Promise<number | null> {
    return (await readServerMode(caller)) === 'leader' ? Number(readEpoch(caller.server)) : null;
  }

  async inspect(caller: Caller): Promise<ServerReport> {
    const role = await readServerMode(caller);
    if (role === undefined) return NOT_SERVING;
    const session = new Session(caller, 0n);
    const data = await withSession(session, caller, () => readAll(session));
    session.socket.destroy();
    if (role === 'leader') return { role, data, epoch: readEpoch(caller.server) };
    const syncs = caller.server.log.flatMap((line) =>
      Object.entries(SYNC_LINES).filter(([, words]) => line.includes(words)),
    );
    return { role, data, sync: syncs.at(-1)?.[0] ?? 'not logged' };
  }
}

/** Opens the session if it is new, and closes it if the work times out. */
async function withSession<T>(session: Session, { signal }: Caller, work: () => Promise<T>): Promise<T> {
  const close = () => session.socket.destroy();
  signal.addEventListener('abort', close);
  try {
    if (session.socket.connecting) await session.open(signal);
    return await work();
  } finally {
    signal.removeEventListener('abort', close);
  }
}

async function readServerMode({ server, localAddress, signal }: Caller): Promise<string | undefined> {
  const socket = connect({ host: server.address, port: CLIENT_PORT, localAddress, signal });
  socket.write('srvr');
  return /Mode: (\w+)/.exec(await text(socket).catch(() => ''))?.[1];
}

function readEpoch({ folder }: Server): string {
  return readFileSync(`${folder}/version-2/currentEpoch`, 'utf8');
}

async function read(session: Session, path: string): Promise<{ value: string; version: number } | null> {
  const { error, body } = await session.call('getData', path, false);
  if (error === ERRORS.noNode) return null;
  if (error !== 0) throw new RequestError('lost', `error ${error}`);
  const [value, stat] = decodeString(body);
  return { value, version: stat.readInt32BE(32) };
}

async function readAll(session: Session): Promise<string> {
  const entries: [string, string][] = [];
  let names: Buffer = (await session.call('getChildren', '/', false)).body.subarray(4);
  while (names.length > 0) {
    const [name, rest] = decodeString(names);
    names = rest;
    const znode = name.startsWith(KEY_PREFIX) ? await read(session, `/${name}`) : null;
    if (znode !== null) entries.push([decodeURIComponent(name.slice(KEY_PREFIX.length)), znode.value]);
  }
  return describeData(entries);
}

/** Reads the znode locally, and then sends one transaction that fails if that read was stale. */
async function write(session: Session, path: string, command: KeyValueCommand): Promise<Plain> {
  const old = await read(session, path);
  const [store, result] = executeOnObject(old === null ? {} : { [command.key]: old.value }, command);
  const [value] = Object.values(store);
  const send = () => {
    if (value === undefined) return session.call('delete', path, old?.version ?? IMPOSSIBLE_VERSION);
    if (old === null) return session.call('create', path, value, ...OPEN_ACL, 0);
    return session.call('setData', path, value, command.op === 'put' ? ANY_VERSION : old.version);
  };
  const { error } = await send();
  if (error === 0 || (error === ERRORS.noNode && old === null)) return result;
  if (Object.values(ERRORS).includes(error)) return write(session, path, command);
  throw new RequestError('lost', `error ${error}`);
}
