/** Makes shapes from the grid's coordinates, which it swaps if the lanes are vertical. */
import type { CentredBox, Point } from '#base/geometry.ts';
import { roundPx, svgNode, translate, type Attributes, type SvgNode } from './svg.ts';

export interface Font {
  readonly size: number;
  readonly fill: string;
  readonly weight?: number;
  readonly anchor?: 'middle' | 'end';
}

export function stroke(colour: string, width: number, dashes?: string): Attributes {
  return { fill: 'none', stroke: colour, 'stroke-width': width, ...(dashes && { 'stroke-dasharray': dashes }) };
}

/** The point is on the screen, at half the text's height. Many viewers ignore `dominant-baseline`. */
export function write(text: string, { x, y }: Point, { size, fill, weight, anchor }: Font): SvgNode[] {
  if (text === '') return [];
  const font = {
    'font-size': size,
    ...(weight && { 'font-weight': weight }),
    ...(anchor && { 'text-anchor': anchor }),
  };
  return [svgNode('text', { x, y: y + 0.35 * size, fill, ...font }, [text])];
}

export class Pen {
  readonly isVertical: boolean;

  constructor(isVertical: boolean) {
    this.isVertical = isVertical;
  }

  onScreen({ x, y }: Point): Point {
    return this.isVertical ? { x: y, y: x } : { x, y };
  }

  path(points: readonly Point[], style: Attributes): SvgNode {
    const pairs = points.map((point) => this.onScreen(point)).map(({ x, y }) => `${roundPx(x)} ${roundPx(y)}`);
    return svgNode('path', { d: `M${pairs.join('L')}`, ...style });
  }

  /** A line along the lanes. */
  along(left: number, right: number, y: number, style: Attributes): SvgNode {
    return this.path(
      [left, right].map((x) => ({ x, y })),
      style,
    );
  }

  across(x: number, top: number, bottom: number, style: Attributes): SvgNode {
    return this.path(
      [top, bottom].map((y) => ({ x, y })),
      style,
    );
  }

  rect({ x, y, width, height }: CentredBox, style: Attributes): SvgNode {
    const size = this.onScreen({ x: width, y: height });
    return svgNode('rect', {
      ...this.onScreen({ x: x - width / 2, y: y - height / 2 }),
      width: size.x,
      height: size.y,
      ...style,
    });
  }

  /** Moves a symbol that is drawn around the origin. It stays upright. */
  stamp(point: Point, symbol: readonly SvgNode[]): SvgNode {
    const { x, y } = this.onScreen(point);
    return translate(x, y, symbol);
  }

  /** Writes a centred text in the direction of the lanes. */
  writeAlong(text: string, point: Point, font: Font): SvgNode[] {
    const centre = this.onScreen(point);
    const nodes = write(text, centre, { ...font, anchor: 'middle' });
    if (!this.isVertical) return nodes;
    // Unlike a rotation, this keeps Chinese characters upright.
    return nodes.map((node) => ({ ...node, attributes: { ...node.attributes, ...centre, 'writing-mode': 'tb' } }));
  }
}
