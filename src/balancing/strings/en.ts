import { formatNumber, joinList } from '#base/english.ts';
import type { SettingNames } from '#model/setting-names.ts';

/** Quotes the user's text, shortened so that a message stays one readable line. */
const q = (text: string): string => `“${(text.length > 60 ? `${text.slice(0, 59)}…` : text).replace(/\s+/g, ' ')}”`;
const or = (words: readonly string[]): string => joinList(words, 'or');
const suggest = (nearest: string | null): string => (nearest === null ? '' : ` Did you mean ${q(nearest)}?`);

export const en = {
  products: { nginx: 'nginx', haproxy: 'HAProxy' },
  atLine: (line: number, text: string) => `Line ${line}: ${text}`,

  /** Mistakes. Each says what is wrong and what to do. */
  wrong: {
    weights: (word: string) => `${q(word)} is not a weight. List one whole number per server, such as 3, 1, 1.`,
    weightTooHigh: (most: number) => `With this balancer and algorithm, a weight can be at most ${most}.`,
    ringTooLarge: (most: number) =>
      `With consistent hashing, the lab supports weights that add up to at most ${formatNumber(most)}. Scale them down.`,
    runSize: (servers: number, most: number) =>
      `A run under load needs 1 to ${most} servers, but this pool has ${servers}. ${servers === 0 ? 'Add' : 'Remove'} some.`,
    retryCondition: (word: string, known: readonly string[]) =>
      `${q(word)} is not a retry condition. Use ${known.join(', ')} or a status code such as 503.`,
    serverId: (id: string, known: readonly string[]) =>
      `There is no server ${q(id)}. Start each entry of the server options with ${or(known)}, as in “s2 backup; s3 maxFails=3”.`,
    serverOption: (word: string, known: readonly string[]) => `${q(word)} is not a server option. Use ${or(known)}.`,
    serverOptionValue: (word: string) =>
      `The server option ${q(word)} has an invalid value. Write it like “maxFails=3”, “failTimeout=500ms” or “check=off”.`,

    tooLarge: (megabytes: number) =>
      `The configuration is larger than ${megabytes} MB. Use only the upstream or backend that you need.`,
    empty: 'The configuration is empty.',
    notText:
      'The file contains NUL characters, so it is binary or UTF-16 without a byte order mark. Save the configuration as UTF-8.',
    noPool: 'No pool of servers was found. Use an nginx “upstream” block, or an HAProxy “backend” or “listen” section.',
    poolsElsewhere:
      'There is no “upstream” block here. It may be in a file that this line includes; use that file, or the output of “nginx -T”.',
    dumpWithoutPool:
      'None of the files in this dump has an “upstream” block, so there is no pool of servers. The lab needs one, even for a single server.',
    includesItself: (path: string) => `This line makes ${q(path)} include itself. Remove it or narrow its wildcard.`,
    includesTooMuch: 'These files include each other too often. Use only the upstream and the server that you need.',
    template: 'This is a template placeholder. Use the file that the template generates.',
    tooManyServers: (most: number) => `The lab supports at most ${most} servers per pool. Remove some of them.`,
    tooManyInFile: (most: number) =>
      `The lab reads at most ${formatNumber(most)} servers per file. Use only the backend that you need.`,
    tooDeep: (most: number) => `Blocks are nested more than ${most} levels deep. Check for missing “}”.`,
    expansion: (most: number) =>
      `The variables in this line expand to more than ${formatNumber(most)} characters. Shorten them.`,
    openQuote: 'This quotation mark is never closed. Add the closing one.',
    afterQuote: 'A space is missing after the closing quotation mark.',
    semicolon: (directive: string, next: number | null) =>
      `A “;” is missing after ${q(directive)}${next === null ? '' : `, so it runs on into line ${next}`}. Add one.`,
    unexpected: (symbol: string) => `This ${q(symbol)} has no directive before it. Remove it.`,
    extraBrace: 'This “}” closes no block. Remove it, or add the missing “{” above.',
    openBlock: (name: string) => `This ${q(name)} block is never closed. Add a “}”.`,
    openUpstream: (text: string) =>
      `The block ${q(text)} cannot be inside an upstream. Close the upstream with “}” first.`,
    needsBlock: (name: string) => `${q(name)} needs a block. Follow it with “{ … }”.`,
    misplaced: (name: string, place: string) => `${q(name)} is not allowed here. Move it into ${q(place)}.`,
    unknownDirective: (name: string, nearest: string | null) =>
      `${q(name)} is not a known directive here.${suggest(nearest) || ' Correct or remove it.'}`,
    unknownParameter: (word: string, nearest: string | null) =>
      `${q(word)} is not a server parameter.${suggest(nearest) || ' Correct or remove it.'}`,
    invalid: (text: string, example: string) => `${q(text)} is not valid. Write it like ${q(example)}.`,
    oneOf: (word: string, directive: string, known: readonly string[]) =>
      `${q(directive)} does not accept ${q(word)}. Use ${or(known)}.`,
    range: (text: string, least: number, most: number) =>
      `${q(text)} is not valid. Use a whole number from ${least} to ${formatNumber(most)}.`,
    time: (text: string) =>
      `${q(text)} is not a valid time. Use a whole number and a unit, such as 500ms or 5s, up to 24d.`,
    wholeSeconds: (text: string) =>
      `${q(text)} is not valid. nginx takes whole seconds here, as in “fail_timeout=10s”.`,
    address: (text: string) =>
      `${q(text)} is not a server address. Write a host and a port, such as 10.0.0.1:8080 or [2001:db8::1]:8080, without a scheme or a path.`,
    needsPort: (text: string) => `${q(text)} needs a port here. Add one, as in 10.0.0.1:8080.`,
    name: (name: string) => `${q(name)} is not a valid name. Use only letters, digits and the characters - _ . :`,
    duplicate: (what: string, line: number) =>
      `${q(what)} is already defined in line ${line}. Rename or remove one of them.`,
    repeated: (name: string, line: number) => `${q(name)} is already set in line ${line}. Remove one of them.`,
    undefinedName: (kind: string, name: string, nearest: string | null) =>
      `There is no ${kind} named ${q(name)} in this file.${suggest(nearest) || ' Add it or correct the name.'}`,
    zeroWeight: 'nginx does not accept “weight=0”. To take the server out, write “down”.',
    commercial: (word: string) => `Open source nginx refuses ${q(word)}, which only NGINX Plus has. Remove it.`,
    noServers: (name: string) => `The upstream ${q(name)} has no servers. Add a line such as “server 10.0.0.1:8080;”.`,
    serversElsewhere: (name: string) =>
      `The servers of ${q(name)} are in another file. Paste them in place of this line.`,
    onlyBackups: (name: string) => `The upstream ${q(name)} has only backup servers. Add one without “backup”.`,
    backupWithMethod: (method: string) => `nginx does not allow “backup” after ${q(method)}. Remove one of them.`,
    upstreamPort: (name: string) =>
      `${q(name)} is an upstream, so it cannot have a port here. Put the port on its servers.`,
    trailingSemicolon: 'HAProxy does not separate directives with “;”. Remove it, and write one directive per line.',
    removed: (name: string) => `HAProxy no longer supports ${q(name)}. Remove it or use its replacement.`,
    noStickTable: 'This rule needs a table. Add a line such as “stick-table type ip size 100k”.',
    modes: (backend: string) =>
      `This frontend is in HTTP mode, but ${q(backend)} is in TCP mode. Add “mode http” to that backend.`,
    openCondition: 'This “.if” is never closed. Add “.endif”.',
    strayCondition: (word: string) => `This ${q(word)} has no “.if” before it. Remove it.`,
  },

  /** The real program accepts these lines, but they may not do what their author meant. */
  warnings: {
    methodRedefined: (line: number) => `This replaces the balancing method in line ${line}.`,
    readAs: (text: string, value: string) => `HAProxy reads ${q(text)} as ${value}.`,
    ignoredInFrontend: 'HAProxy ignores this in a frontend. Move it to the backend.',
    defaultAlgorithm: (names: SettingNames) =>
      `There is no “balance” line, so the lab uses roundrobin. From version 3.3 on, HAProxy’s default is random; for that, set ${names.entry('algorithm', 'two-choices')}.`,
    defaultAbort: (names: SettingNames) =>
      `There is no “option abortonclose”, so the lab keeps requests whose clients have left. From version 3.3 on, HAProxy drops them by default; for that, set ${names.entry('abortOnClose', true)}.`,
    defaultReuse: (names: SettingNames) =>
      `There is no “keepalive”, so the lab reuses no connections. From version 1.29.7 on, nginx reuses them by default; for that, set ${names.entry('keepAlive', 'on')} and ${names.entry('idleConnections', 32)}.`,
    mixedChecks: (first: string) =>
      `The lab has one kind of health check per pool, and checks this server as it does ${q(first)}.`,
    needsHttp: 'This algorithm needs “mode http”. In TCP mode HAProxy falls back to round robin.',
    staticSlowStart: 'HAProxy ignores “slowstart” with this algorithm, because its weights are fixed.',
    noCookieValues: 'No server has a “cookie” value, so sessions are not sticky.',
    cookieNeedsHttp: 'In TCP mode HAProxy ignores cookies, so they do not make sessions sticky. Add “mode http”.',
    retriesNeedHttp: 'In TCP mode HAProxy retries only failed connects. The other conditions need “mode http”.',
    needsBind: 'HAProxy refuses an address here and does not start. Move it to a “bind” line in this section.',
    extraWord:
      'HAProxy refuses anything but “from” and a name after the name of a section. The lab ignores the last word.',
    notASection: (header: string, section: string) =>
      `This does not begin a section, so the lab skips the lines after it as part of ${q(section)}. Did you mean ${q(header)}?`,
    reuseNeedsHeaders: (names: SettingNames) =>
      `Before version 1.29.7, nginx reuses connections only if the location has both “proxy_http_version 1.1” and “proxy_set_header Connection ""”. The lab did not find both, so it reuses none. From 1.29.7 on, reuse is the default; for that, switch on the setting ${names.name('keepAlive')}.`,
    reuseNeedsFastcgi: 'Without “fastcgi_keep_conn on” in the location, no connection is reused.',
    closesConnections:
      'This makes the server close the connection after an ordinary request, so “keepalive” has no effect.',
    noReuse: 'The uwsgi and SCGI protocols cannot reuse connections, so this has no effect.',
    reuseAssumed:
      'The lab does not know this variable, and reuses connections. nginx does not if its value is “close”.',
    noServers: 'This backend has no servers, so HAProxy responds to every request with 503.',
    unused: 'No location in this file passes requests to this upstream. Check the spelling of its name.',
    typographic: 'Curly quotation marks or dashes were read as plain ones. Correct them in the real file.',
  },

  /** Why a directive that affects balancing is not modelled, and what the lab does instead. */
  notModelled: {
    include: 'The lab cannot read other files, so their directives are missing.',
    strayFile: 'No “include” in this dump names this file, so the lab reads only its upstream and server blocks.',
    outside: 'This line is outside the block of text that holds the configuration, so it was not read.',
    placeholder:
      'This looks like a template placeholder, because HAProxy expands only variables in double quotes. The lab uses the default if there is one.',
    variable: 'The lab does not know the value of this variable, and uses the default if there is one.',
    condition: 'The lab cannot evaluate this condition and assumes that it is true.',
    routing: 'Routing rules are not evaluated. The lab sends every request to this pool and lets the algorithm choose.',
    otherLocation:
      'This location uses the pool with other timeouts, retries or connection reuse. The lab uses those of the first location.',
    limit: 'This limit is not applied.',
    rejection: 'Rules that reject, redirect or answer requests are not evaluated.',
    cache: 'There is no cache, so every request reaches a server.',
    fallback: 'Failed requests are not passed on to another location.',
    mirror: 'Requests are not copied.',
    timeout: 'This timeout is not applied.',
    buffering: 'The lab’s requests have no body, so they can always be sent again.',
    abort: 'The lab does not change what happens to a request whose client has left.',
    workers: 'The lab runs one worker. Real workers pick and count separately unless the upstream has a “zone”.',
    zone: 'The lab runs one worker, which behaves like workers that share a zone.',
    connections: 'The lab counts idle connections, but does not close them because of their age or use.',
    firstRequests: 'Each of the lab’s requests comes on a new client connection, so none reuses a server’s connection.',
    dns: 'Names are not resolved. Each name counts as one server that is always known.',
    source: 'The client’s address is not replaced with one from a header.',
    rewrite: 'The URI is hashed as the client sent it.',
    sessionKey:
      'The lab’s requests have no headers or cookies. Under load it hashes the user’s session instead, and a request without one goes round robin.',
    constantKey: 'All of the lab’s requests have the same host, port, scheme and method.',
    leastTime: 'The lab uses peak EWMA, which also compares response times and open requests, but picks differently.',
    module: 'This needs NGINX Plus, a newer nginx or a third-party module, and the lab does not apply it.',
    unknown: 'The lab does not know this directive. nginx refuses it unless a module provides it.',
    unknownKeyword: 'The lab does not know this keyword. HAProxy refuses it unless its version has it.',
    streamOnly: 'nginx allows this only in “stream”, so the lab ignores it. In “http”, use “proxy_read_timeout”.',
    httpOnly: 'nginx allows this only in “http”, so the lab ignores it. In “stream”, use “proxy_timeout”.',
    udp: 'The lab has no UDP, and treats each session as a TCP connection.',
    otherSection:
      'The lab does not know this keyword in this section, and ignores the line. Is a section header missing?',
    extraWords: 'The lab does not understand the end of this line, and ignores it.',
    cookieValues: 'This server has no “cookie” value of its own, but the lab keeps sessions on it as if it had one.',
    algorithm: 'The lab does not have this algorithm and uses round robin instead.',
    sticky: 'The lab keeps each session on one server, without the details of this rule.',
    stickSample:
      'The lab’s requests do not have this value, so the picks ignore the rule. Under load, each session stays on one server instead.',
    stickyException: 'The lab applies stickiness to all servers and requests alike, and never forgets a session.',
    drain: 'The lab treats this server as down, so it gets no sticky requests either.',
    check: 'The lab’s checks only test whether a server accepts a connection or responds successfully.',
    checkTiming: 'The lab always checks at the normal interval.',
    agent: 'There is no agent, so the server’s weight and state do not change.',
    observe: 'Errors in live traffic do not change the server’s health.',
    track: 'This server does not follow the health of another one.',
    marked: 'Open requests continue when the server’s state changes.',
    dynamicLimit: 'The connection limit does not vary with the load.',
    priority: 'The queue is first in, first out.',
    retry: 'The lab does not apply this retry rule.',
    state: 'Servers start as they are written in this file.',
    disabled: 'HAProxy does not start this section, but the lab runs it anyway.',
    script: 'The lab does not run scripts, filters or rules that change a message.',
    option: 'The lab picks as if this were not set.',
  },
};
