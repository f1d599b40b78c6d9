/**
 * Runs one handler of the user's protocol. `protocols/own/node/server.ts` sends the input and reads the result. The code
 * avoids array destructuring and for-of loops, because iterators are slow in QuickJS.
 */
import { mistakes } from '#hosts/own/strings/mistakes.ts';
import type { ClientRequest, Protocol, Server } from '#protocols/own/api.ts';
import { ambient, resetAmbient } from './ambient.ts';
import { requireJson, toJson } from './json.ts';
import { PLAIN, type State, type StateCodec } from './state-codec.ts';

const MAX_SELF_MESSAGES = 100;
/** The kernel's limit. Checking it here as well gives the error a line. */
const MAX_EFFECTS = 1_000;

type Message = { readonly type: string };
type Cluster = Pick<Server, 'id' | 'servers' | 'others' | 'isByzantine'> & { readonly off: readonly string[] };
type Event =
  | { readonly type: 'start' }
  | { readonly type: 'timer'; readonly timer: string }
  | { readonly type: 'request'; readonly request: ClientRequest }
  | { readonly type: 'message'; readonly from: string; readonly message: Message };

/** Records a write to disk, and returns its number within the step. */
type Write = (disk: State) => number;

type StepInput = readonly [clock: number, cluster: Cluster, event: Event];

/** Returns lines: the new state (empty if it has not changed), what else the step did, and each state that it persisted. */
export function step(
  protocol: Protocol,
  { 0: clock, 1: cluster, 2: event }: StepInput,
  saved: string,
  codec: StateCodec = PLAIN,
): string {
  const self = cluster.id;
  resetAmbient(self, clock);
  const state: State =
    event.type === 'start' ? { ...protocol.initialState(), ...codec.parse(saved) } : codec.parse(saved);
  const toSelf: string[] = [];
  const disks: string[] = [];
  const node = createNode(protocol, cluster, state, toSelf, (disk) => disks.push(`\n${codec.print(disk)}`) - 1);

  if (event.type === 'message') receive(protocol, node, event.message, event.from);
  else if (event.type === 'timer') requireSync(protocol.timers![event.timer]!(node));
  else if (event.type === 'request') requireSync(protocol.request!(node, event.request));
  else requireSync(protocol.start?.(node));
  // The list can grow during the loop.
  for (let i = 0; i < toSelf.length; i++) receive(protocol, node, JSON.parse(toSelf[i]!), self);

  const next = codec.print(state);
  const isSame = next === saved && event.type !== 'start';
  if (!isSame) codec.accept(state, next);
  const effects = ambient.effects.join();
  const persisted = disks.join('');
  const summary = JSON.stringify([protocol.leads?.(node) ?? null, protocol.display?.(node) ?? {}, ambient.usedClock]);
  return [isSame ? '' : next, '\n[', summary, ',[', effects, ']]', persisted].join('');
}

function receive(protocol: Protocol, node: Server, { type, ...body }: Message, from: string): void {
  requireSync(protocol.messages![type]!(node, body, from));
}

function emit(effect: string): void {
  if (ambient.effects.push(effect) > MAX_EFFECTS) throw new Error(mistakes.tooManyEffects(MAX_EFFECTS));
}

function respond(request: ClientRequest | undefined, response: object): void {
  if (typeof request?.client !== 'string' || typeof request.seq !== 'number') throw new Error(mistakes.notARequest);
  emit(JSON.stringify(['reply', request.client, { seq: request.seq, ...response }]));
}

function explain(sentence: string | null, values: unknown = {}): void {
  if (sentence === null) return emit('["explain","",{}]');
  if (typeof sentence !== 'string' || typeof values !== 'object' || values === null || Array.isArray(values))
    throw new Error(mistakes.badSentence);
  const effect = JSON.stringify(['explain', sentence, values]);
  requireJson(values, 'values');
  emit(effect);
}

function createNode(protocol: Protocol, cluster: Cluster, state: State, toSelf: string[], write: Write): Server {
  const { id, servers, others, off, isByzantine } = cluster;
  return Object.freeze({
    state,
    id,
    servers,
    others,
    majority: (servers.length >> 1) + 1,
    isByzantine,
    send(to, message, label) {
      if (typeof message?.type !== 'string') throw new Error(mistakes.noType);
      requireKey(protocol.messages, message.type, 'messages');
      const text = toJson(message, message.type);
      const labelText = typeof label === 'string' ? `,${JSON.stringify(label)}` : '';
      const recipients: readonly string[] = Array.isArray(to) ? to : [to];
      for (let i = 0; i < recipients.length; i++) {
        const one = recipients[i]!;
        if (!servers.includes(one)) throw new Error(mistakes.noServer(String(one)));
        if (one !== id) emit(`["send","${one}",${text}${labelText}]`);
        else if (toSelf.push(text) > MAX_SELF_MESSAGES) throw new Error(mistakes.selfMessages(MAX_SELF_MESSAGES));
      }
    },
    setTimer(name, min, max = min) {
      requireKey(protocol.timers, name, 'timers');
      if (!(min >= 0 && max >= min && max < 2 ** 31)) throw new Error(mistakes.badTimeout(min, max));
      emit(`["setTimer","${name}",${Math.round(min)},${Math.round(max)}]`);
    },
    cancelTimer(name) {
      requireKey(protocol.timers, name, 'timers');
      emit(`["cancelTimer","${name}"]`);
    },
    persist() {
      if (protocol.persistent === undefined) throw new Error(mistakes.nothingPersistent);
      const disk: State = {};
      protocol.persistent.forEach((key) => (disk[key] = state[key]));
      emit(`["persist",${write(disk)}]`);
    },
    reply(request, result = null) {
      requireJson(result, 'result');
      respond(request, { status: 'ok', result });
    },
    redirect(request, to) {
      if (to != null && !servers.includes(to)) throw new Error(mistakes.noServer(String(to)));
      respond(request, { status: 'redirect', leader: to ?? null });
    },
    decide(slot, value) {
      if (!Number.isSafeInteger(slot) || slot < 0) throw new Error(mistakes.badSlot(String(slot)));
      emit(`["decide",${slot},${toJson(value ?? null, 'value')}]`);
    },
    enabled(rule) {
      requireKey(protocol.rules, rule, 'rules');
      return !off.includes(rule);
    },
    explain,
    quorum(counted, need = (servers.length >> 1) + 1, of = servers.length, label) {
      const isInRange =
        Number.isInteger(need) && Number.isInteger(of) && need >= 0 && need <= of && of <= servers.length;
      if (!Array.isArray(counted) || !isInRange) throw new Error(mistakes.badQuorum);
      for (let i = 0; i < counted.length; i++)
        if (!servers.includes(counted[i])) throw new Error(mistakes.noServer(String(counted[i])));
      emit(JSON.stringify(['quorum', counted, need, of, label]));
    },
  } satisfies Server);
}

function requireKey(table: object | undefined, key: string, field: string): void {
  if (table === undefined || !Object.hasOwn(table, key)) throw new Error(mistakes.notDefined(field, key));
}

function requireSync(result: unknown): void {
  if (result instanceof Promise) throw new Error(mistakes.asyncHandler);
}
