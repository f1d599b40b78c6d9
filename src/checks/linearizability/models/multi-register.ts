/** Several registers, read and written by atomic transactions such as `[[read x 1] [write y 2]]`. */
import { stringOrJson } from '#base/value-text.ts';
import { isMap } from '#checks/histories/event.ts';
import { IMPOSSIBLE, sameValue, type Call, type Model } from '#checks/linearizability/model.ts';
import type { Plain } from '#model/protocol.ts';
import { replayStore } from './store-replay.ts';
import { withSharedStates } from './store-search.ts';

type Registers = { readonly [register: string]: Plain };

/** Knossos's own test starts x and y at 0. Unless the initial values are given, both may be read as 0 until they are written. */
const UNWRITTEN: Registers = { x: 0, y: 0 };

function createModel(about: Pick<Model, 'name' | 'checkedAs'>, given?: Registers): Model {
  const fits = (registers: ReadonlyMap<string, Plain>, name: string, seen: Plain): boolean =>
    sameValue(registers.get(name) ?? null, seen) ||
    (seen === null && about.checkedAs !== undefined) ||
    (given === undefined && !registers.has(name) && seen === UNWRITTEN[name]);
  const model: Model = {
    ...about,
    initial: given ?? {},
    startingWith: (initial) => (isMap(initial) ? createModel(about, initial) : null),
    failed: 'dropped',
    reads: ({ asked }) => parts(asked).every(([f]) => isRead(f)),
    step(state, { asked, answered }) {
      const registers = new Map(Object.entries(state as Registers));
      const said = answered === null ? null : parts(answered);
      const wanted = parts(asked);
      if (!Array.isArray(asked) || (said !== null && said.length !== wanted.length)) return IMPOSSIBLE;
      for (const [i, [f, register, value]] of wanted.entries()) {
        const name = stringOrJson(register);
        if (f === 'write' || f === 'w') registers.set(name, value);
        else if (!isRead(f) || (said !== null && !fits(registers, name, said[i]![2] ?? null))) return IMPOSSIBLE;
      }
      return [Object.fromEntries(registers)];
    },
    replay: (initial) => replayStore(initial, (state, call) => model.step(state, call), keysOf),
    specialize: (operations) => withSharedStates(model, keysOf, operations),
  };
  return model;
}

export const multiRegister = createModel({ name: 'multi-register' });

/** A read of nil fits any state. */
export const knossosMultiRegister = createModel({ name: 'knossos-multi-register', checkedAs: multiRegister.name });

type Part = readonly [f: Plain, register: Plain, value: Plain];

function parts(list: Plain): readonly Part[] {
  return Array.isArray(list) ? (list as readonly Part[]) : [];
}

function keysOf({ asked }: Call): readonly string[] {
  return parts(asked).map(([, register]) => stringOrJson(register));
}

function isRead(f: Plain): boolean {
  return f === 'read' || f === 'r';
}
