/** Opens a pool from a configuration file, and reports its servers and first picks. */
import { lenientTextOfFile } from '#app/site/files/file-text.ts';
import { parseIpAddress } from '#balancing/address.ts';
import { firstPicks, isRandom } from '#balancing/config/first-picks.ts';
import { ConfigError, type Notice, type ParsedPool } from '#balancing/config/parsed.ts';
import { admitConfig, readConfig, type ParsedConfig } from '#balancing/config/read.ts';
import { settingsOf } from '#balancing/settings.ts';
import { balancingStrings } from '#balancing/strings/strings.ts';
import { matchName } from '#base/names.ts';
import { splitList, wholeNumber } from '#cli/arguments.ts';
import { BadInput, EXIT, table, writeJson, type Context } from '#cli/command.ts';
import type { BalanceDocument } from '#cli/documents.ts';
import { warnOfIgnoredFlags } from '#cli/ignored-flags.ts';
import { refuseOtherKinds, textOf } from '#cli/input.ts';
import { cli, LANGUAGE } from '#cli/strings/strings.ts';

const strings = cli.balance;
const DEFAULT_PICKS = 12;
const MAX_PICKS = 100_000;

export interface OpenedPool {
  readonly config: ParsedConfig;
  readonly chosen: ParsedPool;
}

function parseFile(context: Context, path: string): ParsedConfig {
  // The real programs accept any bytes in comments, such as Latin-1.
  const text = textOf(context, path, lenientTextOfFile, admitConfig);
  try {
    return readConfig(text);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    if (error.line === null) refuseOtherKinds(path, text, 'config');
    throw new BadInput(`${path}: ${error.line === null ? '' : `line ${error.line}: `}${error.reason[LANGUAGE]}`);
  }
}

/** Throws BadInput. */
export function openPool(context: Context, path: string, typed: string | undefined): OpenedPool {
  const config = parseFile(context, path);
  const names = config.pools.map(({ name }) => name);
  const chosen = config.pools[typed === undefined ? 0 : names.indexOf(matchName(typed, names))];
  if (chosen === undefined) throw new BadInput(`${path}: ${strings.unknownPool(typed!, names)}`);
  if (typed === undefined && names.length > 1) context.warn(`${path}: ${strings.firstPool(names)}`);
  return { config, chosen };
}

interface PickFlags {
  readonly picks?: string;
  readonly source?: readonly string[];
  readonly uri?: readonly string[];
  readonly seed?: string;
  readonly json?: boolean;
}

function picksFor({ pool }: ParsedPool, flags: PickFlags): readonly (number | null)[] {
  const sources = flags.source?.flatMap(splitList);
  const badSource = sources?.find((source) => parseIpAddress(source) === null);
  if (badSource !== undefined) throw new BadInput(strings.badSource(badSource));
  const badUri = flags.uri?.find((uri) => !/^\/\S*$/.test(uri));
  if (badUri !== undefined) throw new BadInput(strings.badUri(badUri));
  const count = wholeNumber('--picks', flags.picks, 0, MAX_PICKS) ?? DEFAULT_PICKS;
  return firstPicks(pool, count, { sources, uris: flags.uri, seed: wholeNumber('--seed', flags.seed) });
}

const entriesOf = (notices: readonly Notice[]): BalanceDocument['warnings'] =>
  notices.map(({ line, directive, reason }) => ({ line, directive, reason: reason[LANGUAGE] }));

export function showPicks(context: Context, { config, chosen }: OpenedPool, flags: PickFlags): number {
  const picks = picksFor(chosen, flags);
  const { algorithm, sticky, hashKey } = chosen.pool;
  const hashed = algorithm === 'hash' || algorithm === 'consistent-hash' ? hashKey : '';
  warnOfIgnoredFlags(context, flags, [
    [['seed'], !isRandom(chosen.pool), cli.ignored.notRandom],
    [
      ['source'],
      algorithm !== 'source-hash' && sticky !== 'source' && !/remote_addr/i.test(hashed),
      cli.ignored.notHashed,
    ],
    [['uri'], !/uri|request|arg|query/i.test(hashed), cli.ignored.notHashed],
  ]);
  const { servers } = chosen.pool;
  const document: BalanceDocument = {
    product: config.product,
    pool: chosen.name,
    pools: config.pools.map(({ name }) => name),
    method: chosen.method,
    servers: servers.map(({ name, weight }) => ({ name, weight })),
    backups: servers.filter(({ backup }) => backup).map(({ name }) => name),
    down: servers.filter(({ down }) => down).map(({ name }) => name),
    picks: picks.map((server) => (server === null ? null : servers[server]!.name)),
    random: isRandom(chosen.pool),
    notModelled: entriesOf(chosen.notModelled()),
    warnings: entriesOf(chosen.warnings),
    settings: settingsOf(chosen.pool),
  };
  if (flags.json === true) writeJson(context, document);
  else context.write(report(document, serverTable(chosen, picks)));
  return EXIT.ok;
}

function serverTable({ pool }: ParsedPool, picks: readonly (number | null)[]): string {
  const rows = pool.servers.map(({ name, address, weight, backup, down }, server) => [
    name,
    String(weight),
    String(picks.filter((picked) => picked === server).length),
    [address === name ? '' : address, backup ? strings.backup : '', down ? strings.down : '']
      .filter(Boolean)
      .join(', '),
  ]);
  return table([strings.heads, ...rows])
    .replace(/ +$/gm, '')
    .trimEnd();
}

function report(document: BalanceDocument, servers: string): string {
  const { product, pool, method, picks, random, notModelled, warnings } = document;
  const listOf = (title: string, entries: BalanceDocument['warnings']): string =>
    [title, ...entries.map(({ line, directive, reason }) => strings.notice(line, directive, reason))].join('\n');
  const width = String(picks.length).length + 2;
  const numbered = picks.map((name, at) => `${String(at + 1).padStart(width)}  ${name ?? strings.noServer}`);
  const parts = [
    strings.title(balancingStrings[LANGUAGE].products[product], pool, method),
    servers,
    picks.length === 0 ? '' : [strings.picks(picks.length, random), ...numbered].join('\n'),
    notModelled.length === 0 ? strings.allModelled : listOf(strings.notModelled, notModelled),
    warnings.length === 0 ? '' : listOf(strings.warnings, warnings),
  ];
  return `${parts.filter(Boolean).join('\n\n')}\n`;
}
