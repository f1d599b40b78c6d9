/**
 * What a protocol file imports from 'consensus-lab'. This file must not import anything, because its text is loaded into
 * the sandbox, and its declarations are published with the library's.
 */

/** A client's request. It is plain data, so it can be kept in a log or forwarded to another server. */
export interface ClientRequest<C = any> {
  readonly client: string;
  readonly seq: number;
  readonly command: C;
}

/** The commands that clients send. If `execute` is given, the replies are checked for linearizability against it. */
export interface Application<S = any, C = any> {
  readonly commands: readonly string[];
  readonly initial?: S;
  execute?(state: S, command: C): readonly [next: S, result: any];
}

export type KeyValueCommand =
  | { readonly op: 'get'; readonly key: string }
  | { readonly op: 'put' | 'append'; readonly key: string; readonly value: string }
  | { readonly op: 'cas'; readonly key: string; readonly old: string; readonly new: string }
  | { readonly op: 'delete'; readonly key: string };

export type KeyValueData = { readonly [key: string]: string };

/**
 * A key-value store. The result is the value or null for get, null for put and append, whether it swapped for cas, and
 * whether the key existed for delete.
 */
export const keyValue: Required<Application<KeyValueData, KeyValueCommand>> = {
  commands: [],
  initial: {},
  execute(data, command) {
    const { key } = command;
    const old = Object.hasOwn(data, key) ? data[key]! : null;
    switch (command.op) {
      case 'get':
        return [data, old];
      case 'put':
        return [{ ...data, [key]: command.value }, null];
      case 'append':
        return [{ ...data, [key]: (old ?? '') + command.value }, null];
      case 'cas':
        return old === command.old ? [{ ...data, [key]: command.new }, true] : [data, false];
      case 'delete':
        return [Object.fromEntries(Object.entries(data).filter(([other]) => other !== key)), old !== null];
      default:
        throw new Error(`keyValue.execute needs the command of a request, but got ${JSON.stringify(command)}`);
    }
  },
};

type Typed<M> = { [T in keyof M & string]: { type: T } & M[T] }[keyof M & string];

/** A server, as its handlers see it. */
export interface Server<S = any, M = any> {
  /** Change it freely. It must stay plain JSON data. */
  readonly state: S;
  readonly id: string;
  readonly servers: readonly string[];
  readonly others: readonly string[];
  readonly majority: number;
  /** True if this server may lie in this run. The lab then ignores its decisions and its state. */
  readonly isByzantine: boolean;
  /**
   * A message to the server itself skips the network and is handled right after the current handler. The picture shows
   * the `label` under the message's type.
   */
  send(to: string | readonly string[], message: Typed<M>, label?: string): void;
  /** The timer fires once, between `min` and `max` ms from now. Setting it again replaces it. */
  setTimer(name: string, min: number, max?: number): void;
  cancelTimer(name: string): void;
  /** Writes the `persistent` fields to disk, with an fsync. A server can crash between any two of these calls. */
  persist(): void;
  reply(request: ClientRequest, result?: unknown): void;
  /** Tells the client that the request was not executed, and which server to try. Null means any other server. */
  redirect(request: ClientRequest, to: string | null): void;
  /** Reports a decision. The property Agreement is violated if two decisions for one slot differ. */
  decide(slot: number, value: unknown): void;
  /** False while the user has switched this rule off. */
  enabled(rule: string): boolean;
  /**
   * Gives this step its sentence in the rounds, as in `explain('{node} {votes|vote} for {from}.', { from })`. With both
   * forms of the verb, steps that differ only in their subject share a sentence. The value `title` names the round.
   * Null leaves the step out, unless another call explains it.
   */
  explain(sentence: string | null, values?: { readonly title?: string; readonly [name: string]: unknown }): void;
  /** Shows which servers this one has counted so far. By default, it needs a majority of all servers. `label` says what for. */
  quorum(counted: readonly string[], need?: number, of?: number, label?: string): void;
}

export type Fault = 'crash' | 'pause' | 'partition' | 'latency' | 'loss' | 'duplication';

/** A run that the page offers and that `verify` plays as a test. */
export interface Scenario {
  /** Timed actions, one per line, such as `500ms crash leader`. */
  readonly plan: string;
  /** By default, a test ends 5 s after the plan's last line. */
  readonly until?: number;
  readonly servers?: number;
  readonly off?: readonly string[];
  /** The servers that lie in this run. By default they are the first ones, as many as the protocol's `byzantine`. */
  readonly byzantine?: readonly string[];
  /** A goal that the run must reach, such as `c2.1 = ok 1`. See docs/exercises.md. */
  readonly expect?: string;
  /** The property that the run is meant to violate. Without it, all properties must hold. */
  readonly violates?: string;
  /** Shown when the test fails. */
  readonly hint?: string;
  /** One sentence that tells readers what to watch for. */
  readonly about?: string;
}

/** The default export of a file of tests. An entry is a scenario, a number of random runs, or a search. */
export interface Tests {
  readonly [title: string]:
    | Scenario
    | {
        readonly random: number;
        readonly faults?: readonly Fault[];
        /** Instead of ordinary faults, the servers take turns to fire their timer `election`. Made for Raft. */
        readonly elections?: boolean;
        readonly hint?: string;
      }
    | {
        /** A search of plain `verify`: crash points in these tests' scenarios, overlapping requests, or model checking. */
        readonly search: 'crashes' | 'races' | 'model';
        readonly faults?: readonly Fault[];
        readonly hint?: string;
      };
}

export interface Protocol<S = any, M = any> {
  readonly name: string;
  /** Fixes the size of the cluster. Without it, the cluster starts with 3 servers, and some random tests use 5. */
  readonly servers?: number;
  initialState(): S;
  /** The fields that `persist()` writes. A crash resets all others. */
  readonly persistent?: readonly (keyof S & string)[];
  /** Runs on the first start and after every crash. */
  start?(node: Server<S, M>): void;
  request?(node: Server<S, M>, request: ClientRequest): void;
  readonly messages?: { readonly [T in keyof M & string]: (node: Server<S, M>, message: M[T], from: string) => void };
  readonly timers?: { readonly [name: string]: (node: Server<S, M>) => void };
  readonly application?: Application;
  /** Clients resend a write that gets no reply, so servers must detect duplicates. By default it is sent only once. */
  readonly clientRetries?: boolean;
  /** The faults that the protocol is meant to tolerate, which are the ones that random tests inject. The default is all. */
  readonly faults?: readonly Fault[];
  /**
   * How many servers may stay down for good. `eventually` and Progress must hold all the same, and tests crash that many.
   * If `faults` lacks `crash`, no crashed server ever restarts.
   */
  readonly maxDown?: number;
  /** Every link delivers its messages in order, and at most once. Faults can still lose them. */
  readonly fifo?: boolean;
  /** The number of servers that may lie. Clients then wait for one more matching reply than that. */
  readonly byzantine?: number;
  /** Adds the property Progress: after this many ms without a fault, every new request must succeed. */
  readonly recoversWithin?: number;
  /** The term in which this server considers itself leader, or null. */
  leads?(node: Server<S, M>): number | null;
  /**
   * Checked on the running servers at every event, once all have started. `Date.now()` is the run's time. Return true, or
   * false or a sentence that says what is wrong.
   */
  readonly properties?: { readonly [name: string]: (servers: { readonly [id: string]: S }) => boolean | string };
  /** Like `properties`, but they must hold only from `recoversWithin` ms (or 1,000) after the last fault and request. */
  readonly eventually?: Protocol<S, M>['properties'];
  /** Safety rules that users can switch off, each with a description. */
  readonly rules?: { readonly [rule: string]: string };
  readonly scenarios?: { readonly [title: string]: Scenario };
  /** Draws the servers in a row or a circle, each linked to the next. They can still send to any server. */
  readonly layout?: 'chain' | 'ring';
  /** A server that manages the others. The picture leaves it out of the chain or ring, and out of the logs. */
  readonly controller?: string;
  /** The number that the picture gives to `log[0]`. The default is 1. */
  readonly firstIndex?: 0 | 1;
  /** What the picture shows beside the server. */
  display?(node: Server<S, M>): Display;
}

export interface Display {
  readonly role?: string;
  readonly term?: number;
  readonly badges?: readonly string[];
  /** The server that this one is linked to, or null for none, if that differs from the `layout`. */
  readonly next?: string | null;
}

/** Returns its argument. It exists so that editors can infer the types of the handlers. */
export function protocol<S extends object, M = any>(definition: Protocol<S, M>): Protocol<S, M> {
  return definition;
}
