/** A connection that speaks just enough of ZooKeeper's client protocol (zookeeper.jute). */
import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { RequestError, type Caller } from './product.ts';

export const CLIENT_PORT = 2181;
/** Long enough that the session needs no pings. */
export const SESSION_TIMEOUT_MS = 3_600_000;
const OPCODES = { create: 1, delete: 2, getData: 4, setData: 5, getChildren: 8, sync: 9 };

type Field = number | bigint | boolean | string | Buffer;

function encode(field: Field): Buffer {
  if (typeof field === 'boolean') return Buffer.of(Number(field));
  if (typeof field === 'string') return encode(Buffer.from(field));
  if (typeof field === 'object') return Buffer.concat([encode(field.length), field]);
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(field));
  return typeof field === 'number' ? bytes.subarray(4) : bytes;
}

/** Returns the string at the start, and the bytes after it. */
export function decodeString(bytes: Buffer): readonly [string, Buffer] {
  const end = 4 + bytes.readInt32BE();
  return [bytes.toString('utf8', 4, end), bytes.subarray(end)];
}

export class Session {
  readonly socket: Socket;
  /** A server that is behind this zxid refuses the client. */
  lastZxid: bigint;
  #xid = 0;
  #received = Buffer.alloc(0);
  readonly #pending: { resolve(frame: Buffer): void; reject(error: Error): void }[] = [];

  constructor({ server, localAddress }: Caller, lastZxid: bigint) {
    this.lastZxid = lastZxid;
    this.socket = connect({ host: server.address, port: CLIENT_PORT, localAddress, noDelay: true })
      .on('data', (bytes: Buffer) => this.#receive(bytes))
      .on('error', () => this.#rejectPending())
      .on('close', () => this.#rejectPending());
  }

  async open(signal: AbortSignal): Promise<void> {
    await once(this.socket, 'connect', { signal }).catch(() => {
      throw new RequestError('unreachable', 'no connection');
    });
    await this.#exchange([0, this.lastZxid, SESSION_TIMEOUT_MS, 0n, Buffer.alloc(16), false]).catch(() => {
      throw new RequestError(signal.aborted ? 'unreachable' : 'busy', 'no session');
    });
  }

  /** `error` is 0 or one of the codes in KeeperException.java. */
  async call(op: keyof typeof OPCODES, ...fields: readonly Field[]): Promise<{ error: number; body: Buffer }> {
    this.#xid += 1;
    const reply = await this.#exchange([this.#xid, OPCODES[op], ...fields]);
    const zxid = reply.readBigInt64BE(4);
    if (zxid > this.lastZxid) this.lastZxid = zxid;
    return { error: reply.readInt32BE(12), body: reply.subarray(16) };
  }

  #exchange(fields: readonly Field[]): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.#pending.push({ resolve, reject });
      if (this.socket.destroyed) this.#rejectPending();
      else this.socket.write(encode(Buffer.concat(fields.map(encode))));
    });
  }

  #receive(bytes: Buffer): void {
    this.#received = Buffer.concat([this.#received, bytes]);
    while (this.#received.length >= 4) {
      const end = 4 + this.#received.readInt32BE();
      if (this.#received.length < end) return;
      this.#pending.shift()?.resolve(this.#received.subarray(4, end));
      this.#received = this.#received.subarray(end);
    }
  }

  #rejectPending(): void {
    for (const request of this.#pending.splice(0))
      request.reject(new RequestError('lost', 'connection lost or timed out'));
  }
}
