/** Reads `server`, `server-template` and `default-server` lines. */
import { parseIpAddress } from '#balancing/address.ts';
import { refuse, suggestion } from '#balancing/config/parsed.ts';
import { MAX_POOL_SERVERS } from '#balancing/limits.ts';
import { SERVER_KEYWORDS } from './keywords.ts';
import { MAX_WEIGHT } from './rotation.ts';
import { list, type Section, type ServerDraft } from './section.ts';
import { isUnknown, readInteger, readTime, textOf, type Origin, type Statement } from './syntax.ts';

const KEYWORD_NAMES = [...SERVER_KEYWORDS.keys()].map((keyword) => keyword.replace('=', ''));

export function checkName(name: string, line: number): void {
  if (!/^[\w.:-]+$/.test(name) && !name.includes('$')) refuse(line, (s) => s.wrong.name(name));
}

function readParameter(value: string, origin: Origin): Partial<ServerDraft> {
  const { keyword } = origin;
  switch (keyword) {
    case 'weight':
      return { weight: readInteger(value, origin, 0, MAX_WEIGHT) };
    case 'maxconn':
      return { maxConnections: Math.max(0, readInteger(value, origin)) };
    case 'maxqueue':
      return { maxQueue: Math.max(0, readInteger(value, origin)) };
    case 'rise':
    case 'fall':
    case 'id':
      return { [keyword]: readInteger(value, origin, 1) };
    case 'inter':
      return { checkIntervalMs: readTime(value, origin, 1) };
    case 'slowstart':
      return { slowStartMs: readTime(value, origin) };
    case 'backup':
    case 'no-backup':
      return { backup: keyword === 'backup' };
    case 'check':
    case 'no-check':
      return { check: keyword === 'check' };
    case 'disabled':
    case 'enabled':
      return { down: keyword === 'disabled' };
    case 'cookie':
      return { cookie: value };
    // The section may name a port of its own.
    case 'healthcheck':
      return { healthcheck: value, hasCheckPort: true };
    default:
      return keyword === 'port' || keyword === 'addr' ? { hasCheckPort: true } : {};
  }
}

/** Newer versions add options, so a word that resembles neither a known one nor one of nginx's is only listed. */
const mayBeNewOption = (word: string): boolean =>
  /^[a-z][a-z\d-]+(?:\(\w+\))?$/.test(word) &&
  !/^(?:down|drain|resolve|server)$/.test(word) &&
  suggestion(word, KEYWORD_NAMES) === null;

function readParameters(section: Section, server: ServerDraft, words: readonly string[], line: number): void {
  if (words.some((word) => word.includes('{{') && !isUnknown(word))) refuse(line, (s) => s.wrong.template);
  for (let at = 0; at < words.length; at += 1) {
    const keyword = words[at]!;
    if (isUnknown(keyword) || keyword === '') continue;
    const takesValue = SERVER_KEYWORDS.has(`${keyword}=`);
    const reason = keyword.endsWith('=') ? undefined : SERVER_KEYWORDS.get(takesValue ? `${keyword}=` : keyword);
    if (reason === undefined && mayBeNewOption(keyword)) {
      const next = words[at + 1] ?? '';
      const hasValue = next !== '' && suggestion(next.split('=')[0]!, KEYWORD_NAMES) === null;
      list(section, { line, words: hasValue ? [keyword, words[(at += 1)]!] : [keyword] }, 'unknownKeyword');
      continue;
    }
    if (reason === undefined) {
      const [name = '', value] = keyword.split('=');
      if (value && SERVER_KEYWORDS.has(`${name}=`)) refuse(line, (s) => s.wrong.invalid(keyword, `${name} ${value}`));
      refuse(line, (s) => s.wrong.unknownParameter(keyword, suggestion(name, KEYWORD_NAMES)));
    }
    const value = takesValue ? (words[(at += 1)] ?? '') : '';
    list(section, { line, words: takesValue ? [keyword, value] : [keyword] }, reason);
    if (!isUnknown(value)) Object.assign(server, readParameter(value, { line, keyword, warnings: section.warnings }));
  }
}

export function readDefaultServer(section: Section, { line, words }: Statement): void {
  readParameters(section, section.defaultServer, words.slice(1), line);
  section.defaultServer.id = 0;
}

/** Returns whether a health check can reach the address without being given a port. */
function checkAddress(address: string, line: number): boolean {
  if (/^(?:\/|(?:unix|abnsz?|uxst|sockpair|fd)@)|\$/.test(address)) return true;
  const [, host = '', port] = /^(?:\w+@)?(\[.*\]|.*(?=:)|.*)(?::(.*))?$/.exec(address) ?? [];
  const bare = host.replace(/^\[(.*)\]$/, '$1');
  const isHost = /:|^\d+(?:\.\d+){3,}$/.test(bare) ? parseIpAddress(bare) !== null : /^[\p{L}\p{N}_.*-]*$/u.test(bare);
  // A port with a sign is an offset from the port that the client connected to.
  const isPort = /^(?:[+-]?\d+;?)?$/.test(port ?? '') && !(Number.parseInt(port ?? '', 10) > 65_535);
  if (!isHost || !isPort) refuse(line, (s) => s.wrong.address(address));
  return /^0*[1-9]/.test(port ?? '') || host.startsWith('_');
}

function addServers(
  section: Section,
  names: readonly string[],
  [address, ...parameters]: readonly string[],
  line: number,
): void {
  const hasPort = checkAddress(address!, line);
  const server = { ...section.defaultServer, address: address!, line };
  readParameters(section, server, parameters, line);
  server.hasCheckPort ||= hasPort;
  for (const name of names) {
    checkName(name, line);
    if (section.servers.length === MAX_POOL_SERVERS) refuse(line, (s) => s.wrong.tooManyServers(MAX_POOL_SERVERS));
    const twin = section.servers.find((other) => other.name === name || (server.id > 0 && other.id === server.id));
    if (twin !== undefined)
      refuse(line, (s) => s.wrong.duplicate(twin.name === name ? name : `id ${server.id}`, twin.line));
    section.servers.push({ ...server, name });
  }
}

export function readServer(section: Section, statement: Statement): void {
  const [, name = '', ...rest] = statement.words;
  const isKeyword = KEYWORD_NAMES.includes(rest[0] ?? '') && /[.:]/.test(name);
  if (!rest[0] || isKeyword)
    refuse(statement.line, (s) => s.wrong.invalid(textOf(statement), 'server web1 10.0.0.1:8080'));
  addServers(section, [name], rest, statement.line);
}

/** `server-template web 3 …` and `server-template web 1-3 …` both declare web1, web2 and web3. */
export function readServerTemplate(section: Section, statement: Statement): void {
  const { line, words } = statement;
  const [, prefix = '', range = '', ...rest] = words;
  const [, low = '1', high] = /^(?:(\d{1,9})-)?(\d{1,9})$/.exec(range) ?? [];
  const count = Number(high) - Number(low) + 1;
  if (!(count > 0) || !rest[0])
    refuse(line, (s) => s.wrong.invalid(textOf(statement), 'server-template web 1-3 example.com:8080'));
  const length = Math.min(count, MAX_POOL_SERVERS + 1);
  addServers(
    section,
    Array.from({ length }, (_, at) => `${prefix}${Number(low) + at}`),
    rest,
    line,
  );
}

/** Gives each server without an `id` the lowest free one that is not below its position. */
export function numberServers(servers: readonly ServerDraft[]): void {
  const taken = new Set(servers.map(({ id }) => id));
  let next = 1;
  for (const server of servers) {
    if (server.id === 0) {
      while (taken.has(next)) next += 1;
      server.id = next;
    }
    next += 1;
  }
}
