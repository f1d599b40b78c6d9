/** Reads one line of a proxy section. */
import { notice, refuse, suggestion, wordsOf } from '#balancing/config/parsed.ts';
import { substituteIn } from '#balancing/hash-key.ts';
import { MAX_CHOICES, MAX_VALUE } from '#balancing/limits.ts';
import { HASH_FUNCTIONS, type Algorithm, type Pool, type RetryCondition } from '#balancing/pool.ts';
import {
  ACTIONS,
  DIRECTIVES,
  GLOBALS,
  OPTIONS,
  OTHER_SECTIONS,
  REMOVED,
  SERVER_KEYWORDS,
  TIMEOUTS,
} from './keywords.ts';
import { list, type Reason, type Section } from './section.ts';
import { readDefaultServer, readServer, readServerTemplate } from './servers.ts';
import { isUnknown, readInteger, readTime, textOf, type Origin, type Statement } from './syntax.ts';

type Reader = (section: Section, statement: Statement, origin: Origin) => void;

function requireOneOf<T extends string>({ line, words }: Statement, at: number, known: readonly T[]): T {
  const word = words[at] ?? '';
  return known.find((one) => one === word) ?? refuse(line, (s) => s.wrong.oneOf(word, words[0]!, known));
}

function refuseForm(statement: Statement, example: string): never {
  return refuse(statement.line, (s) => s.wrong.invalid(textOf(statement), example));
}

/** Newer versions add keywords, so one is refused only if it is misspelt, or belongs somewhere else or to nginx. */
function readUnknown({ line, words }: Statement, word: string, known: Iterable<string>, prefix = ''): Reason {
  const nearest = suggestion(word, known);
  const isMisplaced = [GLOBALS, SERVER_KEYWORDS, OPTIONS, DIRECTIVES, READERS].some(
    (one) => one.has(word) || one.has(`${word}=`),
  );
  const mayBeNew = nearest === null && !isMisplaced && /^[a-z][a-z\d-]+$/.test(word) && !/[;{]$/.test(words.at(-1)!);
  return mayBeNew ? 'unknownKeyword' : refuse(line, (s) => s.wrong.unknownDirective(prefix + word, nearest));
}

const PLAIN_ALGORITHMS = new Map<string, Algorithm>([
  ['roundrobin', 'round-robin'],
  ['static-rr', 'static-round-robin'],
  ['leastconn', 'least-connections'],
  ['first', 'first'],
]);
const BALANCE_WORDS = [...PLAIN_ALGORITHMS.keys(), ...wordsOf('source uri url_param hdr(name) random hash rdp-cookie')];

/** The sample expressions of `balance hash` that the lab's requests have a value for. */
const SAMPLES = new Map(
  Object.entries({
    src: '$binary_remote_addr',
    path: '$uri',
    pathq: '$request_uri',
    url: '$request_uri',
    query: '$args',
  }),
);

function uriKey(statement: Statement, origin: Origin): string {
  const { words } = statement;
  const limits = new Map<string, string>();
  let variable = 'uri';
  for (let at = 2; at < words.length; at += 1) {
    const keyword = requireOneOf(statement, at, ['len', 'depth', 'path-only', 'whole']);
    if (keyword === 'whole') variable = 'request_uri';
    else if (keyword !== 'path-only')
      limits.set(keyword, ` ${keyword}=${readInteger(words[(at += 1)] ?? '', { ...origin, keyword }, 1)}`);
  }
  return limits.size === 0 ? `$${variable}` : `\${${variable}${[...limits.values()].join('')}}`;
}

/** The key of a hashing algorithm, written with nginx's variables. */
function hashKey(statement: Statement, origin: Origin): string {
  const [, method = '', argument] = statement.words;
  const variable = (prefix: string, name: string): string => `$${prefix}_${name.replace(/\W/g, '_')}`;
  if (method === 'source') return '$remote_addr';
  if (method === 'uri') return uriKey(statement, origin);
  if (method === 'url_param') return variable('arg', argument ?? refuseForm(statement, 'balance url_param userid'));
  if (/^rdp-cookie(?:\(.+\))?$/.test(method)) return '$cookie_rdp';
  if (method === 'hash') {
    const parameter = /^(?:url_param|urlp)\((\w+)\)$/.exec(argument ?? refuseForm(statement, 'balance hash path'))?.[1];
    return parameter === undefined ? (SAMPLES.get(argument!) ?? '$sample') : variable('arg', parameter);
  }
  const header = /^hdr\((.+)\)$/.exec(method)?.[1] ?? requireOneOf(statement, 1, BALANCE_WORDS);
  if (argument !== undefined) requireOneOf(statement, 2, ['use_domain_only']);
  return variable('http', header.toLowerCase());
}

const readBalance: Reader = (section, statement, origin) => {
  const { pool } = section;
  const method = statement.words[1] ?? 'roundrobin';
  const random = /^random(?:\((.*)\))?$/.exec(method);
  let reason: Reason | 'none' = 'none';
  if (random !== null) {
    const draws = random[1] || '2';
    if (!/^0*[1-9]\d*$/.test(draws)) refuseForm(statement, 'balance random(2)');
    if (Number(draws) > MAX_CHOICES) refuse(statement.line, (s) => s.wrong.range(method, 1, MAX_CHOICES));
    pool.algorithm = Number(draws) === 1 ? 'random' : 'two-choices';
    pool.choices = Math.max(2, Number(draws));
  } else if (PLAIN_ALGORITHMS.has(method)) pool.algorithm = PLAIN_ALGORITHMS.get(method)!;
  else if (method === 'sticky' || method === 'log-hash') [pool.algorithm, reason] = ['round-robin', 'algorithm'];
  else {
    pool.hashKey = hashKey(statement, origin);
    pool.algorithm = method === 'source' ? 'source-hash' : 'hash';
    const substitute = substituteIn(pool.hashKey);
    if (substitute !== null) reason = `${substitute}Key`;
  }
  section.balance = statement;
  list(section, statement, reason, 'balance');
};

const readHashType: Reader = (section, statement) => {
  const { words } = statement;
  section.isConsistent = requireOneOf(statement, 1, ['map-based', 'consistent']) === 'consistent';
  const name = words.length > 2 ? requireOneOf(statement, 2, [...HASH_FUNCTIONS, 'none']) : 'sdbm';
  if (words.length > 3) requireOneOf(statement, 3, ['avalanche']);
  section.pool.hashFunction = name === 'none' ? 'sdbm' : name;
  // Consistent hashing implies the avalanche step unless a function is named.
  section.pool.hashAvalanche = words.length > 3 || (section.isConsistent && words.length === 2);
  list(section, statement, name === 'none' ? 'option' : 'none', 'hash-type');
};

const statuses = (list: string): RetryCondition[] => wordsOf(list) as RetryCondition[];
const RETRY_CONDITIONS = new Map<string, readonly RetryCondition[]>([
  ['none', []],
  ['conn-failure', ['connect-error', 'connect-timeout']],
  ['empty-response', ['reset']],
  ['junk-response', []],
  ['response-timeout', ['timeout']],
  ['0rtt-rejected', []],
  ...statuses('401 403 404 408 421 425 429 500 501 502 503 504').map((status) => [status, [status]] as const),
  ['all-retryable-errors', ['connect-error', 'connect-timeout', 'reset', 'timeout', ...statuses('500 502 503 504')]],
]);

const readRetryOn: Reader = (section, statement) => {
  const { pool } = section;
  const { words } = statement;
  section.retryOn = statement;
  if (words.length === 1 || (words.length > 2 && words.includes('none')))
    refuseForm(statement, 'retry-on conn-failure 503');
  const known = [...RETRY_CONDITIONS.keys()];
  pool.retryOn = [
    ...new Set(words.slice(1).flatMap((_, at) => RETRY_CONDITIONS.get(requireOneOf(statement, at + 1, known))!)),
  ];
};

const TIMEOUT_FIELDS = new Map<string, keyof Pool & `${string}TimeoutMs`>([
  ['connect', 'connectTimeoutMs'],
  ['server', 'responseTimeoutMs'],
  ['queue', 'queueTimeoutMs'],
  ['check', 'checkTimeoutMs'],
]);

const readTimeout: Reader = (section, statement, origin) => {
  const kind = requireOneOf(statement, 1, [...TIMEOUTS.keys()]);
  if (statement.words.length !== 3) refuseForm(statement, `timeout ${kind} 5s`);
  const time = readTime(statement.words[2]!, { ...origin, keyword: `timeout ${kind}` });
  const field = TIMEOUT_FIELDS.get(kind);
  if (field !== undefined) section.pool[field] = time;
  list(section, statement, TIMEOUTS.get(kind)!, `timeout ${kind}`);
};

/** Also reads `no option …` and `default option …`. */
const readOption: Reader = (section, statement, origin) => {
  const isOn = statement.words[0] === 'option';
  const [keyword, name = '', value] = statement.words.slice(isOn ? 0 : 1);
  if (keyword === 'log') return;
  if (keyword !== 'option') refuseForm(statement, 'no option redispatch');
  const reason = OPTIONS.get(name) ?? readUnknown(statement, name, OPTIONS.keys(), 'option ');
  const { pool } = section;
  if (name === 'allbackups') pool.allBackups = isOn;
  if (name === 'abortonclose') {
    pool.abortOnClose = isOn;
    section.statesAbort = statement.words[0] !== 'default';
  }
  // These three options replace each other.
  if (/^(?:httpclose|http-server-close|http-keep-alive)$/.test(name))
    section.closingOption = isOn ? name : section.closingOption === name ? null : section.closingOption;
  if (name === 'redispatch')
    pool.redispatch = !isOn
      ? 0
      : value === undefined
        ? -1
        : readInteger(value, { ...origin, keyword: 'option redispatch' });
  // The last kind of check wins. All but `tcp-check` need a response from the application.
  const isCheck = name === 'httpchk' || reason === 'check';
  if (isCheck) pool.checkKind = isOn && name !== 'tcp-check' ? 'http' : 'connect';
  list(section, statement, isOn || reason === 'unknownKeyword' ? reason : 'none', isCheck ? 'check' : `option ${name}`);
};

const readRule: Reader = (section, statement) => {
  const [keyword, ...rest] = statement.words;
  if (rest[0] === 'inspect-delay') return;
  const action = (rest[keyword!.startsWith('tcp-') ? 1 : 0] ?? '').split('(')[0]!;
  if (/^disable-l7-retry if (?:METH_POST|\{ method POST \})$/.test(rest.join(' ')))
    section.pool.retryNonIdempotent = false;
  else list(section, statement, action.startsWith('lua.') ? 'script' : (ACTIONS.get(action) ?? 'unknownKeyword'));
};

const READERS = new Map<string, Reader>(
  Object.entries({
    server: readServer,
    'server-template': readServerTemplate,
    'default-server': readDefaultServer,
    balance: readBalance,
    'hash-type': readHashType,
    'retry-on': readRetryOn,
    timeout: readTimeout,
    option: readOption,
    no: readOption,
    default: readOption,
    'http-request': readRule,
    'http-response': readRule,
    'http-after-response': readRule,
    'tcp-request': readRule,
    'tcp-response': readRule,
    'hash-balance-factor'({ pool }, statement, origin) {
      pool.hashBalanceFactor = readInteger(
        statement.words[1] ?? refuseForm(statement, 'hash-balance-factor 150'),
        origin,
        0,
      );
      if (pool.hashBalanceFactor > 0 && pool.hashBalanceFactor <= 100) refuseForm(statement, 'hash-balance-factor 150');
    },
    retries({ pool }, statement, origin) {
      if (statement.words.length !== 2) refuseForm(statement, 'retries 3');
      pool.tries = 1 + Math.max(0, readInteger(statement.words[1]!, origin, -MAX_VALUE, MAX_VALUE - 1));
    },
    mode(section, statement) {
      if (statement.words.length > 2) refuseForm(statement, 'mode http');
      section.mode = requireOneOf(statement, 1, ['http', 'tcp', 'log', 'spop']);
    },
    // Each of the lab's requests is the first on its client's connection, and only `always` reuses a connection for those.
    'http-reuse'(section, statement) {
      const strategy = requireOneOf(statement, 1, ['never', 'safe', 'aggressive', 'always']);
      section.pool.keepAlive = strategy === 'always';
      list(section, statement, strategy === 'aggressive' ? 'firstRequests' : 'none', 'http-reuse');
    },
    cookie(section, statement) {
      const { words } = statement;
      if (words.length === 1) refuseForm(statement, 'cookie SERVERID insert indirect');
      for (let at = 2; at < words.length; at += 1)
        if (COOKIE_ATTRIBUTES.includes(requireOneOf(statement, at, [...COOKIE_OPTIONS, ...COOKIE_ATTRIBUTES]))) at += 1;
      section.cookie = statement;
      section.hasDynamicCookies = words.includes('dynamic');
      list(
        section,
        statement,
        words.includes('maxidle') || words.includes('maxlife') ? 'stickyException' : 'none',
        'cookie',
      );
    },
    stick(section, statement) {
      requireOneOf(statement, 1, ['on', 'match', 'store-request', 'store', 'store-response']);
      if (statement.words.length === 2) refuseForm(statement, 'stick on src');
      section.stickRules.push(statement);
    },
  } satisfies Record<string, Reader>),
);

const BACKEND_ONLY = /^(?:balance|hash-type|retries|cookie|stick)$/;
const COOKIE_OPTIONS = wordsOf('rewrite insert prefix indirect nocache postonly preserve httponly secure dynamic');
const COOKIE_ATTRIBUTES = wordsOf('domain maxidle maxlife attr');

export const isProxySetting = (keyword: string): boolean =>
  READERS.has(keyword) && keyword !== 'no' && keyword !== 'default';

/** The keywords that HAProxy refuses in each kind of section. */
const MISPLACED = new Map([
  ['defaults', /^(?:server|server-template|bind|use_backend|stick|stick-table)$/],
  ['frontend', /^(?:server|server-template|default-server|retry-on)$/],
]);

function readUnmodelled(section: Section, statement: Statement): void {
  const { line, words } = statement;
  const [keyword = '', second] = words;
  if (REMOVED.test(keyword)) refuse(line, (s) => s.wrong.removed(keyword));
  const known = [...READERS.keys(), ...DIRECTIVES.keys(), 'backend', 'frontend', 'listen', 'defaults'];
  const reason = DIRECTIVES.get(keyword) ?? readUnknown(statement, keyword, [...known, ...OTHER_SECTIONS.keys()]);
  if (keyword.endsWith('_backend')) section.routes.push(statement);
  if (keyword === 'stick-table') section.stickTable = statement;
  section.checkConnects ||= keyword === 'external-check' || (reason === 'check' && second === 'connect');
  // What a check sends does not matter, as long as a healthy server passes it.
  const isHarmless =
    keyword === 'http-check' &&
    /^(?:send|send-state|comment|expect status 200)$/.test(
      second === 'expect' ? words.slice(1).join(' ') : (second ?? ''),
    );
  const isCompression = keyword === 'filter' && second === 'compression';
  const kind = keyword === 'bind' && words.includes('maxconn') ? 'limit' : reason;
  list(section, statement, isHarmless || isCompression ? 'none' : kind, keyword === 'maxconn' ? keyword : '');
}

/** Whether a variable or a placeholder hides a value that the line's reader needs. */
function isUnreadable({ words }: Statement): boolean {
  const [keyword = '', second] = words;
  if (!READERS.has(keyword) || /server|-re(?:quest|sponse)$/.test(keyword)) return false;
  if (keyword === 'option' && second !== 'redispatch') return isUnknown(second);
  return words.slice(keyword === 'cookie' ? 2 : 1).some(isUnknown);
}

/** Matches a line that goes on after all the words that its reader uses. */
const TOO_LONG =
  /^(?:balance (?:roundrobin|static-rr|leastconn|first|source|random\S*)|hash-balance-factor \S+|http-reuse \S+|hash-type \S+ \S+ \S+|option (?:allbackups|abortonclose|httpclose|http-server-close|redispatch \S+)) /;

export function readDirective(section: Section, statement: Statement): void {
  const { line, words } = statement;
  const keyword = words[0]!;
  if (MISPLACED.get(section.kind)?.test(keyword))
    refuse(line, (s) => s.wrong.misplaced(keyword, /bind|use_/.test(keyword) ? 'frontend' : 'backend'));
  if (section.kind === 'frontend' && BACKEND_ONLY.test(keyword))
    return void section.warnings.push(notice(line, textOf(statement), (s) => s.warnings.ignoredInFrontend));
  if (isUnknown(keyword)) refuse(line, (s) => s.wrong.template);
  if (isUnreadable(statement)) {
    if (keyword === 'mode') section.mode = null;
    return list(section, statement, 'none', keyword);
  }
  if (TOO_LONG.test(textOf(statement))) list(section, statement, 'extraWords');
  (READERS.get(keyword) ?? readUnmodelled)(section, statement, { line, keyword, warnings: section.warnings });
}
