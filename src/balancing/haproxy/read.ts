/** Finds the backends of an HAProxy file, with what they inherit and the frontends that use them. */
import { ConfigError, inFileOrder, notice, refuse, suggestion, UNNAMED_POOL } from '#balancing/config/parsed.ts';
import type { Notice, ParsedPool } from '#balancing/config/parsed.ts';
import { MAX_FILE_SERVERS } from '#balancing/limits.ts';
import { isConnectFailure, type Pool } from '#balancing/pool.ts';
import { isProxySetting, readDirective } from './directives.ts';
import { GLOBAL_FAMILIES, GLOBALS, OTHER_SECTIONS } from './keywords.ts';
import { isStatic } from './pick.ts';
import { lineageOf, list, listedFor, openSection, type Listed, type Section, type ServerDraft } from './section.ts';
import { checkName, numberServers } from './servers.ts';
import { parseStatements, textOf, type Statement } from './syntax.ts';

interface File {
  /** Keyed by kind and name, in the order of the file. */
  readonly sections: Map<string, Section>;
  lastDefaults: Section | null;
  /** The `global` section, which only a whole file has. */
  global: Section | null;
  /** About lines outside the proxy sections. */
  readonly warnings: Notice[];
  /** The lines there that the lab does not know. They may have been meant for any pool. */
  readonly unread: Notice[];
  /** The `healthcheck` sections, in the order of the file. */
  readonly healthchecks: { readonly name: string; kind?: Pool['checkKind'] }[];
}

function openProxy(file: File, statement: Statement): Section {
  const { line, words } = statement;
  const [kind = '', ...rest] = words;
  const name = rest[0] === 'from' && rest.length === 2 ? '' : (rest.shift() ?? '');
  if (name === '' && kind !== 'defaults') refuse(line, (s) => s.wrong.invalid(kind, `${kind} web`));
  if (rest.length > 1 && (rest[0] !== 'from' || rest.length > 2))
    refuse(line, (s) => s.wrong.invalid(textOf(statement), `${kind} web from base`));
  if (name !== '') checkName(name, line);
  const earlier = kind === 'defaults' ? undefined : file.sections.get(`${kind} ${name}`);
  if (earlier !== undefined) refuse(line, (s) => s.wrong.duplicate(name, earlier.line));
  const parent = rest[0] === 'from' ? (rest[1] ?? '') : null;
  const defaults =
    parent === null
      ? kind === 'defaults'
        ? null
        : file.lastDefaults
      : (file.sections.get(`defaults ${parent}`) ??
        refuse(line, (s) => s.wrong.undefinedName('defaults', parent, null)));
  const section = openSection(kind, name, line, defaults);
  if (rest.length === 1)
    section.warnings.push(
      notice(line, textOf(statement), (s) => (rest[0]!.includes(':') ? s.warnings.needsBind : s.warnings.extraWord)),
    );
  file.sections.set(`${kind} ${name}`, section);
  if (kind === 'defaults') file.lastDefaults = section;
  return section;
}

/** Other sections are skipped, except for the global limits and the types of health checks. */
function readOther(file: File, kind: string, statement: Statement): void {
  const { line, words } = statement;
  const keyword = words[0]!;
  if (kind === 'healthcheck' && keyword === 'type')
    file.healthchecks.at(-1)!.kind = words[1] === 'tcp-check' ? 'connect' : 'http';
  if (kind !== 'global') {
    const header = suggestion(keyword, ['defaults', 'frontend', 'backend', 'listen']);
    if (header !== null)
      file.warnings.push(notice(line, textOf(statement), (s) => s.warnings.notASection(header, kind)));
    if (!OTHER_SECTIONS.get(kind)!.includes(keyword))
      file.unread.push(notice(line, textOf(statement), (s) => s.notModelled.otherSection));
    return;
  }
  if (isProxySetting(keyword)) refuse(line, (s) => s.wrong.misplaced(keyword, 'backend'));
  if (!GLOBAL_FAMILIES.test(keyword)) list(file.global!, statement, GLOBALS.get(keyword) ?? 'unknownKeyword');
  if (keyword === 'nbproc') refuse(line, (s) => s.wrong.removed(keyword));
}

function readSections(statements: readonly Statement[]): File {
  const file: File = {
    sections: new Map(),
    lastDefaults: null,
    global: null,
    warnings: [],
    unread: [],
    healthchecks: [],
  };
  let current: Section | string | null = null;
  let servers = 0;
  for (const statement of statements) {
    const { line, words } = statement;
    const keyword = words[0]!;
    try {
      if (/^(?:defaults|frontend|backend|listen)$/.test(keyword)) current = openProxy(file, statement);
      else if (OTHER_SECTIONS.has(keyword)) {
        current = keyword;
        if (keyword === 'healthcheck') file.healthchecks.push({ name: words[1] ?? '' });
        if (keyword === 'global') file.global ??= openSection(keyword, '', line, null);
      } else if (typeof current === 'string') readOther(file, current, statement);
      else {
        // A fragment can begin in the middle of a backend.
        current ??= openProxy(file, { line, words: ['backend', UNNAMED_POOL] });
        servers -= current.servers.length;
        readDirective(current, statement);
        servers += current.servers.length;
      }
    } catch (error) {
      if (error instanceof ConfigError && words.some((word) => word.endsWith(';')))
        refuse(line, (s) => s.wrong.trailingSemicolon);
      throw error;
    }
    if (servers > MAX_FILE_SERVERS) refuse(line, (s) => s.wrong.tooManyInFile(MAX_FILE_SERVERS));
  }
  const [first] = file.sections.values();
  const isLoose = first !== undefined && first.line === statements[0]!.line && statements[0]!.words[0] !== first.kind;
  if (isLoose && first.servers.length === 0 && file.sections.size > 1)
    refuse(first.line, (s) => s.wrong.misplaced(textOf(statements[0]!), 'backend'));
  return file;
}

interface Route {
  readonly frontend: Section;
  readonly statement: Statement;
}

/** The routes by backend. One whose target is computed per request is filed under null. */
function resolveRoutes({ sections, global }: File): Map<Section | null, Route[]> {
  const routes = new Map<Section | null, Route[]>();
  for (const frontend of sections.values()) {
    if (frontend.kind !== 'frontend' && frontend.kind !== 'listen') continue;
    for (const statement of frontend.routes) {
      const { line, words } = statement;
      const name = words[1] ?? refuse(line, (s) => s.wrong.invalid(words[0]!, `${words[0]} web`));
      const backend = sections.get(`backend ${name}`) ?? sections.get(`listen ${name}`) ?? null;
      if (backend === null && !/[%$]/.test(name)) {
        if (global === null) continue;
        const names = [...sections.values()].filter(({ kind }) => kind === 'backend').map((one) => one.name);
        refuse(line, (s) => s.wrong.undefinedName('backend', name, suggestion(name, names)));
      }
      if (frontend.mode === 'http' && backend?.mode === 'tcp') refuse(line, (s) => s.wrong.modes(name));
      if (!routes.has(backend)) routes.set(backend, []);
      routes.get(backend)!.push({ frontend, statement });
    }
  }
  return routes;
}

/** What a stick rule's sample is for the lab's requests. They all go to the same address and port. */
function stickKeyOf({ words }: Statement): Pool['sticky'] {
  if (words[2] === 'src') return 'source';
  return /^(?:dst|dst_port|[bf]e_(?:id|name)|always_true|(?:int|str)\(\w+\))$/.test(words[2]!)
    ? 'destination'
    : 'cookie';
}

/** Whether a table is so small or short-lived that it forgets clients during a run. */
const forgets = (table: Statement, bySource: boolean): boolean =>
  table.words.includes('expire') || (bySource && /\bsize \d{1,3}(?: |$)/.test(textOf(table)));

/** A backup may share the value of the server that it replaces. */
function listSharedCookies(section: Section): void {
  const seen = new Set<string>();
  for (const { line, name, cookie, backup } of section.servers) {
    if (cookie === null ? !section.hasDynamicCookies : seen.has(cookie) && !backup)
      list(section, { line, words: ['server', name] }, 'cookieValues');
    if (cookie !== null && !backup) seen.add(cookie);
  }
}

function stickinessOf(section: Section): Pool['sticky'] {
  const { stickRules, stickTable, cookie, servers, warnings } = section;
  const tableless = stickRules.find(({ words }) => stickTable === null && !words.includes('table'));
  if (tableless !== undefined) refuse(tableless.line, (s) => s.wrong.noStickTable);
  for (const rule of stickRules)
    list(section, rule, stickKeyOf(rule) === 'cookie' ? 'stickSample' : rule.words.length > 3 ? 'sticky' : 'none');
  const keys = stickRules.map(stickKeyOf);
  if (keys.length > 0 && stickTable !== null && forgets(stickTable, keys.includes('source')))
    list(section, stickTable, 'stickyException');
  const hasCookies = section.hasDynamicCookies || servers.some((server) => server.cookie !== null);
  if (cookie !== null && hasCookies) listSharedCookies(section);
  if (cookie !== null && !hasCookies)
    warnings.push(notice(cookie.line, textOf(cookie), (s) => s.warnings.noCookieValues));
  const storesAndMatches = (key: Pool['sticky']): boolean => {
    const verbs = stickRules.filter((_, at) => keys[at] === key).map(({ words }) => words[1]!);
    return verbs.some((verb) => verb !== 'match') && verbs.some((verb) => !verb.startsWith('store'));
  };
  const byTable = (['destination', 'source'] as const).find(storesAndMatches);
  return byTable ?? ((cookie !== null && hasCookies) || keys.includes('cookie') ? 'cookie' : 'none');
}

/** A fragment may have lost its `defaults`, so it is taken to be HTTP. In a whole file the default is TCP. */
function assumedMode({ global, lastDefaults }: File, frontends: readonly Section[]): string {
  const isWhole = global !== null && lastDefaults === null;
  return isWhole && frontends.every(({ mode }) => mode !== 'http') ? 'tcp' : 'http';
}

/** In TCP mode HAProxy sees no requests, so it has no cookies, reuses no connections and retries only failed connects. */
function dropHttpFeatures(section: Section): void {
  const { pool, cookie, retryOn, warnings } = section;
  const kept = pool.retryOn.filter(isConnectFailure);
  if (cookie !== null) warnings.push(notice(cookie.line, textOf(cookie), (s) => s.warnings.cookieNeedsHttp));
  if (kept.length < pool.retryOn.length)
    warnings.push(notice(retryOn!.line, textOf(retryOn!), (s) => s.warnings.retriesNeedHttp));
  Object.assign(pool, { mode: 'tcp', retryOn: kept, keepAlive: false });
  section.cookie = null;
}

/** A server's `healthcheck` section replaces the backend's check, but the lab has one kind of check per pool. */
function checkKindOf({ healthchecks }: File, { pool, servers, warnings }: Section): Pool['checkKind'] {
  const kindOf = (server: ServerDraft): Pool['checkKind'] =>
    healthchecks.find(({ name }) => name === server.healthcheck)?.kind ?? pool.checkKind;
  const [first, ...others] = servers.filter(({ check }) => check);
  if (first === undefined) return pool.checkKind;
  const other = others.find((server) => kindOf(server) !== kindOf(first));
  if (other !== undefined)
    warnings.push(notice(other.line, `server ${other.name}`, (s) => s.warnings.mixedChecks(first.name)));
  return kindOf(first);
}

function warnOfDefaults(section: Section): void {
  const { kind, name, line, mode, statesAbort, warnings } = section;
  if (!lineageOf(section).some(({ topics }) => topics.has('balance')))
    warnings.push(notice(line, `${kind} ${name}`, (s, names) => s.warnings.defaultAlgorithm(names), 'algorithm'));
  if (mode === 'http' && !statesAbort)
    warnings.push(notice(line, `${kind} ${name}`, (s, names) => s.warnings.defaultAbort(names), 'abortOnClose'));
}

function poolOf(file: File, section: Section): Pool {
  const { pool, balance, servers, warnings } = section;
  if (section.mode === 'tcp') dropHttpFeatures(section);
  if (section.closingOption?.endsWith('close') === true) pool.keepAlive = false;
  const unreachable = servers.find(({ check, hasCheckPort }) => check && !hasCheckPort && !section.checkConnects);
  if (unreachable !== undefined) refuse(unreachable.line, (s) => s.wrong.needsPort(unreachable.address));
  warnOfDefaults(section);
  if (balance !== null && section.mode === 'tcp' && /^(?:uri|url_param|hdr\(.*)$/.test(balance.words[1] ?? '')) {
    warnings.push(notice(balance.line, textOf(balance), (s) => s.warnings.needsHttp));
    pool.algorithm = 'round-robin';
  }
  // In TCP mode, `balance hash` cannot rely on a URI, and HAProxy goes round robin whenever it finds none.
  if (balance !== null && section.mode === 'tcp' && pool.algorithm === 'hash' && /uri|arg/.test(pool.hashKey)) {
    warnings.push(notice(balance.line, textOf(balance), (s) => s.warnings.needsHttp));
    pool.hashKey = '';
  }
  if (section.isConsistent && pool.algorithm.endsWith('hash')) pool.algorithm = 'consistent-hash';
  const slow = servers.find(({ slowStartMs }) => slowStartMs > 0);
  if (slow !== undefined && isStatic(pool))
    warnings.push(notice(slow.line, 'slowstart', (s) => s.warnings.staticSlowStart));
  numberServers(servers);
  return {
    ...pool,
    checkKind: checkKindOf(file, section),
    sticky: stickinessOf(section),
    queueTimeoutMs: pool.queueTimeoutMs || pool.connectTimeoutMs,
    servers: servers.map(
      ({ line: _line, cookie: _cookie, hasCheckPort: _port, healthcheck: _check, ...server }) => server,
    ),
  };
}

/** Some directives matter only with certain algorithms. */
function isRelevant({ kind }: Listed, { algorithm, hashKey, sticky, servers }: Pool): boolean {
  const key = algorithm.endsWith('hash') ? hashKey : '';
  if (kind === 'source') return key.includes('remote_addr') || sticky === 'source';
  if (kind === 'checkTiming') return servers.some(({ check }) => check);
  return kind !== 'rewrite' || /uri|arg/.test(key);
}

/** A frontend shares its `defaults` with backends, but only the limits in them apply to it. */
function listedForClients(frontend: Section): Listed[] {
  return listedFor(frontend).filter(({ kind, line }) => kind === 'limit' || line > frontend.line);
}

/** Returns a test for the lines of these sections in which a variable could change the pool. */
function linesOf(statements: readonly Statement[], sections: readonly Section[]): (line: number) => boolean {
  const headers = new Set(sections.map(({ line }) => line));
  const own = new Set<number>();
  let isOwn = true;
  for (const { line, words } of statements) {
    if (/^(?:defaults|frontend|backend|listen)$/.test(words[0]!) || OTHER_SECTIONS.has(words[0]!))
      isOwn = headers.has(line);
    const isRule = /-re(?:quest|sponse)$/.test(words[0]!);
    const matters = isProxySetting(words[0]!)
      ? !isRule
      : /^(?:no|default|default_backend|(?:pre)?setenv)$/.test(words[0]!);
    if (isOwn && matters) own.add(line);
  }
  return (line) => own.has(line);
}

export function readHaproxy(lines: readonly string[]): ParsedPool[] {
  const { statements, assumed } = parseStatements(lines);
  const file = readSections(statements);
  const routes = resolveRoutes(file);
  const proxies = [...file.sections.values()].filter(({ kind }) => kind === 'backend' || kind === 'listen');
  // A section without servers usually serves statistics or holds a table. It counts only if there is nothing else.
  const withServers = proxies.filter(({ servers }) => servers.length > 0);
  return (withServers.length > 0 ? withServers : proxies.filter(({ kind }) => kind === 'backend')).map((section) => {
    const { kind, name, line, balance } = section;
    const own = routes.get(section) ?? [];
    const frontends = [...new Set(own.map(({ frontend }) => frontend))];
    if (!section.topics.has('mode')) section.mode ??= assumedMode(file, frontends);
    const pool = poolOf(file, section);
    if (pool.servers.length === 0) section.warnings.push(notice(line, `${kind} ${name}`, (s) => s.warnings.noServers));
    const notModelled = (): Notice[] => {
      const around = [section, ...frontends, ...(file.global === null ? [] : [file.global])];
      const isOwnLine = linesOf(statements, around.flatMap(lineageOf));
      const rules = [...own, ...(routes.get(null) ?? [])].map(({ statement }) => statement);
      const conditional = [...rules, ...[section, ...frontends].flatMap((one) => one.routes)].filter(
        ({ words }) => words[0] === 'use_backend',
      );
      return inFileOrder([
        ...[...listedFor(section), ...around.slice(1).flatMap(listedForClients)].filter((listed) =>
          isRelevant(listed, pool),
        ),
        ...file.unread,
        ...conditional.map((rule) => notice(rule.line, textOf(rule), (s) => s.notModelled.routing)),
        ...assumed.filter((one) => one.directive.startsWith('.') || isOwnLine(one.line)),
      ]);
    };
    const warnings = inFileOrder([file, ...lineageOf(section), ...frontends].flatMap((one) => one.warnings));
    const isShadowed = kind === 'listen' && file.sections.has(`backend ${name}`);
    const method = balance?.words.slice(1).join(' ') || 'roundrobin';
    return { name: isShadowed ? `listen:${name}` : name, line, method, pool, notModelled, warnings };
  });
}
