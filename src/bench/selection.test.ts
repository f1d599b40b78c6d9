import { describe, expect, it } from 'vitest';
import { PARTS } from './parts.ts';
import { selectParts } from './selection.ts';

const NAMES = PARTS.map(({ name }) => name);
const USUAL = NAMES.filter((name) => name !== 'bugs');

function select(...args: string[]) {
  const selection = selectParts(args, PARTS);
  return selection.type === 'run'
    ? { mode: selection.mode, names: selection.parts.map(({ name }) => name) }
    : selection;
}

describe('selectParts', () => {
  it('selects the summary of every part by default', () => {
    expect(select()).toEqual({ mode: 'summary', names: USUAL });
  });

  it('selects every part in full for "all"', () => {
    expect(select('all')).toEqual({ mode: 'full', names: USUAL });
    expect(select('fuzz', 'all')).toEqual({ mode: 'full', names: USUAL });
  });

  it('selects exactly one part for each name', () => {
    for (const name of NAMES) expect(select(name)).toEqual({ mode: 'full', names: [name] });
  });

  it('selects several parts once each, in the order of the table', () => {
    expect(select('attach', 'search', 'compare', 'attach')).toEqual({
      mode: 'full',
      names: ['search', 'compare', 'attach'],
    });
  });

  it('selects single bugs after the name of their part', () => {
    expect(selectParts(['bugs', 'persist-members'], PARTS)).toMatchObject({ parts: [{ cases: ['persist-members'] }] });
    expect(selectParts(['bugs'], PARTS)).toMatchObject({ parts: [{ cases: { length: 23 } }] });
    expect(select('bugs', 'persist')).toEqual({ type: 'error', text: expect.stringContaining('persist-members') });
  });

  it('selects a case of growth, or a group of them', () => {
    expect(selectParts(['growth', 'place/', 'fuzz/plan'], PARTS)).toMatchObject({
      parts: [{ name: 'growth', cases: ['fuzz/plan', 'place/keys', 'place/nodes'] }],
    });
  });

  it.each(['serach', 'persist-members', '--full', ''])('rejects "%s" and lists the valid names', (arg) => {
    expect(select('kernel', arg)).toEqual({
      type: 'error',
      text: `Unknown benchmark "${arg}". Valid names: ${NAMES.join(', ')}, all.`,
    });
  });

  it.each(['--list', '--help', '-h'])('lists every part with its description for %s', (flag) => {
    const selection = selectParts(['kernel', flag], PARTS);
    const rows = selection.type === 'help' ? selection.text.split('\n').map((row) => row.trim().split(/ {2,}/)) : [];
    for (const { name, description } of PARTS) expect(rows).toContainEqual([name, description]);
  });
});
