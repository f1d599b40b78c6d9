/** Matches the bullet or number that starts an item of a list. */
export const LIST_MARKER = /^(?:[-*+•–]|\d+[.)])\s+/;
