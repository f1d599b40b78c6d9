/** Why a word cannot name a server, a client or a site. */
import { parseAlias } from './choice.ts';
import { hasNameCharacters, isNumberOrTime, MAX_NAME_LENGTH } from './name-syntax.ts';
import { sentence, type Sentence } from './sentence.ts';
import type { NameStrings } from './strings/en.ts';
import { modelStrings } from './strings/strings.ts';

/** Besides the roles, these words have a meaning of their own where a plan expects a name. */
const PLAN_WORDS: ReadonlySet<string> = new Set(['disk', 'server', 'stuck', 'request', 'blind', 'and', 'the']);

/** `network` names the network in exports, and `end` is a Mermaid keyword. */
const RESERVED_WORDS: ReadonlySet<string> = new Set(['network', 'end']);

function refuse(say: (strings: NameStrings) => string): Sentence {
  return sentence((language) => say(modelStrings[language].names));
}

/** Returns why a user cannot choose this name, or null if they can. It does not look for repeated names. */
export function findNameProblem(name: string): Sentence | null {
  const word = name.toLowerCase();
  if (parseAlias(word)?.shard === null) return refuse((strings) => strings.role(name));
  if (PLAN_WORDS.has(word)) return refuse((strings) => strings.planWord(name));
  if (RESERVED_WORDS.has(word) || name in Object.prototype) return refuse((strings) => strings.reserved(name));
  if (name === '') return refuse((strings) => strings.empty);
  if (name.length > MAX_NAME_LENGTH) return refuse((strings) => strings.tooLong(name, MAX_NAME_LENGTH));
  if (!hasNameCharacters(name)) return refuse((strings) => strings.characters(name));
  return isNumberOrTime(name) ? refuse((strings) => strings.number(name)) : null;
}

/** Like `findNameProblem`, but it allows the plan's words that a run of format 15 could use as names. */
export function findStoredNameProblem(name: string): Sentence | null {
  const word = name.toLowerCase();
  const wasAllowed = PLAN_WORDS.has(word) || ['follower', 'crashed', 'paused'].includes(word);
  return wasAllowed ? null : findNameProblem(name);
}
