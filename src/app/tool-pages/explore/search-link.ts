/**
 * The query of the Find violations page. `form` holds the form, and `start=1` starts its search. Without
 * `format`, the form's plan is from an old link.
 */
import * as v from 'valibot';
import { pluginNamed } from '#app/plugins/plugins.ts';
import { plain } from '#app/share/checked.ts';
import { packJson, unpackJson } from '#app/share/codec.ts';
import { FIRST_STRICT_FORMAT, readOldPlan } from '#app/share/old-plans.ts';
import type { LoadError } from '#app/share/strings/load-error.ts';
import { FAULT_KINDS } from '#checks/fuzz/shape.ts';
import type { PluginSource, ProtocolPlugin } from '#model/plugin.ts';
import { DEFAULT_VARIANT } from '#model/search-config.ts';
import { LIMITS } from '#model/world.ts';
import { MAX_WORKERS, shapeOf, type ExploreDraft } from './explore.ts';
import { ORDERS } from './job.ts';

const integer = (min: number, max = Number.MAX_SAFE_INTEGER) =>
  v.pipe(v.number(), v.integer(), v.minValue(min), v.maxValue(max));

const BOUNDS = ['epochs', 'timeouts', 'crashes', 'drops', 'partitions', 'tears', 'duplicates', 'inflight'] as const;

function schemaOf({ protocol, rules, search }: ProtocolPlugin): v.GenericSchema<unknown, ExploreDraft> {
  return v.strictObject({
    protocol: v.string(),
    kind: v.picklist(['explore', 'fuzz']),
    off: v.array(v.picklist(rules.map(({ id }) => id))),
    variant: v.picklist([DEFAULT_VARIANT, ...(search?.variants ?? []).map(({ name }) => name)]),
    servers: v.nullable(integer(1, LIMITS.servers)),
    clients: v.nullable(integer(0, LIMITS.clients)),
    bounds: v.record(v.picklist(BOUNDS), integer(0)),
    commands: v.nullable(v.array(v.string())),
    order: v.picklist(ORDERS),
    symmetry: v.boolean(),
    workers: integer(1, MAX_WORKERS),
    seed: integer(0),
    shape: v.strictObject({
      faults: v.array(v.picklist(FAULT_KINDS)),
      every: v.nullable(integer(1)),
      settings: v.record(v.picklist(protocol.settings.map(({ key }) => key)), plain),
      plan: v.string(),
    }),
  });
}

export async function encodeSearch(draft: ExploreDraft, starts = false): Promise<string> {
  const format = draft.shape.plan === '' ? '' : `format=${FIRST_STRICT_FORMAT}&`;
  return `${format}form=${await packJson(draft)}${starts ? '&start=1' : ''}`;
}

export interface LinkedSearch {
  readonly draft: ExploreDraft;
  readonly starts: boolean;
}

/** Returns null if the query holds no form. */
export async function decodeSearch(
  sources: readonly PluginSource[],
  query: string,
): Promise<LinkedSearch | LoadError | null> {
  const parameters = new URLSearchParams(query);
  const packed = parameters.get('form');
  if (packed === null) return null;
  const name = await unpackJson(packed, v.object({ protocol: v.string() }), ({ protocol }) => protocol);
  if (typeof name !== 'string') return name;
  const plugin = await pluginNamed(sources, name);
  if ('kind' in plugin) return plugin;
  const draft = await unpackJson(packed, schemaOf(plugin), (read) => read);
  if (!('shape' in draft)) return draft;
  const starts = parameters.get('start') === '1';
  if (parameters.has('format') || draft.shape.plan === '') return { draft, starts };
  const [old, now] = [await shapeOf(plugin, draft.shape, true), await shapeOf(plugin, draft.shape)];
  const plan = readOldPlan(draft.shape.plan, { ...old, plan: old.example.plan }, { ...now, plan: now.example.plan });
  return { draft: { ...draft, shape: { ...draft.shape, plan } }, starts };
}
