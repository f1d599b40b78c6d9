/** Geometric checks of the labels on the stage. */
import type { Page } from '@playwright/test';

interface Shape {
  readonly name: string;
  /** The parts of one node, message or counter may overlap. */
  readonly owner: number | null;
  readonly kind: 'label' | 'box' | 'circle';
  readonly x: number;
  readonly y: number;
  readonly halfWidth: number;
  readonly halfHeight: number;
}

/** Labels that cover another label or a node, and anything that is outside the stage or the window, or under the title. */
export async function labelProblems(page: Page): Promise<readonly string[]> {
  const { shapes, frame } = await shapesOn(page);
  const clipped = shapes.filter(
    ({ x, y, halfWidth, halfHeight }) =>
      x - halfWidth < frame.left - 1 ||
      x + halfWidth > frame.right + 1 ||
      y - halfHeight < frame.top - 1 ||
      y + halfHeight > frame.bottom + 1,
  );
  const overlaps = shapes.flatMap((a, i) =>
    shapes.slice(0, i).flatMap((b) => (overlap(a, b) ? [`${a.name} covers ${b.name}`] : [])),
  );
  return [...clipped.map(({ name, x, y }) => `${name} is clipped at ${Math.round(x)}, ${Math.round(y)}`), ...overlaps];
}

function overlap(a: Shape, b: Shape): boolean {
  if (a.owner !== null && a.owner === b.owner) return false;
  const [dx, dy] = [Math.abs(a.x - b.x), Math.abs(a.y - b.y)];
  const [circle, other] = a.kind === 'circle' ? [a, b] : [b, a];
  if (circle.kind !== 'circle') return dx < a.halfWidth + b.halfWidth - 1 && dy < a.halfHeight + b.halfHeight - 1;
  if (other.kind === 'circle') return Math.hypot(dx, dy) < a.halfWidth + b.halfWidth - 1;
  return Math.hypot(Math.max(0, dx - other.halfWidth), Math.max(0, dy - other.halfHeight)) < circle.halfWidth - 1;
}

function shapesOn(page: Page) {
  const stage = page.getByRole('main').locator('svg[role=toolbar]').first();
  return stage.evaluate((svg) => {
    const owners = [...svg.querySelectorAll('g')] as readonly Element[];
    const shapeOf = (element: Element, kind: Shape['kind'], name: string, height = 1): Shape => {
      const box = element.getBoundingClientRect();
      const [halfWidth, halfHeight] = [box.width / 2, (box.height / 2) * height];
      const group = element.closest('[data-key^=node], [data-counter], g:has(> [data-label])');
      const owner = group === null ? null : owners.indexOf(group);
      return { name, owner, kind, x: box.x + halfWidth, y: box.y + box.height / 2, halfWidth, halfHeight };
    };
    // A node also has invisible shapes, which enlarge its target.
    const isPainted = (shape: Element): boolean => {
      const { fill, stroke } = getComputedStyle(shape);
      const hasPaint = [fill, stroke].some((paint) => paint !== 'none' && paint !== 'rgba(0, 0, 0, 0)');
      return hasPaint && shape.checkVisibility({ opacityProperty: true, visibilityProperty: true });
    };
    const labels = [...svg.querySelectorAll('text')]
      .filter(
        (text) => text.textContent !== '' && text.checkVisibility({ opacityProperty: true, visibilityProperty: true }),
      )
      // `checkVisibility` does not notice `display: none` on an SVG group.
      .filter((text) => text.getBoundingClientRect().width > 0)
      // The box of a text includes the space between lines.
      .map((text) => shapeOf(text, 'label', `“${text.textContent}”`, 0.7));
    const nodes = [...svg.querySelectorAll('[data-key^=node]')].flatMap((node) => {
      const body = [...node.querySelectorAll('circle, rect')].find(isPainted);
      return body === undefined
        ? []
        : [shapeOf(body, body.matches('circle') ? 'circle' : 'box', node.getAttribute('data-key')!)];
    });
    const boxes = [...svg.querySelectorAll('[data-label], [data-counter] > rect')]
      .filter((box) => isPainted(box) && box.getBoundingClientRect().width > 0)
      .map((box) => shapeOf(box, 'box', `the box of “${box.parentElement!.textContent}”`));
    const around = [
      ...svg.closest('section')!.parentElement!.querySelectorAll('[data-part=menus] button, [data-part=hints] p'),
    ]
      .filter((part) => part.checkVisibility())
      .map((part) => shapeOf(part, 'label', `“${part.textContent}”`, 0.7));
    const { left, top, right, bottom } = svg.getBoundingClientRect();
    const frame = {
      left: Math.max(0, left),
      top: Math.max(0, top),
      right: Math.min(innerWidth, right),
      bottom: Math.min(innerHeight, bottom),
    };
    return { shapes: [...nodes, ...boxes, ...labels, ...around], frame };
  });
}

/** The nodes on each ground of a torn stage, from left to right. A node that stands on a tear is on none. */
export function sidesOn(page: Page): Promise<readonly (readonly string[])[]> {
  const stage = page.getByRole('main').locator('svg[role=toolbar]').first();
  return stage.evaluate((svg) => {
    const tears = [...svg.querySelectorAll('[data-tear]')].map((tear) => tear.getBoundingClientRect());
    const nodes = [...svg.querySelectorAll<SVGElement>('[data-key^=node]')].map((node) => ({
      id: node.dataset['key']!.replace('node ', ''),
      box: node.querySelector('circle, rect')!.getBoundingClientRect(),
    }));
    return [...tears, null].map((next, i) =>
      nodes
        .filter(({ box }) => box.left >= (tears[i - 1]?.right ?? 0) && box.right <= (next?.left ?? innerWidth))
        .map(({ id }) => id)
        .sort(),
    );
  });
}

/** The nodes on each side of a ring's tear, or else those with each letter or torn edge. */
export function sidesOnRing(page: Page): Promise<readonly (readonly string[])[]> {
  const stage = page.getByRole('main').locator('svg[role=toolbar]').first();
  return stage.evaluate((svg) => {
    const tear = svg.querySelector<SVGPathElement>('[data-tear]');
    const [a, b] = [0, 0.45].map((share) => tear?.getPointAtLength(share * tear.getTotalLength()));
    const sides = new Map<unknown, string[]>();
    for (const node of svg.querySelectorAll<SVGGElement>('[data-key^=node]')) {
      const id = node.dataset['key']!.replace('node ', '');
      const { e: x, f: y } = node.transform.baseVal.getItem(0).matrix;
      const side =
        a && b
          ? (b.x - a.x) * (y - a.y) > (b.y - a.y) * (x - a.x)
          : (svg.querySelector(`[data-side-of=${id}]`)?.textContent ?? svg.querySelector(`[data-moat=${id}]`));
      sides.set(side, [...(sides.get(side) ?? []), id]);
    }
    return [...sides.values()];
  });
}
