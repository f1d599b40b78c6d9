import { expect, test } from 'vitest';
import { SearchIndex, type Searchable } from './search-index.ts';

function indexOf(...entries: readonly (Partial<Searchable> & { readonly title: string })[]) {
  const index = new SearchIndex({
    stopWords: 'a the what 的 会 是 什么',
    synonyms: ['abort, roll back, rollback', 'abort, 中止, 回滚', '2pc, 两阶段提交, 二阶段提交'],
  });
  for (const entry of entries)
    index.add({
      id: entry.title,
      keywords: [],
      answers: [],
      text: '',
      context: '',
      subject: null,
      weight: 1,
      ...entry,
    });
  return { index, find: (query: string) => index.search(query).map(({ id }) => id) };
}

test('a title counts more than a text, and a word that occurs nowhere finds nothing', () => {
  const { find } = indexOf({ title: 'x', text: 'lease' }, { title: 'The lease' }, { title: 'z' });
  expect(find('a lease')).toEqual(['The lease', 'x']);
  expect(['quorum', '…', '', 'constructor'].flatMap(find)).toEqual([]);
});

test('an entry that matches the whole question comes first, and unknown words are ignored', () => {
  const { find } = indexOf({ title: 'Lease' }, { title: 'Lease reads' });
  expect(find('reads lease')[0]).toBe('Lease reads');
  expect(find('lease clock')).toEqual(['Lease', 'Lease reads']);
});

test.each(['partitioned', 'partiti', 'pa', 'partiton', 'partitoin', 'PARTITIONS?'])('%s finds “partition”', (query) => {
  expect(indexOf({ title: 'A partition' }, { title: 'A crash' }).find(query)).toEqual(['A partition']);
});

test('a synonym is found while it is typed, and counts less than the word itself', () => {
  const { find } = indexOf({ title: 'Abort' }, { title: 'Rollback' });
  expect(find('rollback')).toEqual(['Rollback', 'Abort']);
  expect(find('the rollb')).toEqual(['Rollback', 'Abort']);
  expect(find('rolled back')).toHaveLength(2);
});

test('a question that names a subject prefers the entries of that subject', () => {
  const { find } = indexOf(
    { title: 'ZAB', subject: 'zab', names: ['ZAB'] },
    { title: 'Snapshot', subject: 'raft', text: 'unlike ZAB' },
    { title: 'Fuzzy snapshot', subject: 'zab', context: 'ZAB' },
  );
  expect(find('zab snapshot')[0]).toBe('Fuzzy snapshot');
});

test.each([
  ['选举', ['Raft 领导者选举']],
  ['raft选举是什么？', ['Raft 领导者选举']],
  ['举', ['Raft 领导者选举']],
  ['２ＰＣ', ['两阶段提交']],
  ['二阶段提交', ['两阶段提交']],
  ['提交', ['两阶段提交']],
  ['rollback', ['事务中止']],
  ['会话', ['客户端的会话']],
  ['举例', []],
  ['选择', []],
])('in Chinese, %s finds %j', (query, found) => {
  const titles = ['Raft 领导者选举', '两阶段提交', '事务中止', '客户端的会话'];
  expect(indexOf(...titles.map((title) => ({ title }))).find(query)).toEqual(found);
});

test('removed and excluded entries are not found', () => {
  const { index, find } = indexOf({ title: 'Lease' }, { title: 'Lease reads' });
  index.remove('Lease');
  expect(find('lease')).toEqual(['Lease reads']);
  expect(index.search('lease', () => 0)).toEqual([]);
});
