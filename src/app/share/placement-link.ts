/**
 * Encodes a plan in a URL as `#placement?p=1.<base64url>&at=<changes>&key=<followed>`. The payload is deflated JSON,
 * and the number before the dot is the format version. All settings are written out, so that changing a default never
 * changes an old link.
 */
import * as v from 'valibot';
import type { Plain, Setting } from '#model/protocol.ts';
import { PLAN_LIMITS, type Plan } from '#placement/lab/plan.ts';
import { completeSettings } from '#placement/build.ts';
import { MAX_RING_SIZE } from '#placement/read-positions.ts';
import { schemeNamed } from '#placement/schemes/schemes.ts';
import { fromBase64url, toBase64url } from './base64url.ts';
import { parseChecked, plain } from './checked.ts';
import { deflated, inflated } from './deflate.ts';
import type { LoadError } from './strings/load-error.ts';
import { detailed } from './strings/strings.ts';
import { encodeLinkText } from '#base/link-text.ts';

export interface LinkedPlan {
  readonly plan: Plan;
  readonly at: number;
  readonly follow: string | null;
}

const INFLATED = 4_000_000;

const Name = v.pipe(v.string(), v.nonEmpty(), v.maxLength(PLAN_LIMITS.name));
const Weight = v.pipe(v.number(), v.gtValue(0), v.maxValue(PLAN_LIMITS.weight));
const Seed = v.pipe(v.number(), v.safeInteger());
const Keys = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(PLAN_LIMITS.keys));
const Positions = v.pipe(v.array(v.number()), v.minLength(1), v.maxLength(PLAN_LIMITS.positions));
const RingSize = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(MAX_RING_SIZE));
const MemberEntry = v.strictObject({
  id: Name,
  weight: Weight,
  rack: v.pipe(v.string(), v.maxLength(PLAN_LIMITS.name)),
  zone: v.pipe(v.string(), v.maxLength(PLAN_LIMITS.name)),
  up: v.boolean(),
  positions: v.optional(Positions),
});
const ChangeEntry = v.variant('type', [
  v.strictObject({ type: v.literal('add'), member: MemberEntry }),
  v.strictObject({ type: v.literal('remove'), id: Name }),
  v.strictObject({ type: v.literal('weigh'), id: Name, weight: Weight }),
  v.strictObject({ type: v.literal('fail'), id: Name }),
  v.strictObject({ type: v.literal('restore'), id: Name }),
  v.strictObject({ type: v.literal('move'), id: Name, rack: v.string(), zone: v.string() }),
]);
const KeyEntry = v.variant('kind', [
  v.strictObject({ kind: v.literal('uniform'), count: Keys, seed: Seed }),
  v.strictObject({ kind: v.literal('sequential'), count: Keys, seed: Seed }),
  v.strictObject({ kind: v.literal('padded'), count: Keys, seed: Seed }),
  v.strictObject({
    kind: v.literal('zipf'),
    count: Keys,
    seed: Seed,
    distinct: Keys,
    exponent: v.pipe(v.number(), v.minValue(0), v.maxValue(4)),
  }),
  v.strictObject({
    kind: v.literal('pasted'),
    keys: v.pipe(v.array(v.string()), v.minLength(1), v.maxLength(PLAN_LIMITS.keys)),
    ring: v.optional(v.strictObject({ size: RingSize, positions: Positions })),
  }),
]);
const PaneEntry = v.pipe(
  v.strictObject({ scheme: v.string(), settings: v.record(v.string(), plain) }),
  v.check(({ scheme }) => schemeNamed(scheme) !== undefined, 'no such scheme'),
);

/** Version 1. Its fields are frozen, and a new one must be optional. */
const PlanEntry = v.strictObject({
  members: v.pipe(v.array(MemberEntry), v.minLength(1), v.maxLength(PLAN_LIMITS.members)),
  changes: v.pipe(v.array(ChangeEntry), v.maxLength(PLAN_LIMITS.changes)),
  keys: KeyEntry,
  replicas: v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(PLAN_LIMITS.replicas)),
  apart: v.picklist(['nothing', 'rack', 'zone', 'hdfs']),
  panes: v.union([v.strictTuple([PaneEntry]), v.strictTuple([PaneEntry, PaneEntry])]),
});

const ConsistentPlan = v.pipe(
  PlanEntry,
  v.check(({ keys, panes }) => {
    if (keys.kind !== 'pasted' || keys.ring === undefined) return true;
    const { length } = keys.ring.positions;
    return (
      keys.keys.length === length &&
      new Set(keys.keys).size === length &&
      panes.length === 1 &&
      panes[0].scheme === 'ring'
    );
  }, 'the positions do not match the keys or the scheme'),
);

export function completePlan(plan: Plan): Plan {
  const panes = plan.panes.map((pane) => ({
    ...pane!,
    settings: completeSettings(schemeNamed(pane!.scheme)!, pane!.settings),
  }));
  return { ...plan, panes: panes as unknown as Plan['panes'] };
}

/** Returns the part of the URL after `#placement?`. */
export async function encodePlan({ plan, at, follow }: LinkedPlan): Promise<string> {
  const packed = toBase64url(deflated(JSON.stringify(completePlan(plan))));
  // The key is not last, because punctuation after the link would become part of it.
  return `p=1.${packed}${follow === null ? '' : `&key=${encodeLinkText(follow)}`}&at=${at}`;
}

/** Returns null if the query has no plan. Errors are returned, never thrown. */
export async function decodePlan(query: string): Promise<LinkedPlan | LoadError | null> {
  const parameters = new URLSearchParams(query);
  const text = parameters.get('p');
  if (text === null) return null;
  const [, version, packed] = /^(\d{1,9})\.(.*)$/s.exec(text) ?? [];
  if (version === undefined || packed === undefined || Number(version) === 0)
    return { kind: 'damaged', detail: detailed((strings) => strings.noVersion) };
  if (Number(version) > 1) return { kind: 'newer-version', version: Number(version), newest: 1 };
  const bytes = fromBase64url(packed);
  const unpacked = bytes === null ? 'damaged' : await inflated(bytes, INFLATED);
  if (unpacked === 'too-large') return { kind: 'too-large', limit: INFLATED };
  if (unpacked === 'damaged') return { kind: 'damaged', detail: detailed((strings) => strings.garbled) };
  const plan = parsePlan(unpacked.text);
  if ('kind' in plan) return plan;
  const at = Number(parameters.get('at') ?? NaN);
  return {
    plan,
    at: Number.isInteger(at) && at >= 0 ? Math.min(at, plan.changes.length) : plan.changes.length,
    follow: parameters.get('key'),
  };
}

export function parsePlan(json: string): Plan | LoadError {
  return parseChecked(ConsistentPlan, json, (read): Plan => {
    const plan = read as Plan;
    const panes = plan.panes.map((pane) => ({ ...pane!, settings: allowedSettings(pane!.scheme, pane!.settings) }));
    return { ...plan, panes: panes as unknown as Plan['panes'] };
  });
}

/** Keeps the given settings that are valid for the scheme, and uses defaults for the rest. */
export function allowedSettings(scheme: string, given: Plan['panes'][0]['settings']): Plan['panes'][0]['settings'] {
  return Object.fromEntries(
    schemeNamed(scheme)!.settings.map((setting) => {
      const value = given[setting.key];
      return [setting.key, isAllowed(setting, value) ? value! : setting.value];
    }),
  );
}

function isAllowed(setting: Setting, value: Plain | undefined): boolean {
  switch (setting.kind) {
    case 'number':
      return typeof value === 'number' && value >= setting.min && value <= setting.max;
    case 'choice':
      return typeof value === 'string' && setting.options.includes(value);
    case 'switch':
    case 'text':
      return typeof value === typeof setting.value;
  }
}
