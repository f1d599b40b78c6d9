/** Links that are posted in GitHub Flavored Markdown, which leaves final punctuation out of an automatic link. */
import { marked } from 'marked';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { encodeExercise, exerciseIn, parametersOf } from '#app/learn/exercises/link.ts';
import { questionInLink, witnessLink } from '#app/play/ask/witness-link.ts';
import { firstBranch } from '#app/run/branch.ts';
import { parseScreenPlace, printScreenPlace } from '#app/screen/drawers.ts';
import { packJson, unpackJson } from '#app/share/codec.ts';
import { findUnreadParts } from '#app/share/link-parts.ts';
import { repairLink } from '#app/share/link-repair.ts';
import { decodeLoadTest, encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { EXAMPLES } from '#app/tool-pages/placement/examples.ts';
import { decodePlan, encodePlan } from '#app/share/placement-link.ts';
import { addressInManual } from '#model/manual.ts';
import { traceUntil } from '#model/trace.ts';
import { plugins } from '#protocols/index.ts';
import raft from '#protocols/raft/index.ts';
import { sweep } from '#testing/vitest/sweep.ts';

const { scenario } = raft.scenarios[0]!;
const VALUES = ['a_', 'a.', 'a*', '~a~', 'a!', "a'", 'f(x', ':)', 'a, b?'];

/** The fragments that the lab reads when a reader clicks the link, for each way of posting it. */
function post(fragment: string): readonly string[] {
  const url = `https://lab.example/#${fragment}`;
  return [url, `See ${url}.`, `(${url})`, `**${url}**`, `[this](${url})`, `<${url}>`].map((text) =>
    repairLink(/href="([^"]*)"/.exec(marked(text, { async: false }))![1]!),
  );
}

const queryOf = (fragment: string): string => fragment.slice(fragment.indexOf('?') + 1);

async function findEndingInUnderscore(create: (attempt: number) => Promise<string>): Promise<string> {
  for (let attempt = 0; attempt < 2_000; attempt++) {
    const text = await create(attempt);
    if (text.endsWith('_')) return text;
  }
  throw new Error('no link ends with an underscore');
}

test('packed data may lose or gain final underscores, but nothing else', { tags: 'slow' }, async () => {
  const packed = await findEndingInUnderscore((seed) => packJson({ ...scenario, seed }));
  const read = (text: string) => unpackJson(text, v.object({ protocol: v.string() }), ({ protocol }) => protocol);
  for (const text of [packed.slice(0, -1), `${packed}_`, `${packed}__`]) expect(await read(text)).toBe('raft');
  expect(await read(packed.slice(0, -4))).toMatchObject({ kind: 'damaged' });
});

test('an exercise whose link ends with an underscore opens', { tags: 'slow' }, async () => {
  const form = { title: 'Week 3', question: '', options: [], task: 'Elect two leaders.', goal: 'leaders 2', hint: '' };
  const link = await findEndingInUnderscore((seed) =>
    encodeExercise(form, firstBranch(raft, { ...scenario, seed }), null),
  );
  expect(post(link)[0]).not.toMatch(/_$/);
  for (const posted of post(link)) expect(await exerciseIn(plugins, posted, 'en')).toMatchObject(form);
});

test('a load test whose link ends with an underscore opens', { tags: 'slow' }, async () => {
  const plugin = await plugins.find(({ name }) => name === 'balancer')!.load();
  const link = await findEndingInUnderscore((seed) =>
    encodeLoadTest(plugin, { scenario: { ...plugin.scenarios[0]!.scenario, seed }, duration: 2_000, warmUp: 0 }),
  );
  const intact = await decodeLoadTest(plugins, link);
  expect(intact).toHaveProperty('plugin');
  for (const posted of post(`/load?${link}`)) expect(await decodeLoadTest(plugins, queryOf(posted))).toEqual(intact);
});

sweep([...VALUES, '"a b"', '茶。', 'tea'])('a question and a followed key may end with %s', async (value) => {
  const witness = { trace: traceUntil(scenario, [], 0), position: 0, checksum: null };
  for (const posted of post(await witnessLink(raft, witness, `lost ${value}`)))
    expect(questionInLink(posted)).toBe(`lost ${value}`);
  for (const posted of post(`/placement?${await encodePlan({ plan: EXAMPLES[0]!.plan, at: 0, follow: value })}`))
    expect(await decodePlan(queryOf(posted))).toMatchObject({ follow: value, at: 0 });
});

test.each(VALUES)('a section of the manual may be called %s', (value) => {
  for (const posted of post(addressInManual('guide', value).slice(1)))
    expect(new URLSearchParams(queryOf(posted)).get('section')).toBe(value);
});

test.each([null, ...VALUES])('a link keeps the selected node db_ and the picture %s', (picture) => {
  const place = { timeline: false, timelineView: null, tab: null, node: 'db_', time: null, picture };
  for (const posted of post(`s=7.data&t=1&open=${printScreenPlace(place)}`)) {
    expect(parseScreenPlace(parametersOf(posted).get('open')!, ['db_'])).toEqual(place);
    expect(findUnreadParts(posted, { events: 1, nodes: ['db_'] })).toEqual([]);
  }
});
