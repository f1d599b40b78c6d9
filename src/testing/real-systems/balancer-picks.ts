/** Plays the steps of a measured row against the pickers. The notation is described in balancing/testdata. */
import { readConfig } from '#balancing/config/read.ts';
import {
  ALL_FULL,
  idleServers,
  pick,
  recordClose,
  recordFailure,
  recordStatus,
  startPicker,
} from '#balancing/picker.ts';
import type { PickerState, ServerStatus } from '#balancing/picker.ts';
import type { Pool } from '#balancing/pool.ts';
import type { Draft } from '#model/protocol.ts';

/** The clients' addresses in the measurements, used in turn. */
const SOURCES = `127.0.0.1 127.0.0.200 127.0.1.1 127.0.2.1 127.0.3.7 127.1.0.1 127.5.9.13 127.20.30.40 127.77.1.2
  127.100.200.3 127.200.7.99 127.255.254.1`.split(/\s+/);

/** Turns a row's lines into a file, in which the servers a, b, c … have consecutive ports on 127.0.0.1. */
export function configOfRow(program: string, lines: string, firstPort = 19_001): string {
  const address = (letter: string): string => `127.0.0.1:${firstPort + letter.charCodeAt(0) - 'a'.charCodeAt(0)}`;
  if (program === 'nginx')
    return `upstream u {\n${lines.replace(/server ([a-h])\b/g, (_, letter) => `server ${address(letter)}`).replaceAll('; ', ';\n')};\n}`;
  return `backend u\n${lines.replace(/server ([a-h])\b/g, (line, letter) => `${line} ${address(letter)}`).replaceAll('; ', '\n')}\n`;
}

class Balancer {
  readonly pool: Pool;
  readonly servers: Draft<ServerStatus>[];
  readonly refusing = new Set<number>();
  private readonly letters: readonly string[];
  private readonly fails: number[];
  private state: PickerState;
  private sent = 0;

  constructor(pool: Pool) {
    this.pool = pool;
    this.servers = idleServers(pool);
    this.letters = pool.servers.map(({ address }) => 'abcdefgh'[(Number(address.split(':')[1]) % 100) - 1]!);
    this.fails = pool.servers.map(() => 0);
    this.state = startPicker(pool);
  }

  indexOf(letter: string): number {
    return this.letters.indexOf(letter);
  }

  change(server: number, change: Partial<ServerStatus>): void {
    Object.assign(this.servers[server]!, change);
    this.state = recordStatus(this.pool, this.state, this.servers);
  }

  finish(server: number): void {
    this.servers[server]!.open = 0;
    this.state = recordClose(this.pool, this.state, server);
  }

  /** No time passes, so a server that reaches `max_fails` stays out. */
  private fail(server: number): void {
    const { maxFails } = this.pool.servers[server]!;
    this.state = recordFailure(this.pool, recordClose(this.pool, this.state, server), server);
    this.fails[server]! += 1;
    if (maxFails > 0 && this.fails[server]! >= maxFails && this.servers.length > 1) this.servers[server]!.up = false;
  }

  /** Returns the servers that were tried, followed by the error status or 'queued' if there is no response. */
  send(template: string, isHeld: boolean): string {
    const { pool, servers } = this;
    const request = {
      source: SOURCES[this.sent % SOURCES.length]!,
      uri: template.replaceAll('{n}', String(this.sent)),
    };
    const tried: number[] = [];
    const word = (end: string): string => tried.map((server) => this.letters[server]).join('') + end;
    this.sent += 1;
    while (tried.length < (pool.tries || servers.length)) {
      const { server, state } = pick(pool, this.state, { servers, tried, ...request, session: '', random: 0, now: 0 });
      this.state = state;
      if (server === ALL_FULL) return word('queued');
      if (server < 0) break;
      if (servers[server]!.open >= (pool.servers[server]!.maxConnections || Infinity)) return word('queued');
      tried.push(server);
      if (this.refusing.has(server)) {
        this.fail(server);
        continue;
      }
      if (isHeld) servers[server]!.open += 1;
      else this.state = recordClose(pool, this.state, server);
      return word('');
    }
    return word(pool.product === 'nginx' ? '!502' : '!503');
  }
}

/** Returns one list of words per step that sends requests. */
export function playSteps(config: string, steps: string, uri = '/k{n}'): string[][] {
  const balancer = new Balancer(readConfig(config).pools[0]!.pool);
  return steps.split(', ').flatMap((step) => {
    const [verb = '', object = '', amount] = step.split(' ');
    if (verb === 'get' || verb === 'hold')
      return [Array.from({ length: Number(object) }, () => balancer.send(uri, verb === 'hold'))];
    const server = balancer.indexOf(object);
    if (object === 'refuse') balancer.refusing.add(balancer.indexOf(verb));
    else if (verb === 'finish') balancer.finish(server);
    else if (verb === 'weigh') balancer.change(server, { weight: Number(amount) });
    else balancer.change(server, { up: verb === 'enable' });
    return [];
  });
}

/** One character per request: the server that responded, ! for an error status, or q for a queued request. */
export function outcomes(words: readonly (readonly string[])[]): string {
  const outcome = (word: string): string => (word.includes('!') ? '!' : word.endsWith('queued') ? 'q' : word.at(-1)!);
  return words.map((step) => step.map(outcome).join('')).join(' ');
}
