/** Release 1.11.0 made these links and this recording. */
import { expect, test } from 'vitest';
import { decodeSearch, encodeSearch, type LinkedSearch } from '#app/tool-pages/explore/search-link.ts';
import { decodeLoadTest, encodeLoadTest } from '#app/tool-pages/load/load-link.ts';
import { specsOf, type LoadTest, type RunSpec } from '#app/tool-pages/load/load-test.ts';
import { replay } from '#kernel/replay.ts';
import { print, printPlan } from '#model/text.ts';
import { plugins } from '#protocols/index.ts';
import { decodeLink, encodeLink } from './codec.ts';
import { readFile, writeFile } from './file.ts';
import type { Opened } from './shared.ts';
import { signature } from './signature.ts';

const RUN =
  '#s=13.8lKn321RTW_bMAz9KwLP3CClcRb4MGDA1lMOG_ZxMXxQZboW4kgeRccNuv33QXHstsCgg8T3-B4eqQrYtgJYoMEPWO1xozEf4ZFqfAbqyYmP4Yc_URwFSlNohI4sywNZgTKXA9OvKARlViEkYe_k61vQdeSO38bI42mBmGyToLze73xo6AkQ2tj3cSKeicYzOQGEnmyiz-zbHOG9QbAhTcSfWiGGUiOkYIfURflyJr5AudsiPFhxHZRmhzD50MRphhufjgcrFNwFymKJe58uwa0TUEo-hoM_eZkNzlHmTHMWDmt1600vUwlfbrnutEZ49Gf6OdyQQmeIo1ih78Tnq80snKyX-8gHsk3ubG2f6C9WNVaVRmg9kwpGLR8CNVZF9hrsmEgta8OwyYzJjGObuhdmeaz8YFl89lp71J_Xz2AwbDDcYdhiKNCZVdmR7f9jE0xWvZGoI9Hgw6Nyo6Q5c17R75GSKGc-BqOGUdSTMlDX-Hydd7PVCGZv99o1O6j_AQ&t=240';
const SEARCH =
  'form=J-QO701OQW6EMBD7SuRzDstu20MkXlJ6yJJJQRsmaJJAWcTfK6CterPHHtsrRok5tjHAQKzP0Hj07GDgy_MJjeg9zPuHxmSlt5xh4MjbEnZrIplIEgyXEDTa0BPnP3qPhV2CWTeNNg6DPdipRXEkMLgLWZe7PWsZBsqywGQppDFHeRzZ1d5D7gSdHQlmxbEgnctoov3tDE6Uc8-fP7VjsAyD2-UyJNWKTZ3iSvG14ZfjNNqSSPkYQpxJ9C9o-PWQZ-kzqS9Vq0pFVnxr-O2_UFdaLfUV2_YN';
const LOAD_TEST =
  'for=3000&warmUp=500&s=11.o5jxsV1UbW8TMQz-K8jiY5CuGxso39jGJGAIxMunqkJpztezLk1uTtKuIP47cnK9duikKHbs5-znibOEmAIjqCW49QIUcFkuZLkEBXFhyrouqwUF2-ApBYaVWqg3avlWXTRKvsQZV-oPMI6OrEkUPGhg0yVJ7Q23EfRCQRwN4_fJbqYj8hvQ0JvYgwIbRsII-lIBh5yQ6_538FghZPdgEnp7AH2lYB94cMG0oOFg4_qVlMxo2nsOW9Dg0LTIAmxsj6A74yJO1o_kQC-apmkUuGCHCBp88AhK0iKCvpKjFtt81tYRoc9-iF-R78lhqbGlmMjbdFtOKrKCtbFDHk_I1f7gE_LOnP5v2Pa0w-d-BY78Blmsgj_MnQt5icmm-3jwFrQooGBPvg170IuLtwrQoZWSf9AWQ04l50ygB7OZGozejLEP6f0O-QD6-vWR-znzUsKq7xsmPtzkdoNpKovDeDcRJBrVSkbym1MzF5LfGXKZcQa9rrwHISeM6EU4k1CiFeRYpF9ITOrJD0dGDDPtjBOtxkAxBsmLyXB61yWhSio12_HnWLbrzDF9K7BHa2pzIr647gMf8UPXka3REWMUotBvUl88Ax5mYQc83JFosM7Tff9NYwcK9kyFiEaBdYQ-zR1flcTqvEPTOvJ4FndrvEXp7HjFilcIp2d4N8YOoevOPJ_N0-yc-qoHHykVUqooJ8BZwRMooxkm_p55vozoz_iJyDuyRcU60tX-jwp8GoNHn8g4qDNa5VTwmDHjA22p_ryYX1hmVENHXYB6o94_jcTYzlwYtwlMqZeZ5pB9-4rDmkT7PdKmT3IfQJVX5BMeQMNLxseMMf3KTPJymafb4H2diDjNQhyDj3g-H7ZHO8x0iXG6xFdN81ctV2q5rExYNrF_0QXnwh5Zx4U628Nqpf6U8Eb57NzqHw&v=UkFfuYXMMQqAMAwF0KuE76pgBZdueg11SEvQQaMYFym9u7i4Oj94Q4LyJvDoUCIurLMYfMKxssLDGcWTbSFzTObCqI3RypdovKmtN3uhMheQc_ld_f9V0K6CnKcH';
/** It has `archive_timeout=200`. */
const RECOVERY =
  '#s=12.NEwCo02Pz2rDMAzG30VnHeKWrsO3vcAO-3MKwWiumhni2JPljKzs3YdLWoZ00PdD6PvUg7BPC8sKeECDR-wfcddhK5XKA16AxH-GhV1MJwbbKN6ZhsipKthd1yF80-QKj5FndSX8MFjzgHcHpyQjqyOvIc1gIVMtDP8WYpgd5Tyt7sQTrWA7hKISvL7cUtozTYURfMrrW4jcnNuFPNGmzVWrrE9nZQG7b8nGsPB73siha6jOXzUpP1PkcntLkpLyK8vCssFf7IfWl-tgDIL52PujZw_DHw&t=11';

const momentsOf = ({ plugin, shared }: Opened) => replay(plugin!.protocol, shared!.trace);

test('a link keeps its client and the first node of each role, also when it is shared or saved again', async () => {
  const opened = await decodeLink(plugins, RUN);
  const { plugin, shared } = opened;
  const link = await decodeLink(plugins, `#${(await encodeLink(plugin!, shared!)).fragment}`);
  for (const one of [opened, link, await readFile(plugins, writeFile(plugin!, shared!))]) {
    const moments = momentsOf(one);
    const actions = moments.flatMap(({ choice }) =>
      /^(?:pause|crash|request|client)$/.test(choice?.type ?? '') ? print(choice!) : [],
    );
    expect(actions).toEqual(['pause n2', 'crash n3', 'request c1>n1 put x 1']);
    expect(signature(moments.at(-1)!.world)).toBe(shared!.checksum);
  }
});

test('a recording replays although a line has extra words, and a scenario file gets their meaning', async () => {
  const file = { consensusLab: 12, protocol: 'raft', plan: ['500ms crash n1 n2'] };
  const recording = await readFile(plugins, JSON.stringify({ ...file, length: 152, checksum: '1805b970' }));
  expect(signature(momentsOf(recording).at(-1)!.world)).toBe('1805b970');
  const { shared } = await readFile(plugins, JSON.stringify(file));
  expect(printPlan(shared!.trace.scenario.plan)).toBe('500ms crash n1,n2');
});

test('a search keeps the plan that it ran, and a new link keeps what was typed', { tags: 'slow' }, async () => {
  const { draft } = (await decodeSearch(plugins, SEARCH)) as LinkedSearch;
  expect(draft.shape.plan.split('\n')).toEqual([
    '300ms crash n1',
    '400ms pause follower.first,follower.first',
    '500ms request c1>n3 put x 1',
    '600ms request c1 put x 1,y=2',
  ]);
  const typed = { ...draft, shape: { ...draft.shape, plan: '1s crash n1 n2' } };
  expect(await decodeSearch(plugins, await encodeSearch(typed))).toMatchObject({ draft: typed });
});

test('a load test keeps the plans that it ran, and a new link keeps what was typed', { tags: 'slow' }, async () => {
  const plansOf = (one: LoadTest) => (specsOf(one) as RunSpec[]).map(({ scenario }) => printPlan(scenario.plan));
  const old = (await decodeLoadTest(plugins, LOAD_TEST)) as LoadTest;
  expect(plansOf(old)).toEqual([
    '1000ms crash follower.first:s1,follower.first:s1',
    '1000ms crash s1a\n2000ms latency 50ms',
    '1000ms crash s1a',
  ]);
  expect(old.variants[1]!.changes.plan).toBe('1s crash s1a # one');
  const variants = [{ name: 'A', changes: { plan: '1s crash s1a s1b' } }];
  const query = await encodeLoadTest(old.plugin, (specsOf(old) as RunSpec[])[0]!, { variants });
  expect(plansOf((await decodeLoadTest(plugins, query)) as LoadTest)[1]).toBe('1000ms crash s1a,s1b');
});

test('archive_timeout is in seconds in a new file, and stored runs keep their value', async () => {
  const timeoutOf = ({ shared }: Opened) => shared!.trace.scenario.config['archive_timeout'];
  const fileOf = (consensusLab: number) =>
    readFile(plugins, JSON.stringify({ consensusLab, protocol: 'recovery', settings: { archive_timeout: 60 } }));
  const link = await decodeLink(plugins, RECOVERY);
  const saved = await readFile(plugins, writeFile(link.plugin!, link.shared!));
  expect([link, saved, await fileOf(14), await fileOf(15)].map(timeoutOf)).toEqual([200, 200, 60, 60_000]);
});
