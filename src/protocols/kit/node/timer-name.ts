/**
 * The names of timers of which there are many of a kind. A name that is joined anew has to be hashed and interned anew
 * before it can be a key, which costs more than the rest of setting the timer; so recent names are kept.
 */
const known = new Map<string, Map<string, string>>();

/** Of each kind. */
const MOST = 64;

/** `votes:c1.3`: of the kind `votes`, about `c1.3`. */
export function timerName<K extends string>(kind: K, about: string): `${K}:${string}` {
  let names = known.get(kind);
  if (names === undefined || names.size >= MOST) known.set(kind, (names = new Map<string, string>()));
  let name = names.get(about);
  if (name === undefined) names.set(about, (name = `${kind}:${about}`));
  return name as `${K}:${string}`;
}
