/** The canvas of one placement. It is redrawn when something changes, and on every frame while keys are moving. */
import type { Point } from '#base/geometry.ts';
import type { PlacementStats } from '#placement/lab/stats.ts';
import { onThemeChange, paletteOf } from '#ui/shared/drawing/palette.ts';
import { geometryOf, placeAt, type Geometry } from './geometry.ts';
import { movingKeysOf, paintMovingKeys, type MovingKey } from './moving-keys.ts';
import { paintFollowed } from './paint-keys.ts';
import { downOf, paintPlacement, paintsOf, type Paints } from './paint-placement.ts';
import type { Sheet } from './sheet.ts';

export interface Looks {
  readonly selected: number;
  /** Highlights the keys that moved and dims the others. */
  readonly lit: boolean;
  /** If false, keys move without animation. */
  readonly moving: boolean;
}

export interface ChartHooks {
  /** Called on a click or tap with the server's index in the roster, or -1 for none. */
  readonly tapped: (place: number) => void;
  /** Called with the server under the pointer, or null when the pointer leaves. */
  readonly pointed: (at: { readonly place: number; readonly spot: Point } | null) => void;
}

/** The length of a transition in real milliseconds, and the maximum number of keys that it animates. */
const DURATION_MS = 1_300;
const MOST_KEYS = 1_200;

interface Transition {
  readonly began: number;
  readonly keys: readonly MovingKey[];
}

export class PlacementChart {
  private readonly root: HTMLElement;
  private readonly canvas: HTMLCanvasElement;
  private readonly hooks: ChartHooks;
  private readonly ends: (() => void)[] = [];
  private paints: Paints;
  /** How much the figure and its names are enlarged, which the style sheet says in `--enlargement`. */
  private scale = 1;
  private refreshing: ReturnType<typeof setTimeout> | null = null;
  private stats: PlacementStats | null = null;
  private looks: Looks = { selected: -1, lit: false, moving: true };
  private geometry: Geometry | null = null;
  private layer: OffscreenCanvas | null = null;
  private transition: Transition | null = null;
  private frame: number | null = null;

  constructor(root: HTMLElement, canvas: HTMLCanvasElement, hooks: ChartHooks) {
    [this.root, this.canvas, this.hooks] = [root, canvas, hooks];
    this.paints = paintsOf(paletteOf(root));
    const size = new ResizeObserver(() => this.refresh());
    size.observe(root);
    const at = (event: PointerEvent): Point => {
      const box = canvas.getBoundingClientRect();
      return { x: event.clientX - box.x, y: event.clientY - box.y };
    };
    const place = ({ x, y }: Point): number =>
      this.geometry === null || this.stats === null
        ? -1
        : placeAt(this.geometry, this.stats, { x: x / this.scale, y: y / this.scale });
    const onClick = (event: PointerEvent): void => this.hooks.tapped(place(at(event)));
    const onMove = (event: PointerEvent): void => {
      if (event.pointerType === 'mouse') this.hooks.pointed({ place: place(at(event)), spot: at(event) });
    };
    const onLeave = (): void => this.hooks.pointed(null);
    canvas.addEventListener('click', onClick as (event: Event) => void);
    canvas.addEventListener('pointermove', onMove);
    canvas.addEventListener('pointerleave', onLeave);
    this.ends.push(
      () => size.disconnect(),
      () => canvas.removeEventListener('click', onClick as (event: Event) => void),
      () => canvas.removeEventListener('pointermove', onMove),
      () => canvas.removeEventListener('pointerleave', onLeave),
      onThemeChange(() => {
        this.paints = paintsOf(paletteOf(root));
        this.refresh();
      }),
    );
  }

  end(): void {
    for (const end of this.ends) end();
    if (this.refreshing !== null) clearTimeout(this.refreshing);
    if (this.frame !== null) cancelAnimationFrame(this.frame);
  }

  /** `travels` is true if `stats` is one change after the previous statistics, so that the moving keys are animated. */
  show(stats: PlacementStats, looks: Looks, travels: boolean): void {
    const was = this.stats;
    const moves = travels && looks.moving && was !== null && was !== stats && this.geometry !== null;
    [this.stats, this.looks] = [stats, looks];
    if (moves) {
      const { width, height } = this.geometry!;
      const keys = movingKeysOf(
        { geometry: this.geometry!, stats: was },
        { geometry: geometryOf(width, height, stats), stats },
        MOST_KEYS,
      );
      this.transition = { began: performance.now(), keys };
    } else if (was !== stats) {
      this.transition = null;
    }
    // Draw each chart in a separate task, so that the page stays responsive.
    this.refreshing ??= setTimeout(() => {
      this.refreshing = null;
      this.refresh();
    });
  }

  /** Redraws the static parts, and then the current frame. */
  private refresh(): void {
    const { stats } = this;
    const { width, height } = this.root.getBoundingClientRect();
    if (stats === null || width < 10 || height < 10) return;
    const ratio = window.devicePixelRatio || 1;
    this.scale = Number(getComputedStyle(this.root).getPropertyValue('--enlargement')) || 1;
    this.geometry = geometryOf(width / this.scale, height / this.scale, stats);
    const [w, h] = [Math.ceil(width * ratio), Math.ceil(height * ratio)];
    if (this.canvas.width !== w || this.canvas.height !== h) [this.canvas.width, this.canvas.height] = [w, h];
    this.layer ??= new OffscreenCanvas(w, h);
    if (this.layer.width !== w || this.layer.height !== h) [this.layer.width, this.layer.height] = [w, h];
    const ctx = this.layer.getContext('2d') as unknown as CanvasRenderingContext2D | null;
    if (ctx === null) return;
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.clearRect(0, 0, w, h);
    paintPlacement(this.sheet(ctx), ratio * this.scale, this.looks.lit);
    this.invalidate();
  }

  private sheet(ctx: CanvasRenderingContext2D): Sheet {
    return {
      ctx,
      geometry: this.geometry!,
      stats: this.stats!,
      ...this.paints,
      font: getComputedStyle(this.root).fontFamily,
      selected: this.looks.selected,
      down: downOf(this.stats!),
    };
  }

  private invalidate(): void {
    this.frame ??= requestAnimationFrame(() => {
      this.frame = null;
      this.draw();
    });
  }

  private draw(): void {
    const ctx = this.canvas.getContext('2d');
    if (ctx === null || this.layer === null || this.stats === null) return;
    performance.mark('placement');
    const ratio = (window.devicePixelRatio || 1) * this.scale;
    ctx.setTransform(1, 0, 0, 1, 0, 0);
    ctx.clearRect(0, 0, this.canvas.width, this.canvas.height);
    ctx.drawImage(this.layer, 0, 0);
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    const sheet = this.sheet(ctx);
    const { transition } = this;
    const time = transition === null ? 1 : Math.min(1, (performance.now() - transition.began) / DURATION_MS);
    if (transition === null || time >= 1) {
      this.transition = null;
    } else {
      paintMovingKeys(sheet, transition.keys, time);
      this.invalidate();
    }
    paintFollowed(sheet);
    performance.measure('placement', 'placement');
  }
}
