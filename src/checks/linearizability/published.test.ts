/** Histories whose verdicts are published or were made by an independent check; see `../shared/histories/formats.md`. */
import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { readHistory } from '#checks/histories/read.ts';
import { checkText } from '#testing/histories/histories.ts';
import { check } from './check.ts';
import { modelNamed } from './models/models.ts';

const DATA = '../shared/histories';
const ABSENT = !existsSync(`${DATA}/verdicts.tsv`);

interface Published {
  readonly file: string;
  readonly model: string;
  readonly verdict: string;
  /** The position of the first wrong operation's return, or '' if it was not published. */
  readonly firstBad: string;
}

const MODEL_NAMES: { readonly [published: string]: string } = {
  'cas-register strict-fail': 'cas-register-strict',
  'cas-register (knossos)': 'cas-register',
  'multi-register txn': 'multi-register',
};

function published(): readonly Published[] {
  if (ABSENT) return [];
  return readFileSync(`${DATA}/verdicts.tsv`, 'utf8')
    .trim()
    .split('\n')
    .slice(1)
    .map((line) => {
      const [file = '', , , model = '', , verdict = '', , , , firstBad = ''] = line.split('\t');
      return { file, model: MODEL_NAMES[model] ?? (model.startsWith('kv') ? 'key-value' : model), verdict, firstBad };
    })
    .filter(({ file, model }) => modelNamed(model) !== undefined && existsSync(`${DATA}/${file}`));
}

const eventsIn = (file: string) => readHistory(readFileSync(`${DATA}/${file}`, 'utf8')).events;

/** Returns a summary such as 'false at 85'. */
function runCheck(file: string, model: string): string {
  const { verdict, firstBad, operations } = check(eventsIn(file), modelNamed(model)!);
  return firstBad === null ? `${verdict}` : `${verdict} at ${operations[firstBad.operation]!.return}`;
}

describe.skipIf(ABSENT)('published histories (skipped without ../shared)', () => {
  test('every verdict, and the first wrong operation where it is known', { tags: 'slow' }, () => {
    const all = published();
    expect(all.length).toBeGreaterThan(180);
    const wrong = all.flatMap(({ file, model, verdict, firstBad }) => {
      const said = runCheck(file, model);
      const expected = firstBad === '' ? verdict : `${verdict} at ${firstBad}`;
      return (firstBad === '' ? said.split(' ')[0] : said) === expected ? [] : [`${file}: ${said}, not ${expected}`];
    });
    expect(wrong).toEqual([]);
  });

  test('none of the 116 good histories of Knossos fails when its reads of nil are checked', { tags: 'slow' }, () => {
    const good = published().filter(({ file, verdict }) => file.includes('knossos/') && verdict === 'true');
    const answers = good.map(({ file }) => checkText(readFileSync(`${DATA}/${file}`, 'utf8')));
    expect(answers).toHaveLength(116);
    expect(answers.flatMap(({ coverage }) => coverage.causes).filter(({ kind }) => kind === 'nil-read')).toEqual([]);
    const others = answers.filter(({ checkResult }) => checkResult.verdict !== true);
    // In four of them no operation succeeded, so there is nothing to check.
    expect(
      others.map(({ checkResult, history }) => [checkResult.verdict, history.events.some(({ type }) => type === 'ok')]),
    ).toEqual(Array.from({ length: 4 }, () => ['unknown', false]));
  });

  test(
    'the etcd verdicts are the same whether a failed compare-and-set is observed or ignored',
    { tags: 'slow' },
    () => {
      const all = published().filter(({ model }) => model === 'cas-register-strict');
      expect(
        all.filter(({ file }) => runCheck(file, 'cas-register') !== runCheck(file, 'cas-register-strict')),
      ).toEqual([]);
    },
  );

  test('an etcd log and Jepsen’s EDN file of the same run get the same verdict', () => {
    for (const { file } of published()
      .filter(({ model }) => model === 'cas-register-strict')
      .slice(0, 10)) {
      const edn = file.replace('etcd-jepsen', 'etcd-jepsen-edn').replace('.log', '.edn');
      expect(runCheck(edn, 'cas-register').split(' ')[0], file).toBe(
        runCheck(file, 'cas-register-strict').split(' ')[0],
      );
    }
  });
});
