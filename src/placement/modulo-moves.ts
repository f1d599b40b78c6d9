/** The baseline for a change of members: what hash % n over the running members does with the same keys. */
import { built } from './build.ts';
import { movedKeys } from './measures.ts';
import type { Member, Settings } from './placement.ts';
import { mod } from './schemes/modulo.ts';

/** The fraction of the keys that move. `remainders` caches the work for these keys. */
export function measureModuloMoves(
  keys: readonly string[],
  [before, after]: readonly [before: readonly Member[], after: readonly Member[]],
  compared: { readonly scheme: string; readonly settings: Settings },
  remainders = new Map<string, Int32Array>(),
): number {
  const settings = compared.scheme === mod.id ? compared.settings : {};
  const [was, is] = [before, after].map((all) => {
    const members = all.filter(({ up }) => up);
    if (members.length === 0) return { members, owners: new Int32Array(keys.length).fill(-1) };
    const name = JSON.stringify([members.length, settings]);
    if (!remainders.has(name)) remainders.set(name, built(mod, members, settings).assign(keys));
    return { members, owners: remainders.get(name)! };
  });
  return movedKeys(was!, is!).length / Math.max(1, keys.length);
}
