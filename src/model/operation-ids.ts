/** Patterns for the ids of operations, such as `c1.2`, which notes and verdicts contain as plain text. */

export const ID = String.raw`\w[\w.-]{0,31}\.\d+`;

/** The ends of a word. Punctuation between two letters or digits belongs to the word, as in `db-c1.2`. */
export const WORD_START = String.raw`(?<![\w/]|\w[-.:@#])`;
export const WORD_END = String.raw`(?![\w/]|[-.:@#]\w)`;

/** A workload's values have the same form as ids. They appear in quotes, after an operator or in a command. */
export const ID_START = String.raw`(?=${ID})${WORD_START}(?<!“[^”(]*|[=←⇄+|✓"] ?|\b(?:propose|(?:put|append|cas|cas \S+) \S+) )`;
