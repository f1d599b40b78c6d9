/** Makes shortcuts independent of the keyboard layout. */

type Keystroke = Pick<KeyboardEvent, 'key' | 'code' | 'ctrlKey' | 'metaKey' | 'altKey' | 'shiftKey'>;
type KeyEvent = Keystroke & { getModifierState(key: 'AltGraph'): boolean };

const PUNCTUATION = /^[!-/:-@[-`{-~]$/;
const NON_LATIN_LETTER = /^(?!\p{Script=Latin})[\p{L}\p{M}]$/u;
/** What a US keyboard types, without and with Shift, on keys that larger alphabets use for letters. */
const US_PUNCTUATION: { readonly [code: string]: string } = {
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
  BracketLeft: '[{',
  BracketRight: ']}',
};

/**
 * Leaves out the modifiers that only served to type a punctuation mark, and replaces a letter of another alphabet with
 * the character at that position on a US keyboard. Other modifiers stay, so the browser keeps its own shortcuts.
 */
export function normaliseKey(event: KeyEvent): Keystroke {
  const { code, ctrlKey, metaKey, shiftKey } = event;
  const altKey = event.altKey || event.getModifierState('AltGraph');
  const key = !altKey && NON_LATIN_LETTER.test(event.key) ? keyOnUsLayout(event) : event.key;
  const isTyped = PUNCTUATION.test(key) && !metaKey && (altKey ? isTypedWithAlt(event) : !ctrlKey);
  return isTyped
    ? { key, code, ctrlKey: false, metaKey, altKey: false, shiftKey: false }
    : { key, code, ctrlKey, metaKey, altKey, shiftKey };
}

/** The normalised key, with a letter in lower case. It is empty if the key is combined with Ctrl, Alt or ⌘. */
export function singleKeyOf(event: KeyEvent): string {
  const { key, ctrlKey, metaKey, altKey } = normaliseKey(event);
  if (ctrlKey || metaKey || altKey) return '';
  return key.length === 1 ? key.toLowerCase() : key;
}

function keyOnUsLayout({ key, code, shiftKey }: Keystroke): string {
  return /^Key([A-Z])$/.exec(code)?.[1]!.toLowerCase() ?? US_PUNCTUATION[code]?.[Number(shiftKey)] ?? key;
}

/** Alt alone usually types nothing. On a French keyboard, Alt and “-” is Alt+6, which selects the browser's sixth tab. */
function isTypedWithAlt(event: KeyEvent): boolean {
  if (event.getModifierState('AltGraph')) return true;
  // Windows accepts Ctrl+Alt for AltGr, which many layouts need for the brackets on their digit keys.
  if ('[]'.includes(event.key) && event.code.startsWith('Digit')) return true;
  return !event.ctrlKey && /^(Mac|iP)/.test(navigator.platform);
}
