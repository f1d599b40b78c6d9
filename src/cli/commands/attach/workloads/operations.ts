/**
 * What a client asks next. It depends on the seed, the client and its own count, and not on timing, so that a seed brings the
 * same messages in each run. Only the offsets of kafka come from what the client was answered.
 */
import { Rng } from '#base/rng.ts';
import { canonical } from '#base/fingerprint.ts';
import { hashOfText } from '#base/prng.ts';
import { at } from '#base/sequence.ts';
import type { Branch } from '#app/run/branch.ts';
import type { NodeId } from '#model/protocol.ts';
import type { Body } from '#protocols/attached/node/json.ts';
import { isProgram } from '#protocols/attached/node/names.ts';
import type { Records } from '#protocols/attached/node/replies.ts';
import { addedBy, isList, type MicroOperation, type Request } from '#protocols/attached/node/requests.ts';
import { workloadOf } from '#protocols/attached/node/state.ts';

/** Added to a value that a request by hand has already used. */
const SPARE = 1_000_000;

/** lin-kv: about so many operations are about one key. Keys come again, since the monitor copies all of them at each write. */
const REGISTER = { operations: 30, keys: 100, values: 5 };

/** Transactions and kafka: so many keys are in use at a time, and after about so many operations one gives way to a new one. */
const TRANSACTION = { keys: 4, operations: 12, steps: 4 };
const LOG = { keys: 2, operations: 30 };

/** So far back a client looks for its last poll of a key, in operations of all clients. */
const POLL_MEMORY = 500;

export class Operations {
  private readonly branch: Branch;
  /** The values that the first `seen` operations have written. */
  private readonly used = new Set<string>();
  private seen = 0;

  constructor(branch: Branch) {
    this.branch = branch;
  }

  /** Dice that are the same for the same question. */
  rng(purpose: string, client: NodeId, count: number): Rng {
    return new Rng(hashOfText(`${purpose} ${client} ${count}`, this.branch.scenario.seed));
  }

  /** A client keeps to one server, as in Maelstrom, unless there are too few clients for that. */
  server(client: NodeId, count: number): NodeId {
    const { clients, servers } = this.branch.scenario;
    const programs = servers.filter(isProgram);
    const turn = clients.length < programs.length ? count * clients.length : 0;
    return programs[(clients.indexOf(client) + turn) % programs.length]!;
  }

  /** `count`: how many requests the client has made. */
  request(client: NodeId, count: number): Body {
    const { clients, config } = this.branch.scenario;
    const rng = this.rng('request', client, count);
    const number = count * clients.length + clients.indexOf(client);
    const workload = workloadOf(config);
    switch (workload) {
      case 'echo':
        return { type: 'echo', echo: `Please echo ${number + 1}` };
      case 'unique-ids':
        return { type: 'generate' };
      case 'broadcast':
        return rng.once(2) ? { type: 'read' } : { type: 'broadcast', message: this.unused(number + 1) };
      case 'g-set':
        return rng.once(2) ? { type: 'read' } : { type: 'add', element: this.unused(number + 1) };
      case 'g-counter':
        return rng.once(2) ? { type: 'read' } : { type: 'add', delta: rng.below(5) };
      case 'pn-counter':
        return rng.once(2) ? { type: 'read' } : { type: 'add', delta: rng.below(10) - 5 };
      case 'lin-kv':
        return registerRequest(rng, count, clients.length);
      case 'txn-list-append':
      case 'txn-rw-register':
        return { type: 'txn', txn: this.transaction(rng, number, workload === 'txn-list-append' ? 'append' : 'w') };
      case 'kafka':
        return this.logRequest(rng, client, number);
    }
  }

  private transaction(rng: Rng, number: number, write: string): readonly MicroOperation[] {
    const { keys, operations, steps } = TRANSACTION;
    return Array.from({ length: 1 + rng.below(steps) }, (_, step) => {
      const key = Math.floor(number / operations) + rng.below(keys);
      return rng.once(2) ? ['r', key, null] : [write, key, this.unused(number * steps + step + 1)];
    });
  }

  private logRequest(rng: Rng, client: NodeId, number: number): Body {
    const keys = Array.from({ length: LOG.keys }, (_, place) => String(Math.floor(number / LOG.operations) + place));
    const kind = rng.below(10);
    if (kind < 5) return { type: 'send', key: rng.pick(keys), msg: this.unused(number + 1) };
    if (kind === 9) return { type: 'list_committed_offsets', keys };
    const polled = keys.map((key) => [key, this.lastPolled(client, key)] as const);
    const processed = polled.filter(([, offset]) => offset !== null);
    if (kind === 8 && processed.length > 0) return { type: 'commit_offsets', offsets: Object.fromEntries(processed) };
    return { type: 'poll', offsets: Object.fromEntries(polled.map(([key, offset]) => [key, (offset ?? -1) + 1])) };
  }

  /** The last offset of a key that a poll has returned to this client. */
  private lastPolled(client: NodeId, key: string): number | null {
    const { operations } = this.branch.histories.at(-1)!;
    for (let place = operations.length - 1; place >= Math.max(0, operations.length - POLL_MEMORY); place--) {
      const { client: asker, command, returned } = at(operations, place)!;
      if (asker !== client || (command as Request).body['type'] !== 'poll' || returned?.outcome !== 'ok') continue;
      const last = (returned.result as Records)[key]?.at(-1);
      if (last !== undefined) return last[0];
    }
    return null;
  }

  private unused(wanted: number): number {
    const { operations } = this.branch.histories.at(-1)!;
    for (; this.seen < operations.length; this.seen++) {
      const { body } = at(operations, this.seen)!.command as Request;
      const steps = isList(body['txn']) ? body['txn'].filter(isList) : [];
      for (const value of [addedBy(body), ...steps.map((step) => step[2])]) this.used.add(canonical(value));
    }
    let value = wanted;
    while (this.used.has(String(value))) value += SPARE;
    return value;
  }
}

/** A client's last operation on a key is a read: it tells the monitor in which order the last writes took effect. */
function registerRequest(rng: Rng, count: number, clients: number): Body {
  const each = Math.max(4, Math.round(REGISTER.operations / clients));
  const key = Math.floor(count / each) % REGISTER.keys;
  const kind = count % each === each - 1 ? 0 : rng.below(3);
  const value = () => rng.below(REGISTER.values);
  if (kind === 0) return { type: 'read', key };
  return kind === 1 ? { type: 'write', key, value: value() } : { type: 'cas', key, from: value(), to: value() };
}
