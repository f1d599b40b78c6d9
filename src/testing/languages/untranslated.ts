/** Recognises text that is the same in every language and therefore is in no string table. */
import { EXAMPLES } from '#app/tool-pages/placement/examples.ts';
import { partsOf, REFERENCES } from '#app/site/references/references.ts';
import { parseGoal } from '#checks/goals/syntax/parse.ts';
import { COLLECTED_LOG_EXPRESSIONS, KNOWN_EXPRESSIONS } from '#checks/traces/expressions.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import { parse, print } from '#model/text.ts';
import type { Moment } from '#model/world.ts';
import { TWEMPROXY_HASHES } from '#placement/hashes/twemproxy.ts';
import { HASHES } from '#placement/hashes/hashes.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { plugins } from '#protocols/index.ts';
import { MARKED } from './pseudo-language.ts';

const loaded: readonly ProtocolPlugin[] = await Promise.all(plugins.map(({ load }) => load()));

/** Each citation is rendered as its own link. */
function citationsIn(source: string): readonly string[] {
  return partsOf(source).map(({ text }) => text.trim());
}

/** Texts that are allowed as a whole. */
const texts = new Set([
  // The native names of languages.
  ...[FIXED_LANGUAGE, MARKED].map((language) => new Intl.DisplayNames([language], { type: 'language' }).of(language)!),
  // Citations of rules.
  ...loaded.flatMap(({ properties, rules, notes }) =>
    [...properties, ...rules, ...Object.values(notes)].flatMap(({ source }) => [source, ...citationsIn(source)]),
  ),
  ...SCHEMES.flatMap(({ source }) => [source, ...citationsIn(source)]),
  // The authors, titles and venues of references.
  ...Object.values(REFERENCES)
    .flat()
    .flatMap(({ name, by, title, where, url }) => [
      name,
      `${by}:`,
      title,
      `. ${where}`,
      new URL(url).pathname.slice(1),
    ]),
  // Names of unloaded plugins, hash functions and placement members, and regular expressions.
  ...plugins.map(({ name }) => name),
  ...HASHES.keys(),
  ...TWEMPROXY_HASHES.map(({ id }) => id),
  ...EXAMPLES.flatMap(({ plan }) => plan.members.map(({ id }) => id)),
  ...KNOWN_EXPRESSIONS.map(({ lines }) => lines),
  ...COLLECTED_LOG_EXPRESSIONS,
]);

/** Words that are allowed anywhere: units, log entries as they appear in reports, and values. */
const words = new Set(['ms', 's', 'kB', 'B', 'error', 'no-op', 'register', 'session', 'true', 'false']);

/** Field names from the papers, which precede their values. */
const fields = new Set<string>();

/** A command in the log of a lock service or the file store begins with its name in that service's interface. */
const LOGGED =
  'createSession closeSession create delete grant revoke acquire release destroy open close lock unlock epoch begin commit lookup'.split(
    ' ',
  );

/** Words from choices, commands and outcomes, which appear within longer lines. */
const verbs = new Set(['abort', 'batch', ...LOGGED]);

/** Collects the message names, field names and client values of a run. */
export function learnNames({ commands, views }: ProtocolPlugin, moments: readonly Moment[]): void {
  const view = views[FIXED_LANGUAGE];
  for (const { world, choice, effects } of moments) {
    for (const { message, reset } of world.packets) {
      if (reset === true) continue;
      const look = view.message(message);
      words.add(look.type);
      for (const { name } of look.fields) fields.add(name);
    }
    // A timer's subject follows its name, as in `call:key-x`.
    for (const timer of Object.values(world.nodes).flatMap(({ timers }) => Object.keys(timers)))
      for (const about of timer.split(':').slice(1)) fields.add(about);
    for (const id of Object.keys(world.nodes)) words.add(id);
    // The commands in a node's menu are shown as they are typed.
    for (const [id, record] of Object.entries(world.nodes))
      for (const word of (view.node(record, id).acts ?? []).flatMap(wordsIn)) verbs.add(word);
    if (choice !== null) for (const word of wordsIn(print(choice))) verbs.add(word);
    for (const effect of effects) {
      // A result, such as the digest of a file, is data like the values in a command.
      if (effect.type === 'reply' && typeof effect.result === 'string')
        for (const word of wordsIn(effect.result)) verbs.add(word);
      if (effect.type !== 'invoke') continue;
      const [verb, ...values] = wordsIn(commands.print(effect.command));
      verbs.add(verb!);
      for (const value of values) words.add(value);
    }
  }
}

/** Allows text quoted from a user's file. */
export function allowTexts(...quoted: readonly string[]): void {
  for (const word of quoted) words.add(word);
}

/** `how` is the tag or attribute that holds the text, or 'line' for a line that mixes data and words. */
export function isUntranslated(text: string, how: string): boolean {
  const bare = text.replace(/^\((.*)\)$/s, '$1');
  return (
    ['code', 'pre', 'textarea'].includes(how) || // Quoted values, states and files.
    text.startsWith(`${location.origin}/`) ||
    texts.has(text) ||
    texts.has(bare) ||
    (text.startsWith('…') && [...texts].some((name) => name.endsWith(text.slice(1)))) || // Truncated to fit.
    /^(?=.*\d)[\da-f]{8}$/.test(text) || // A number in hexadecimal: the password of a ZooKeeper session.
    isTyped(bare) ||
    (how === 'placeholder' && reads(() => parseGoal(text))) ||
    wordsIn(bare).every(
      (word, index) =>
        (how === 'span' && index === 0 && LOGGED.includes(word)) ||
        words.has(word) ||
        // Names of nodes, groups, packets and operations consist of a letter and numbers.
        /^(?:\p{L}?[\p{N}-]+)*(?:\p{L}|ms)?$/u.test(word) ||
        (['dt', 'small'].includes(how) && fields.has(word)) ||
        (how === 'line' && verbs.has(word)) ||
        // A plan line in a picture may be cut in the middle of a word.
        (how === 'line' && bare.endsWith(`${word}…`) && [...verbs].some((verb) => verb.startsWith(word))),
    )
  );
}

function wordsIn(text: string): readonly string[] {
  return text.split(/[^\p{L}\p{N}-]+/u).filter((word) => /\p{L}/u.test(word));
}

/** Whether the text is a choice or command, as users type them in plans and scripts. */
function isTyped(text: string): boolean {
  return reads(() => parse(text)) || loaded.some(({ commands }) => reads(() => commands.parse(text)));
}

function reads(read: () => unknown): boolean {
  try {
    read();
    return true;
  } catch {
    return false;
  }
}
