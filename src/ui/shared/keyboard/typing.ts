/** Selects the elements in which keys type text. The other kinds of input count as controls. */
export const TYPING = `textarea, [contenteditable], input:not(${['checkbox', 'radio', 'range', 'button']
  .map((type) => `[type=${type}]`)
  .join()})`;
