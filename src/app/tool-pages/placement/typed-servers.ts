/** Reads a typed or pasted list of servers, and checks it against the page's limits. */
import { membersAfter, PLAN_LIMITS, type Plan } from '#placement/lab/plan.ts';
import { readNodes } from '#placement/nodes.ts';
import { PlacementError, type Member } from '#placement/placement.ts';

export type ServersProblem =
  | { readonly kind: 'unreadable'; readonly error: PlacementError }
  | { readonly kind: 'tooMany' | 'noRoom'; readonly limit: number }
  | { readonly kind: 'twice' | 'taken' | 'tooLong' | 'tooHeavy'; readonly name: string };

export interface TypedServers {
  readonly servers: readonly Member[];
  readonly problem: ServersProblem | null;
}

/** `present` names the servers that the typed ones join. */
export function readTypedServers(text: string, present: readonly string[] = []): TypedServers {
  try {
    const servers = readNodes(text, present);
    return { servers, problem: findProblem(servers, present) };
  } catch (error) {
    if (error instanceof PlacementError) return { servers: [], problem: { kind: 'unreadable', error } };
    throw error;
  }
}

/** Reads the servers that are to join after the plan's first `at` changes. Each takes one more change. */
export function readJoiningServers(text: string, plan: Plan, at: number): TypedServers {
  const present = membersAfter(plan, at).map(({ id }) => id);
  const typed = readTypedServers(text, present);
  const limit = PLAN_LIMITS.changes - at;
  return typed.problem === null && typed.servers.length > limit
    ? { ...typed, problem: { kind: 'noRoom', limit } }
    : typed;
}

function findProblem(servers: readonly Member[], present: readonly string[]): ServersProblem | null {
  if (servers.length + present.length > PLAN_LIMITS.members) return { kind: 'tooMany', limit: PLAN_LIMITS.members };
  const seen = new Set<string>();
  for (const { id: name, weight } of servers) {
    if (name.length > PLAN_LIMITS.name) return { kind: 'tooLong', name };
    if (weight > PLAN_LIMITS.weight) return { kind: 'tooHeavy', name };
    if (present.includes(name)) return { kind: 'taken', name };
    if (seen.has(name)) return { kind: 'twice', name };
    seen.add(name);
  }
  return null;
}
