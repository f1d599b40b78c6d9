/** An error in the text of a choice. The parser knows no scenario, so a caller that does can change the nodes in its hint. */
import { nearestName } from '#base/nearest-name.ts';
import type { Language } from './language.ts';
import { sentence, TextError, type Sentence } from './sentence.ts';
import type { ExampleNodes, TextStrings } from './strings/en.ts';
import { modelStrings } from './strings/strings.ts';

type Say = (strings: TextStrings, examples: ExampleNodes, language: Language) => string;

const USUAL_NODES: ExampleNodes = { servers: ['n1', 'n2', 'n3', 'n4', 'n5'], client: 'c1' };

function render(say: Say, examples: ExampleNodes): Sentence {
  return sentence((language) => say(modelStrings[language].text, examples, language));
}

export class PlanSyntaxError extends TextError {
  readonly say: Say;

  constructor(say: Say) {
    super(render(say, USUAL_NODES));
    this.say = say;
  }

  /** The message with examples from these nodes, if there are enough of them. */
  saidWith(servers: readonly string[], clients: readonly string[]): Sentence {
    const examples = (servers.length > 1 ? servers : [...servers, ...clients]).slice(0, USUAL_NODES.servers.length);
    return examples.length < 2
      ? this.said
      : render(this.say, { servers: examples, client: clients[0] ?? examples[1]! });
  }
}

/** A line begins with a word that is no action. */
export class UnknownActionError extends PlanSyntaxError {
  readonly word: string;
  /** Whether the message suggests the action that was probably meant. */
  readonly hasSuggestion: boolean;

  constructor(word: string, known: readonly string[]) {
    const nearest = nearestName(word, known);
    super((text) => text.notAChoice(word, known, nearest));
    this.word = word;
    this.hasSuggestion = nearest !== null;
  }
}
