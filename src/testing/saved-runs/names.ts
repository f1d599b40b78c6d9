/** Collects the names that appear in links, files, plans, flags and JSON. */
import { CLAIM_IDS, runsOf } from '#app/learn/claims/claims.ts';
import { COURSE } from '#app/learn/course/course.ts';
import { EXAMPLE_NAMES } from '#app/own/examples/examples.ts';
import { CHALLENGES } from '#app/learn/exercises/challenges.ts';
import { EXPERIMENTS, SAMPLES } from '#app/tool-pages/pipeline/experiments.ts';
import { EXAMPLE_IDS } from '#app/tool-pages/placement/examples.ts';
import { MODEL_NAMES as REFERENCE_MODELS } from '#checks/explore/models/models.ts';
import { FAULT_KINDS } from '#checks/fuzz/shape.ts';
import { PROMISES } from '#checks/histories/question.ts';
import { MODEL_NAMES as HISTORY_MODELS } from '#checks/histories/model-for.ts';
import { HISTORY_FORMATS } from '#checks/histories/read.ts';
import { NEMESES } from '#cli/commands/attach/faults/random.ts';
import { variantNames } from '#library/explore.ts';
import { pluginFor, type ProtocolPlugin } from '#model/plugin.ts';
import type { Setting } from '#model/protocol.ts';
import { TRACK_STEPS } from '#model/track.ts';
import { HASHES } from '#placement/hashes/hashes.ts';
import { SCHEMES } from '#placement/schemes/schemes.ts';
import { WORKLOADS } from '#protocols/attached/node/state.ts';
import { attachedSource, plugins } from '#protocols/index.ts';
import { assemble } from '#app/share/scenario.ts';
import { namesOf } from '#testing/runs/scenario-run.ts';

type NameList = readonly [title: string, names: readonly string[]];

/** Every list of names, by its title in `testdata/names.txt`. */
export async function currentNames(): Promise<ReadonlyMap<string, readonly string[]>> {
  const sources = [...plugins, attachedSource];
  const loaded = await Promise.all(sources.map(({ load }) => load()));
  const attached = loaded.at(-1)!;
  return new Map([
    ['protocols', sources.map(({ name }) => name)],
    ...loaded.flatMap(protocolNames),
    ...WORKLOADS.map((workload): NameList => {
      const { scenario } = assemble(attached, { settings: { workload } });
      return [`attached ${workload} properties`, pluginFor(attached, scenario).properties.map(({ name }) => name)];
    }),
    // `grade` accepts a lesson or a challenge by its number too.
    ['course', COURSE.map(({ number, id }) => `${number}=${id}`)],
    ['challenges', CHALLENGES.map(({ number, id }) => `${number}=${id}`)],
    ['claims', CLAIM_IDS.flatMap((id) => [id, ...runsOf(id).map(([run]) => `${id}/${run}`)])],
    ['protocol examples', EXAMPLE_NAMES],
    ['track steps', TRACK_STEPS],
    ['placement schemes', SCHEMES.map(({ id }) => id)],
    ...SCHEMES.map(({ id, settings }): NameList => [`placement ${id} settings`, settingNames(settings)]),
    ['placement hashes', [...HASHES.keys()]],
    ['placement examples', EXAMPLE_IDS],
    ['pipeline experiments', EXPERIMENTS],
    ['pipeline samples', SAMPLES],
    ['reference models', REFERENCE_MODELS],
    ['history models', HISTORY_MODELS],
    ['history formats', HISTORY_FORMATS],
    ['consistency models', PROMISES],
    ['fuzz faults', FAULT_KINDS],
    ['attach faults', NEMESES],
  ]);
}

function protocolNames(one: ProtocolPlugin): readonly NameList[] {
  const { name, settings } = one.protocol;
  const { designs = [], experiments = [] } = one.measurable ?? {};
  return [
    [`${name} settings`, settingNames(settings)],
    [`${name} rules`, one.rules.map(({ id }) => id)],
    [`${name} corrections`, Object.keys(one.protocol.corrections ?? {})],
    [`${name} properties`, one.properties.map((each) => each.name)],
    [`${name} scenarios`, namesOf(one)],
    [`${name} notes`, Object.keys(one.notes)],
    [`${name} timers`, one.timers],
    [`${name} search variants`, variantNames(one)],
    [`${name} designs`, designs.map(({ id }) => id)],
    [
      `${name} experiments`,
      experiments.flatMap(({ id, variants = [] }) => [id, ...variants.map((variant) => `${id}/${variant.id}`)]),
    ],
  ];
}

function settingNames(settings: readonly Setting[]): readonly string[] {
  return settings.flatMap((setting) => [
    setting.key,
    ...(setting.kind === 'choice' ? setting.options.map((option) => `${setting.key}=${option}`) : []),
  ]);
}
