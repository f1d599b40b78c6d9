/**
 * HAProxy's keywords that the lab does not model. Those that affect balancing are listed by the reason that users are
 * given. The others are here so that a misspelled keyword can be refused, as HAProxy does.
 */
import { indexWords, wordsOf } from '#balancing/config/parsed.ts';

/** The sections that are not proxies, with the first words of their lines. Those of `global` are further down. */
export const OTHER_SECTIONS = new Map(
  Object.entries({
    global: '',
    resolvers: 'accepted_payload_size hold nameserver parse-resolv-conf resolve_retries timeout',
    peers: 'bind default-bind default-server disabled enabled log peer server shards table',
    userlist: 'group user',
    mailers: 'mailer timeout',
    cache: 'max-age max-object-size max-secondary-entries process-vary total-max-size',
    program: 'command group no option user',
    'http-errors': 'errorfile',
    ring: 'backing-file description format maxlen server size timeout',
    'log-forward': 'backlog bind dgram-bind log maxconn option timeout',
    'fcgi-app': 'acl docroot index log-stderr no option pass-header path-info set-param',
    'crt-store': 'crt-base key-base load',
    traces: 'trace',
    acme: 'account-key bits challenge contact curves directory keytype map',
    'log-profile': 'log-tag on',
    healthcheck: 'http-check tcp-check type',
  }).map(([section, keywords]) => [section, wordsOf(keywords)]),
);

/** The first word of a line in a proxy section. */
export const DIRECTIVES = indexWords({
  limit: 'maxconn rate-limit backlog',
  routing: 'use-server dispatch transparent force-be-switch be-unpublished',
  rejection: 'redirect',
  dynamicLimit: 'fullconn',
  stickyException: 'force-persist ignore-persist persist',
  check: 'http-check tcp-check external-check',
  connections: 'max-keep-alive-queue',
  state: 'load-server-state-from-file',
  disabled: 'disabled',
  option: 'hash-preserve-affinity',
  script: 'filter filter-sequence',
  none: `acl bind bind-process capture clitcpka-cnt clitcpka-idle clitcpka-intvl compression crt declare default_backend
    description dynamic-cookie-key email-alert enabled error-log-format errorfile errorfiles errorloc errorloc302
    errorloc303 guid http-error http-send-name-header id log
    log-format log-format-sd log-steps log-tag max-session-srv-conns monitor monitor-uri quic-initial
    server-state-file-name source srvtcpka-cnt srvtcpka-idle srvtcpka-intvl ssl-f-use stats stick-table
    unique-id-format unique-id-header use_backend use-fcgi-app`,
});

export const REMOVED =
  /^(?:req(?:add|i?(?:allow|del|deny|pass|rep|tarpit))|rsp(?:add|i?(?:del|deny|rep))|(?:cli|con|srv)timeout|appsession|block|redispatch|grace|monitor-net)$/;

/** The word after `option`. */
export const OPTIONS = indexWords({
  stickyException: 'persist prefer-last-server',
  routing: 'transparent',
  check: 'external-check ldap-check mysql-check pgsql-check redis-check smtpchk spop-check ssl-hello-chk tcp-check',
  none: `abortonclose accept-invalid-http-request accept-invalid-http-response accept-unsafe-violations-in-http-request
    accept-unsafe-violations-in-http-response allbackups checkcache clitcpka contstats disable-h2-upgrade dontlog-normal
    dontlognull forwarded forwardfor h1-case-adjust-bogus-client h1-case-adjust-bogus-server http-buffer-request
    http-drop-request-trailers http-drop-response-trailers http-ignore-probes http-keep-alive http-no-delay
    http-pretend-keepalive http-restrict-req-hdr-names http-server-close http-use-proxy-header httpchk httpclose httplog
    httpslog idle-close-on-response independent-streams log-health-checks log-separate-errors logasap nolinger originalto
    redispatch socket-stats splice-auto splice-request splice-response srvtcpka tcp-smart-accept tcp-smart-connect tcpka
    tcplog use-small-buffers`,
});

/** The word after `timeout`. Those of the client's side do not affect balancing. */
export const TIMEOUTS = indexWords({
  timeout: 'tunnel server-fin',
  none: 'connect server queue check client client-fin client-hs http-keep-alive http-request tarpit',
});

/** The actions of `http-request` and the other rules, without their arguments in brackets. */
export const ACTIONS = indexWords({
  rejection: 'close deny reject tarpit silent-drop return redirect auth use-service',
  cache: 'cache-use',
  priority: 'set-priority-class set-priority-offset',
  retry: 'disable-l7-retry set-retries',
  timeout: 'set-timeout',
  routing: 'set-dst set-dst-port',
  source: 'set-src',
  rewrite: 'set-path set-pathq set-query set-uri replace-path replace-pathq replace-uri normalize-uri',
  limit: 'set-bandwidth-limit',
  script: 'send-spoe-group switch-mode set-status set-method',
  none: `accept add-acl add-header allow cache-store capture del-acl del-header del-map do-log do-resolve early-hint
    expect-netscaler-cip expect-proxy replace-header replace-value sc-add-gpc sc-inc-gpc sc-inc-gpc0 sc-inc-gpc1
    sc-set-gpt sc-set-gpt0 set-header set-log-level set-map set-mark set-nice set-src-port set-tos set-var set-var-fmt
    strict-mode track-sc0 track-sc1 track-sc2 unset-var wait-for-body wait-for-handshake`,
});

/** The first word of a line in the `global` section. */
export const GLOBALS = indexWords({
  limit: 'maxconn maxconnrate maxsessrate maxsslconn maxsslrate',
  checkTiming: 'spread-checks max-spread-checks',
  none: `busy-polling ca-base chroot cluster-secret cpu-map crt-base daemon default-path description
    expose-experimental-directives external-check fd-hard-limit gid grace group hard-stop-after insecure-fork-wanted
    insecure-setuid-wanted issuers-chain-path localpeer log log-send-hostname log-tag master-worker maxcompcpuusage
    maxcomprate maxpipes maxzlibmem mworker-max-reloads nbthread no no-memory-trimming node noepoll noevports
    nogetaddrinfo nokqueue nopoll noreuseport nosplice numa-cpu-mapping pidfile pp2-never-send-local presetenv quiet
    resetenv server-state-base server-state-file set-dumpable set-var setenv stats strict-limits uid ulimit-n unix-bind
    unsetenv user zero-warning`,
});

/** Whole families of global keywords that do not affect balancing. */
export const GLOBAL_FAMILIES = /^(?:(?:tune|httpclient|profiling)\.|(?:ssl|lua|h1|h2|51degrees|deviceatlas|wurfl)-)/;

/** Server keywords. A final '=' marks one that takes a value. */
export const SERVER_KEYWORDS = indexWords({
  agent: 'agent-check',
  checkTiming: 'fastinter= downinter=',
  check: 'port= addr= healthcheck=',
  observe: 'observe= error-limit= on-error=',
  marked: 'on-marked-down= on-marked-up=',
  track: 'track=',
  dynamicLimit: 'minconn=',
  dns: 'resolvers= init-addr=',
  rejection: 'redir=',
  stickyException: 'non-stick',
  connections: 'max-reuse= pool-low-conn= pool-max-conn= pool-purge-delay= strict-maxconn',
  state: 'init-state=',
  option: 'hash-key=',
  none: `weight= maxconn= maxqueue= inter= rise= fall= slowstart= id= cookie= backup no-backup check no-check disabled
    enabled agent-addr= agent-inter= agent-port= agent-send= allow-0rtt alpn= ca-file= check-alpn= check-pool-conn-name=
    check-proto= check-reuse-pool check-send-proxy check-sni= check-ssl check-via-socks4 ciphers= ciphersuites=
    client-sigalgs= crl-file= crt= curves= force-sslv3 force-tlsv10 force-tlsv11 force-tlsv12 force-tlsv13 guid=
    idle-ping= interface= log-bufsize= log-proto= namespace= no-agent-check no-check-send-proxy no-check-ssl
    no-send-proxy no-send-proxy-v2 no-send-proxy-v2-ssl no-send-proxy-v2-ssl-cn no-ssl no-ssl-reuse no-sslv3 no-tfo
    no-tls-tickets no-tlsv10 no-tlsv11 no-tlsv12 no-tlsv13 npn= pool-conn-name= proto= proxy-v2-options= resolve-net=
    resolve-opts= resolve-prefer= send-proxy send-proxy-v2 send-proxy-v2-ssl send-proxy-v2-ssl-cn shard= sigalgs= sni=
    socks4= source= ssl ssl-max-ver= ssl-min-ver= ssl-reuse stick tcp-ut= tfo tls-tickets usesrc= verify= verifyhost= ws=
    cc= check-sni-auto ktls= no-check-reuse-pool no-check-sni-auto no-renegotiate no-sni-auto no-verifyhost quic-cc-algo=
    renegotiate sni-auto tcp-md5sig=`,
});
