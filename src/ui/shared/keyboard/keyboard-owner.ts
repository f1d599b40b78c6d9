/** A page has one keyboard, however many labs: it is that of the lab which has the focus, or was used last. */
import type { Lab } from '#app/lab.ts';

/** The last used one comes last. */
const labs: Lab[] = [];

/** A lab comes to the page; returns how it leaves. */
export function joinKeyboard(lab: Lab): () => void {
  labs.unshift(lab);
  return () => void labs.splice(labs.indexOf(lab), 1);
}

/** This lab is being used. */
export function takeKeyboard(lab: Lab): void {
  const place = labs.indexOf(lab);
  if (place !== -1) labs.push(...labs.splice(place, 1));
}

export function hasKeyboard(lab: Lab): boolean {
  return labs.at(-1) === lab;
}
