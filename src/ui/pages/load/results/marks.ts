/** The events of a measured run that its charts mark. */
import { group } from 'd3';
import { describeChoice } from '#app/tool-pages/load/fault-plan.ts';
import type { Measurement } from '#app/tool-pages/load/measurements.ts';
import { propertyTitle } from '#app/plugins/property-strings.ts';
import { joinSentences, withFullStop } from '#base/prose.ts';
import type { TimeMark } from '#model/panels/charts.ts';
import type { Language } from '#model/language.ts';
import { BUCKET_MS, type Mark } from '#model/load/load.ts';
import type { ProtocolPlugin } from '#model/plugin.ts';
import type { Millis } from '#model/protocol.ts';
import { print } from '#model/text.ts';
import { loadPageStrings } from '#ui/pages/load/strings/en.ts';

const noteOf = ({ note, params, node }: Mark & { kind: 'ignored' }, plugin: ProtocolPlugin, language: Language) =>
  plugin.strings[language].notes[note]!(params, node);

export function markOf(mark: Mark, plugin: ProtocolPlugin, { spec }: Measurement, language: Language): TimeMark {
  const { charts, faults } = loadPageStrings[language];
  const { at } = mark;
  switch (mark.kind) {
    case 'plan': {
      const described = describeChoice(mark.line ?? mark.choice, plugin.loadForm?.[language], spec.scenario);
      return mark.skipped ? { at, kind: 'change', label: faults.skipped(described.label) } : { at, ...described };
    }
    case 'leader':
      return { at, kind: 'change', label: charts.elected(mark.node) };
    case 'health': {
      const change = charts.health[mark.change](mark.server);
      const { balancers = 1, layers = 1 } = spec.scenario.config;
      return {
        at,
        kind: 'change',
        label: balancers === 1 && layers === 1 ? change : charts.byBalancer(change, mark.node),
      };
    }
    case 'error':
      return { at, kind: 'fault', label: charts.threw(mark.node) };
    case 'ignored':
      return { at, kind: 'change', label: noteOf(mark, plugin, language).title };
    case 'property':
      return {
        at,
        kind: mark.guaranteed ? 'violation' : 'fault',
        label: charts.propertyFailed(propertyTitle(plugin, language, mark.property)),
      };
  }
}

/** A line of the plan that names several nodes has a mark for each. Keeps one, which is skipped only if all are. */
export function oncePerLine(marks: readonly Mark[]): readonly Mark[] {
  const keyOf = (mark: Mark) => (mark.kind === 'plan' && mark.line ? `${mark.at} ${print(mark.line)}` : mark);
  return [...group(marks, keyOf).values()].map(
    (same) => same.find((mark) => mark.kind === 'plan' && !mark.skipped) ?? same[0]!,
  );
}

/** The first election of each shard, in which no leader was replaced. */
export function firstElections(
  plugin: ProtocolPlugin,
  { spec, items }: Measurement,
  language: Language,
): ReadonlySet<Mark> {
  const elections = items.flatMap(({ marks }) => marks.filter((mark) => mark.kind === 'leader'));
  const shards = plugin.livePicture?.views[language].draw(spec.scenario, []).system.shards ?? [];
  return new Set(
    shards.flatMap(({ copies }) => elections.find(({ node }) => copies.some(({ id }) => id === node)) ?? []),
  );
}

/** Leaves out the `first` elections, and an old primary that restarts without knowing that it was replaced. */
export function notableMarks(marks: readonly Mark[], first: ReadonlySet<Mark>): readonly Mark[] {
  const restarts = new Set(
    marks.map((mark) => mark.kind === 'plan' && mark.choice.type === 'restart' && `${mark.at} ${mark.choice.node}`),
  );
  return oncePerLine(marks).filter(
    (mark) => mark.kind !== 'leader' || (!first.has(mark) && !restarts.has(`${mark.at} ${mark.node}`)),
  );
}

/** Says which lines of the plan had no effect, and why. With `at`, it covers only the lines of that time. */
export function withoutEffect(
  plugin: ProtocolPlugin,
  measurement: Measurement,
  language: Language,
  at?: Millis,
): readonly string[] {
  const { items, spec } = measurement;
  const marks = (at === undefined ? items : items.slice(at / BUCKET_MS, at / BUCKET_MS + 1)).flatMap(
    (one) => one.marks,
  );
  const texts = oncePerLine(marks).flatMap((mark) => {
    if (mark.kind === 'ignored') {
      const { title, text } = noteOf(mark, plugin, language);
      return joinSentences([withFullStop(title), text]);
    }
    if (mark.kind !== 'plan' || !mark.skipped) return [];
    const { label } = describeChoice(mark.line ?? mark.choice, plugin.loadForm?.[language], spec.scenario);
    return loadPageStrings[language].faults.notPossible(label, mark.at / 1000);
  });
  return [...new Set(texts)];
}
