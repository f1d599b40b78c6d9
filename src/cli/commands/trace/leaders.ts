/** Prints the roles and leaders that server logs report. */
import {
  describeBand,
  formatEventTime,
  locateEvent,
  measureSpan,
  tellLeadership,
} from '#app/tool-pages/traces/leader-text.ts';
import { leaderStrings } from '#app/tool-pages/traces/strings/leaders.ts';
import type { Execution, ForeignTrace, Leadership } from '#checks/traces/trace.ts';
import { LANGUAGE } from '#cli/strings/strings.ts';

/** The elections come last, where a terminal leaves them in view. */
export function* printLeaders({ executions }: ForeignTrace): Generator<string> {
  for (const execution of executions) {
    const { leadership, name } = execution;
    if (leadership === undefined) continue;
    if (executions.length > 1) yield `=== ${name} ===`;
    const row = (text: string, events: readonly number[]): string => {
      const places = events.map((event) => locateEvent(execution, event, LANGUAGE));
      return `  ${formatEventTime(execution, events[0]!)}  ${text} (${places.join(', ')})`;
    };
    for (const [lane, server] of leadership.servers.entries()) {
      const bands = leadership.bands.filter((band) => band.lane === lane);
      if (bands.length === 0) continue;
      yield leaderStrings[LANGUAGE].rolesOf(server);
      for (const band of bands) yield row(describeBand(leadership, band, LANGUAGE), [band.from]);
      yield '';
    }
    const { headline, statements, caveats } = tellLeadership(execution, leadership, LANGUAGE);
    yield headline;
    for (const { text, events } of statements) yield row(text, events);
    yield* caveats;
  }
}

/** The JSON form, which refers to events by their `seq`. */
export function leadershipDocument(execution: Execution, leadership: Leadership): object {
  const { statements, caveats } = tellLeadership(execution, leadership, LANGUAGE);
  return {
    system: leadership.system,
    statements: leadership.statements.map((one, index) => ({
      kind: one.kind,
      ...('leader' in one && { leader: one.leader, term: one.term }),
      ...(one.kind === 'gap' && { ms: Math.round(measureSpan(execution.clock!, one)) }),
      text: statements[index]!.text,
      events: statements[index]!.events.map((event) => event + 1),
    })),
    roles: leadership.bands.map(({ lane, role, term, from, to }) => ({
      node: execution.lanes[lane],
      role,
      term,
      from: from + 1,
      to: to === null ? null : to + 1,
    })),
    caveats,
  };
}
