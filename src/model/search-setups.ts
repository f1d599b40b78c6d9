/** The bounds and the setup with which a search starts. */
import type { Bounds, Setup, SearchConfig } from './search-config.ts';

/**
 * The bounds that the user's options start from. They allow at least one command and one crash, because many properties
 * would otherwise have nothing to check. If a rule is off, they allow only what its violation needs.
 */
export function startingBounds({ bounds, hasExactBounds, scenario: { off } }: Setup): Bounds {
  const { crashes, requests } = bounds;
  return hasExactBounds || off.length > 0
    ? bounds
    : { ...bounds, crashes: Math.max(1, crashes), requests: Math.max(1, requests) };
}

/** The setup of a variant, with its own cluster, bounds and commands. */
export function variantSetup(search: Pick<SearchConfig, 'usual' | 'setup'>, variant: string): Setup {
  const { servers, clients } = search.usual([], variant);
  const setup = search.setup(servers, clients, [], variant);
  const bounds = startingBounds(setup);
  return { ...setup, bounds, commands: setup.commands.slice(0, bounds.requests) };
}
