import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Link, World } from '#model/world.ts';
import { groupsOf, isCut, separate, sizesText } from './groups.ts';
import { roomOf } from '#ui/run/stage/geometry/layout.ts';
import { layoutWhole } from '#ui/run/stage/ground/ground-layout.ts';
import { dragMeaning, strokeMeaning } from '#ui/run/stage/interaction/stroke.ts';
import { slideAlong } from '#ui/run/stage/interaction/use-draw.ts';

const servers = ['n1', 'n2', 'n3', 'n4', 'n5'];
const layout = layoutWhole(roomOf({ width: 830, height: 535 }, false), {
  cast: { servers, clients: ['c1'], resource: null },
  shape: 'circle',
  hasValues: false,
});
const CUT: Link = { cut: true, held: false, latency: null, loss: null };
const cut = (ids: readonly string[]): World['links'] => Object.fromEntries(ids.map((id) => [id, CUT]));
const between = (some: readonly string[], rest: readonly string[]) =>
  cut(some.flatMap((a) => rest.flatMap((b) => [`${a}>${b}`, `${b}>${a}`])));

describe('groups', () => {
  it('split only when every link between them is cut in both directions', () => {
    const links = cut(['n1>n2', 'n1>n3', 'n1>n4', 'n1>n5']);
    expect(groupsOf(servers, (a, b) => isCut(links, a, b))).toEqual([servers]);
    const isolated = between(['n1'], ['n2', 'n3', 'n4', 'n5']);
    expect(sizesText(groupsOf(servers, (a, b) => isCut(isolated, a, b)))).toBe('1 | 4');
  });

  it('contain every server once, and keep connected servers together', async () => {
    await fc.assert(
      fc.property(fc.uniqueArray(fc.tuple(fc.constantFrom(...servers), fc.constantFrom(...servers))), (pairs) => {
        const apart = (a: string, b: string) => pairs.some(([c, d]) => (c === a && d === b) || (c === b && d === a));
        const groups = groupsOf(servers, apart);
        expect(groups.flat().sort()).toEqual(servers);
        const strangers = groups.flatMap((group, i) =>
          groups.slice(i + 1).flatMap((other) => group.flatMap((a) => other.map((b) => apart(a, b)))),
        );
        expect(strangers.every(Boolean)).toBe(true);
      }),
    );
  });

  it('stay separate when more servers are split off', () => {
    expect(
      separate(
        [
          ['n1', 'n2'],
          ['n3', 'n4', 'n5'],
        ],
        ['n3'],
      ),
    ).toEqual([['n3'], ['n1', 'n2'], ['n4', 'n5']]);
  });
});

describe('a stroke', () => {
  const around = (id: string) => {
    const { x, y } = layout.places[id]!;
    return Array.from({ length: 24 }, (_, i) => ({ x: x + 70 * Math.cos(i / 3.9), y: y + 70 * Math.sin(i / 3.9) }));
  };
  const across = [
    { x: layout.width / 2 - 260, y: 0.6 * layout.height },
    { x: layout.width / 2 + 260, y: 0.6 * layout.height },
  ];

  it('around a server isolates it', () => {
    expect(strokeMeaning(around('n2'), layout, {})?.choice).toEqual({
      type: 'partition',
      groups: [['n2'], ['n1', 'n3', 'n4', 'n5', 'c1']],
    });
  });

  it('across the stage partitions the servers and clients by side', () => {
    expect(strokeMeaning(across, layout, {})?.choice).toEqual({
      type: 'partition',
      groups: [
        ['n1', 'n2', 'n5', 'c1'],
        ['n3', 'n4'],
      ],
    });
  });

  it('leaves out a client whose cut link the partition would restore', () => {
    expect(strokeMeaning(across, layout, cut(['c1>n2']))?.choice).toMatchObject({
      groups: [
        ['n1', 'n2', 'n5'],
        ['n3', 'n4'],
      ],
    });
  });

  it('splits an existing partition further', () => {
    const links = between(['n1'], ['n2', 'n3', 'n4', 'n5']);
    expect(strokeMeaning(across, layout, links)?.groups).toEqual([['n1'], ['n2', 'n5'], ['n3', 'n4']]);
  });

  it('across one link cuts that link', () => {
    const [a, b] = [layout.places['n3']!, layout.places['n4']!];
    const middle = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
    const short = [
      { x: middle.x, y: middle.y - 12 },
      { x: middle.x, y: middle.y + 12 },
    ];
    expect(strokeMeaning(short, layout, {})?.choice).toEqual({ type: 'cut', links: ['n3>n4', 'n4>n3'] });
  });

  it('that crosses no link has no effect', () => {
    expect(
      strokeMeaning(
        [
          { x: 5, y: 5 },
          { x: 30, y: 9 },
        ],
        layout,
        {},
      ),
    ).toBeNull();
  });

  it('does not restore a cut link that it does not touch', () => {
    const links = cut(['n3>n4']);
    const stroke = strokeMeaning(across, layout, links);
    expect(stroke?.choice.type).toBe('cut');
    expect(stroke?.parts).toBe(true);
    expect(strokeMeaning(around('n2'), layout, links)?.choice.type).toBe('cut');
  });
});

describe('dragging from node to node', () => {
  it('cuts a working link and restores a cut one', () => {
    expect(dragMeaning('n1', 'n2', {}).type).toBe('cut');
    expect(dragMeaning('n1', 'n2', between(['n1'], ['n2'])).type).toBe('mend');
  });

  it('affects one direction when it follows a link', () => {
    expect(dragMeaning('n1', 'n2', {}, true)).toEqual({ type: 'cut', links: ['n1>n2'] });
    expect(dragMeaning('n1', 'n2', cut(['n1>n2']), true)).toEqual({ type: 'mend', links: ['n1>n2'] });
    expect(dragMeaning('n1', 'n2', cut(['n2>n1']), true)).toEqual({ type: 'cut', links: ['n1>n2'] });
  });

  it('is not a slide if it leaves the link, and may be a click if it barely moves', () => {
    const [a, b] = [layout.places['n1']!, layout.places['n2']!];
    const [dx, dy] = [b.x - a.x, b.y - a.y];
    const along = (share: number) => ({ x: a.x + dx * share, y: a.y + dy * share });
    expect(slideAlong([a, b], along(0.4), along(0.7))).toEqual([a, b]);
    expect(slideAlong([a, b], along(0.6), along(0.3))).toEqual([b, a]);
    expect(slideAlong([a, b], along(0.5), along(0.501))).toEqual([a, null]);
    expect(slideAlong([a, b], along(0.5), { x: along(0.5).x - dy / 3, y: along(0.5).y + dx / 3 })).toBeNull();
  });
});
