/**
 * A run, or only a scenario, as a file that people read and write: JSON that begins with `"consensusLab"` and its format, with plan
 * and script as lines of text. Read by the page (button, drop) and by the command line.
 */
import * as v from 'valibot';
import type { ProtocolPlugin, PluginSource } from '#model/plugin.ts';
import { parseMillis, print, printPlan } from '#model/text.ts';
import { parseChecked, plain } from './checked.ts';
import { NEWEST_FORMAT, writtenScenario } from './format.ts';
import { notOpened, openParsed, type Opened, type ParsedRun, type ScriptLine, type Shared } from './shared.ts';
import type { LoadError } from './strings/load-error.ts';
import { detailed } from './strings/strings.ts';

/** Characters of a file. That of attached programs holds every line that they wrote. */
export const FILE_LIMIT = 200_000_000;

const Nodes = v.optional(v.union([v.number(), v.array(v.string())]));
const Share = v.optional(v.union([v.number(), v.string()]));

const FileForm = v.strictObject({
  /** See `format.ts`. */
  consensusLab: v.pipe(v.number(), v.integer(), v.minValue(1)),
  /** Free text for people. */
  about: v.optional(v.string()),
  protocol: v.string(),
  servers: Nodes,
  clients: Nodes,
  seed: v.optional(v.number()),
  network: v.optional(
    v.strictObject({
      latency: v.optional(v.string()),
      loss: Share,
      duplicate: Share,
      reorder: v.optional(v.boolean()),
    }),
  ),
  settings: v.optional(v.record(v.string(), plain)),
  off: v.optional(v.array(v.string())),
  plan: v.optional(v.array(v.string())),
  disks: v.optional(v.record(v.string(), plain)),
  /** Lines `<event> <time> <choice>`: what a hand did, after which event. */
  script: v.optional(v.array(v.string())),
  length: v.optional(v.number()),
  position: v.optional(v.number()),
  checksum: v.optional(v.string()),
  /** Run B of a comparison, which `compare/pair-file.ts` reads; here the file is run A. */
  comparison: v.optional(v.unknown()),
});

/** The file's text. Every setting is written out, so that a default that changes never changes an old file. */
export function writeFile(plugin: ProtocolPlugin, { trace, position, checksum, about }: Shared): string {
  const { scenario, script, length } = trace;
  const { protocol, servers, clients, seed, network, plan, disks } = scenario;
  const { format, settings, off } = writtenScenario(plugin, scenario);
  const [from, to] = network.latency;
  const form: v.InferInput<typeof FileForm> = {
    consensusLab: format,
    ...(about === undefined ? {} : { about }),
    protocol,
    servers: [...servers],
    clients: [...clients],
    seed,
    network: { ...network, latency: `${from}-${to}ms` },
    settings,
    off,
    plan: plan.length === 0 ? [] : printPlan(plan).split('\n'),
    disks: { ...disks },
    script: script.map(([seq, at, choice]) => `${seq} ${at}ms ${print(choice)}`),
    length,
    position,
    ...(checksum === null ? {} : { checksum }),
  };
  return `${JSON.stringify(form, null, 2)}\n`;
}

/** Reads a file's text. Never throws: the answer says what is wrong with it. A scenario alone is a run of no events. */
export async function readFile(plugins: readonly PluginSource[], text: string): Promise<Opened> {
  if (text.length > FILE_LIMIT) return notOpened({ kind: 'too-large', limit: FILE_LIMIT });
  const newer = parseChecked(v.looseObject({ consensusLab: v.number() }), text, ({ consensusLab }) => consensusLab);
  if (typeof newer !== 'number') return notOpened(newer);
  if (newer > NEWEST_FORMAT) return notOpened({ kind: 'newer-version', version: newer, newest: NEWEST_FORMAT });
  const said = parseChecked(FileForm, text, toSaid);
  if ('kind' in said) return notOpened(said);
  const opened = await openParsed(plugins, said);
  if (opened.plugin === null || said.about === '') return opened;
  return { ...opened, shared: { ...opened.shared, about: said.about } };
}

function toSaid(form: v.InferOutput<typeof FileForm>): (ParsedRun & { readonly about: string }) | LoadError {
  const script: ScriptLine[] = [];
  for (const [index, line] of (form.script ?? []).entries()) {
    const [, seq, at, choice] = /^\s*(\d+)\s+(\d+(?:\.\d+)?(?:ms|s)?)\s+(.*)$/s.exec(line) ?? [];
    if (choice === undefined)
      return { kind: 'bad-choice', line: index + 1, detail: detailed((strings) => strings.noScriptLine(line)) };
    script.push([Number(seq), parseMillis(at), choice]);
  }
  const length = form.length ?? (script.at(-1)?.[0] ?? -1) + 1;
  return {
    format: form.consensusLab,
    about: form.about?.trim() ?? '',
    protocol: form.protocol,
    parts: form,
    script,
    length,
    checksum: form.checksum ?? null,
    position: form.position ?? length,
  };
}
