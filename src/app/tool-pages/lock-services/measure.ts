/** Measures an experiment's result from its run, using the claims and notes that all lock services share. */
import { momentsOf, type FinishedRun } from '#app/tool-pages/experiments/suite.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import { FIXED_LANGUAGE } from '#model/language.ts';
import type { Millis, NodeId, Params } from '#model/protocol.ts';
import type { Moment } from '#model/world.ts';
import type { Experiment, Question } from './experiments.ts';
import { scenarioOf } from './scenario.ts';

/** The result of an experiment. A time is null if the event never happened. */
export type Finding =
  /** `early` is true if the former holder was still using the lock. */
  | { readonly question: 'let-in'; readonly after: Millis | null; readonly early: boolean }
  | { readonly question: 'stops'; readonly after: Millis | null }
  | { readonly question: 'late-write'; readonly write: 'accepted' | 'refused' | 'not-sent' }
  /**
   * two: c2 got the lock while c1 was using it. kept: c1 still holds it at the end. passed: c2 got it after c1. none:
   * no client holds it.
   */
  | { readonly question: 'holders'; readonly holders: 'two' | 'kept' | 'passed' | 'none'; readonly lasted: Millis }
  | { readonly question: 'order'; readonly order: readonly NodeId[]; readonly promised: boolean }
  | { readonly question: 'wakes'; readonly woken: number }
  | { readonly question: 'round-trips'; readonly trips: number }
  | { readonly question: 'tokens'; readonly tokens: readonly number[] };

interface Measured extends FinishedRun {
  readonly finding: Finding;
}

interface Played {
  readonly plugin: ProtocolPlugin;
  readonly moments: readonly Moment[];
}

interface Noted {
  readonly moment: Moment;
  readonly at: Millis;
  readonly note: string;
  readonly params: Params;
}

/** Runs the experiment, yielding periodically so that the caller stays responsive. */
export function* measure(plugin: ProtocolPlugin, experiment: Experiment): Generator<undefined, Measured> {
  const scenario = scenarioOf(plugin, experiment);
  const moments: Moment[] = [];
  for (const moment of momentsOf(plugin, scenario, experiment.until)) if (moments.push(moment) % 100 === 0) yield;
  const [finding, shown = moments.at(-1)!] = ANSWERS[experiment.question]({ plugin, moments });
  return { scenario, finding, seq: shown.world.seq, length: moments.length - 1 };
}

function noted({ moments }: Played, node: NodeId | null, ...notes: readonly string[]): readonly Noted[] {
  return moments.flatMap((moment) =>
    moment.effects.flatMap((effect) =>
      effect.type === 'note' && notes.includes(effect.note) && (node ?? moment.node) === moment.node
        ? [{ moment, at: moment.world.now, note: effect.note, params: effect.with }]
        : [],
    ),
  );
}

function claimed({ effects }: Moment, claim: string): readonly Params[] {
  return effects.flatMap((effect) =>
    effect.type === 'fact' && effect.fact.type === 'claims' && effect.fact.claim === claim ? [effect.fact.with] : [],
  );
}

/**
 * Returns when c1's lease was last renewed before event `seq`. Redlock's servers do not track renewals, so there c1's
 * last message is used.
 */
function lastRenewal({ moments }: Played, seq: number): Millis {
  const before = moments.slice(0, seq);
  const renews = (moment: Moment) =>
    claimed(moment, 'locks').some(({ changes }) =>
      (changes as readonly Params[]).some(({ type, client }) => type === 'renewed' && client === 'c1'),
    );
  return (before.findLast(renews) ?? before.findLast(({ packet }) => packet?.from === 'c1'))!.world.now;
}

/** Returns whether c1 thought it held its lock at that moment. */
function relies(played: Played, { world }: Moment): boolean {
  const news = noted(played, 'c1', 'has-lock', 'sure-of-lock', 'doubts-lock', 'lost-lock', 'gives-back-lock');
  const latest = news.findLast(({ moment }) => moment.world.seq <= world.seq)?.note;
  return world.nodes['c1']!.status !== 'down' && (latest === 'has-lock' || latest === 'sure-of-lock');
}

const ANSWERS: {
  readonly [Q in Question]: (played: Played) => readonly [Finding & { question: Q }, shown?: Moment | undefined];
} = {
  'let-in'(played) {
    const [next] = noted(played, 'c2', 'has-lock');
    const after = next === undefined ? null : next.at - lastRenewal(played, next.moment.world.seq);
    return [{ question: 'let-in', after, early: next !== undefined && relies(played, next.moment) }, next?.moment];
  },

  stops(played) {
    const [end] = noted(played, 'c1', 'doubts-lock', 'lost-lock');
    const cut = played.moments.findIndex(({ choice }) => choice?.type === 'cut');
    return [{ question: 'stops', after: end === undefined ? null : end.at - lastRenewal(played, cut) }, end?.moment];
  },

  'late-write'(played) {
    const answers = noted(played, null, 'resource-written', 'stale-token', 'other-owner');
    const answer = answers.find(({ params }) => params['client'] === 'c1');
    const write = answer === undefined ? 'not-sent' : answer.note === 'resource-written' ? 'accepted' : 'refused';
    return [{ question: 'late-write', write }, answer?.moment];
  },

  holders(played) {
    const last = played.moments.at(-1)!;
    const [first, second, lost] = [
      noted(played, 'c1', 'has-lock')[0]!,
      noted(played, 'c2', 'has-lock')[0],
      noted(played, 'c1', 'lost-lock', 'doubts-lock').at(-1),
    ];
    const relied = relies(played, second?.moment ?? last);
    const holders = second === undefined ? (relied ? 'kept' : 'none') : relied ? 'two' : 'passed';
    const lasted = (relied ? (second?.at ?? last.world.now) : lost!.at) - first.at;
    return [{ question: 'holders', holders, lasted }, second?.moment];
  },

  order(played) {
    const grants = noted(played, null, 'has-lock').slice(1);
    const promised = played.plugin.properties.some(({ name }) => name === 'InLine');
    return [{ question: 'order', order: grants.map(({ moment }) => moment.node!), promised }, grants.at(-1)?.moment];
  },

  /** Counts the clients woken by the first release. */
  wakes({ moments }) {
    const woken = moments.flatMap((moment) => claimed(moment, 'woke').map(({ by }) => ({ moment, by })));
    const first = woken.filter(({ by }) => by === woken[0]!.by);
    return [{ question: 'wakes', woken: new Set(first.map(({ moment }) => moment.node)).size }, first.at(-1)?.moment];
  },

  /** Requests that are sent together count as one round trip. Keep-alives are not counted. */
  'round-trips'(played) {
    const view = played.plugin.views[FIXED_LANGUAGE];
    const [asked, granted] = noted(played, 'c1', 'asks-for-lock', 'has-lock').map(({ moment }) => moment);
    const steps = played.moments.slice(asked!.world.seq, granted!.world.seq).filter(({ node }) => node === 'c1');
    const trips = steps.filter(({ effects }) =>
      effects.some((effect) => effect.type === 'send' && view.message(effect.message).kind !== 'heartbeat'),
    );
    return [{ question: 'round-trips', trips: trips.length }, granted];
  },

  tokens(played) {
    const grants = noted(played, null, 'has-lock');
    const tokens = grants.flatMap(({ params: { token } }) => (typeof token === 'number' ? [token] : []));
    return [{ question: 'tokens', tokens }, grants.at(-1)?.moment];
  },
};
