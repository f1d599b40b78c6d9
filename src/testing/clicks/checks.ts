/**
 * The checks of one screen. To check something else that the page shows, add it to `Screen`, add a check here, and plant a
 * fault for it in `checks.test.ts`.
 */
import type { Prediction } from '#model/story/story.ts';
import { happensAfter } from '#testing/ask/denials.ts';
import { compareConclusion } from './conclusion.ts';
import { decisionsIn, slotOf } from './decisions.ts';
import { canTalk, type Evidence } from './evidence.ts';
import type { Comparison, Oracle } from './oracles/oracle.ts';
import type { Screen } from './screen.ts';

type Check = (screen: Screen, evidence: Evidence, oracle: Oracle) => Iterable<Comparison>;

const kindOf = ({ expects }: Prediction): string => (expects as { readonly kind: string } | null)?.kind ?? '';

/** The stories send one request at a time, so a read must return the last acknowledged value or an unacknowledged one. */
function hasWrongRead({ requests, world, leg }: Evidence): boolean {
  return requests.some(({ command: { op, key }, began, end }) => {
    if (op !== 'get' || end?.outcome !== 'ok' || end.seq > world.seq) return false;
    const writes = requests.filter((one) => one.command.op === 'put' && one.command.key === key && one.began < began);
    const disk = leg.branch.scenario.disks['n1'] as { readonly store?: Record<string, string> } | undefined;
    const latest = writes.findLast((one) => one.end?.outcome === 'ok')?.command.value ?? disk?.store?.[key!] ?? null;
    const open = writes.filter((one) => one.end?.outcome === 'unknown').map(({ command }) => command.value);
    return end.result !== latest && !open.includes(end.result as string);
  });
}

export const CHECKS = {
  /** Every prediction comes true. */
  *outlook({ outlook }, evidence, oracle) {
    for (const { text, expects } of outlook) {
      const truth = expects === null ? null : oracle.comesTrue(expects, evidence);
      if (truth !== null) yield [text, true, truth];
    }
  },

  /** A hopeful outlook names the server that a client will ask in vain, and blames none that the client can reach. */
  *clients({ outlook }, { requests, world }, { hopes }) {
    const text = outlook.map((one) => one.text).join(' ');
    for (const [sentence, client, server] of text.matchAll(/(c\d) (?:is waiting for|will send a request to) (n\d)/g))
      yield [sentence, false, canTalk(world, client!, server!)];
    if (!outlook.some((one) => hopes.includes(kindOf(one)))) return;
    for (const { client, attempts, end } of requests) {
      if (end !== null && end.seq <= world.seq) continue;
      const to = attempts.find(({ closed }) => closed > world.seq)?.to;
      if (to === undefined) continue;
      const isAnswered = world.packets.some((packet) => packet.to === client && packet.reset !== true);
      const isWarned = text.includes(client) || text.includes(`${to} is cut off and cannot commit`);
      if (!canTalk(world, client, to) && !isAnswered) yield [`“${text}” warns ${client} of ${to}`, isWarned, true];
    }
  },

  /** Exactly the right properties fail, and no click violates one, apart from the one that the story is about. */
  *verdict({ verdict: { results, state, text } }, evidence, oracle) {
    const expected: { readonly [property: string]: boolean } = {
      ...(evidence.requests.some(({ command }) => command.op === 'get') && { linearizability: hasWrongRead(evidence) }),
      ...oracle.failures?.(evidence),
    };
    const failed = results.filter((one) => one.state === 'violated' || one.state === 'failed-not-guaranteed');
    const others = failed.filter(({ name }) => name !== evidence.leg.story.preset.violates);
    yield [`“${text}” reports a failure`, state === 'violated' || state === 'failed-not-guaranteed', failed.length > 0];
    const violated = others.filter((one) => one.state === 'violated').map(({ name }) => name);
    if (oracle.hasDiverged?.(evidence)) yield ['the disagreement is reported', others.length > 0, true];
    else yield ['the violations', violated, []];
    if (oracle.failures === undefined) return;
    const names = others.map(({ name }) => name);
    for (const name of new Set([...Object.keys(expected), ...(evidence.hasReplacedDisk ? [] : names)]))
      yield [`${name} has failed`, names.includes(name), expected[name] ?? false];
  },

  conclusion: ({ conclusion }, evidence, oracle) =>
    conclusion === null ? [] : compareConclusion(conclusion, evidence, oracle),

  /** Nothing that the lab has ruled out happens later, not even after healing. */
  *answers({ denials }, { world, leg, healed }) {
    for (const denial of denials)
      for (const { branch } of healed === null ? [leg] : [leg, healed])
        yield [`“${denial.typed}” can happen`, false, happensAfter(denial, branch, world.seq)];
  },

  /** The marks of the cells agree with what is committed so far, and by the end of the healed run. */
  *fates({ fates }, { world, leg, healed }) {
    if (fates.length === 0) return;
    const decisions = decisionsIn((healed ?? leg).branch);
    for (const { subject, fate } of fates) {
      const own = decisions.find((one) => one.subject === subject);
      // ZAB has no slots, but commits in the order of its zxids.
      const isPassedOver = own === undefined && decisions.some((one) => one.slot >= slotOf(leg.branch, subject));
      const isWrong = { safe: isPassedOver, lost: own !== undefined, open: own !== undefined && own.seq <= world.seq };
      yield [`${subject} is wrongly marked as ${fate}`, isWrong[fate], false];
    }
  },

  picture: ({ picture, companions }, evidence, oracle) => oracle.picture?.(picture, evidence, companions) ?? [],

  *badges({ badges, picture }, evidence, oracle) {
    for (const badge of badges)
      for (const [what, shown, expected] of oracle.badge?.(badge, evidence, picture) ?? [])
        yield [`${badge.node}: ${what}`, shown, expected];
  },
} satisfies { readonly [name: string]: Check };

export type CheckName = keyof typeof CHECKS;
