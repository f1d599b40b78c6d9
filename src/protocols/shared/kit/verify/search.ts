/** Shared parts of model-checking setups. */
import type { RuleId } from '#model/protocol.ts';
import {
  DEFAULT_VARIANT,
  NO_FAULTS,
  type Bounds,
  type SearchConfig,
  type SearchVariant,
  type Setup,
} from '#model/search-config.ts';
import { DEFAULT_NETWORK, type Scenario } from '#model/trace.ts';

/** Overrides for a setup. Settings and bounds are merged field by field. */
export interface SetupChange extends Partial<Omit<Setup, 'bounds' | 'scenario'>> {
  readonly servers?: number;
  readonly clients?: number;
  readonly config?: Scenario['config'];
  readonly bounds?: Partial<Bounds>;
}

/**
 * Overrides for rules whose absence the usual setup cannot expose. `whole` is used when all rules are on, and `default`
 * on top of that for `DEFAULT_VARIANT`.
 */
export type SetupsByRule<R extends RuleId> = { readonly [rule in R | 'whole' | 'default']?: SetupChange };

/** The variant for a protocol whose default search leaves out crashes: its usual setup, with a request and a crash. */
export const CRASH_VARIANT: SearchVariant = { name: 'crash', config: {} };

/** The smallest cluster for these rules. */
export function usualSize(
  usual: { readonly servers: number; readonly clients: number },
  specials: SetupsByRule<RuleId>,
  off: readonly RuleId[],
  variant?: string,
): { readonly servers: number; readonly clients: number } {
  const { servers = usual.servers, clients = usual.clients } = together(specials, off, variant);
  return { servers, clients };
}

/**
 * Builds a setup with servers n1, n2, … and clients c1, c2, … on the default network. Clients send requests to leaders
 * and no timers fire, unless `usual` or a rule's overrides say otherwise.
 */
export function setupOf(
  protocol: string,
  servers: number,
  clients: number,
  off: readonly RuleId[],
  usual: SetupChange,
  specials: SetupsByRule<RuleId> = {},
  variant?: string,
): Setup {
  const names = (letter: string, count: number) => Array.from({ length: count }, (_, i) => `${letter}${i + 1}`);
  const {
    servers: _,
    clients: __,
    config,
    bounds,
    asks = 'leaders',
    ...parts
  } = merged(usual, together(specials, off, variant));
  const nodes = names('n', servers);
  return {
    scenario: {
      protocol,
      servers: nodes,
      clients: names('c', clients),
      config: config ?? {},
      off,
      seed: 1,
      network: DEFAULT_NETWORK,
      plan: [],
      disks: {},
    },
    commands: [],
    asks: asks === 'leaders' ? asks : asks.filter((id) => nodes.includes(id)),
    timers: [],
    freeTimers: [],
    clientTimers: [],
    ...parts,
    bounds: { ...NO_FAULTS, ...bounds },
  };
}

/**
 * Builds the model-checking configuration. `sized` gives overrides that depend on the cluster size, and `variants`
 * lists other setups worth checking.
 */
export function setupsOf(
  protocol: string,
  usual: SetupChange & { readonly servers: number; readonly clients: number },
  specials: SetupsByRule<RuleId> = {},
  sized: (servers: number) => SetupChange = () => ({}),
  variants: readonly (SetupChange & SearchVariant)[] = [],
): Pick<SearchConfig, 'usual' | 'setup' | 'variants'> {
  const changes = new Map<string | undefined, SetupChange>(variants.map(({ name, ...change }) => [name, change]));
  const chosen = (variant?: string) => ({ ...usual, ...merged(usual, changes.get(variant) ?? {}) });
  return {
    variants: variants.map(({ name, config }) => ({ name, config })),
    usual: (off, variant) => usualSize(chosen(variant), specials, off, variant),
    setup: (servers, clients, off, variant) =>
      setupOf(protocol, servers, clients, off, merged(chosen(variant), sized(servers)), specials, variant),
  };
}

function together(specials: SetupsByRule<RuleId>, off: readonly RuleId[], variant?: string): SetupChange {
  if (off.length > 0) return off.reduce<SetupChange>((all, rule) => merged(all, specials[rule] ?? {}), {});
  const { whole = {}, default: chosen } = specials;
  return variant === DEFAULT_VARIANT && chosen ? { ...merged(whole, chosen), hasExactBounds: true } : whole;
}

function merged(a: SetupChange, b: SetupChange): SetupChange {
  return { ...a, ...b, config: { ...a.config, ...b.config }, bounds: { ...a.bounds, ...b.bounds } };
}

/** A client that is told which server to ask, and never retries by itself, does not need to remember one. */
export function withoutOwnServer<S extends { readonly kind: string }>(state: S, { clientTimers }: Setup): S {
  return state.kind === 'client' &&
    clientTimers.length === 0 &&
    (state as { readonly server?: unknown }).server !== null
    ? { ...state, server: null }
    : state;
}
