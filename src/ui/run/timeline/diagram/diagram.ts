/**
 * The diagram's controller. It redraws one canvas at most once per frame, and only when something has changed. It
 * listens to the lab, the window and the pointer directly, so playback causes no React renders.
 */
import { select, zoom, zoomIdentity, type D3ZoomEvent, type ZoomBehavior } from 'd3';
import { shallow } from 'zustand/vanilla/shallow';
import { clientsOf, latestAt } from '#app/run/branch.ts';
import type { Lab } from '#app/lab.ts';
import { viewOf } from '#app/plugins/plugin-view.ts';
import type { LabState } from '#app/state.ts';
import type { Viewport } from '#app/screen/timeline.ts';
import type { Size } from '#base/geometry.ts';
import { magnificationOf } from '#ui/shared/drawing/magnification.ts';
import { focusOf } from '#ui/run/focus.ts';
import { endTime } from '#ui/run/timeline/commands.ts';
import { matchesOf, type Matches } from '#ui/run/timeline/filter.ts';
import { placeFlags, type PlacedFlag } from '#ui/run/timeline/flags/flag-places.ts';
import { fitToMessages } from './first-window.ts';
import { FrameBudget } from './frame-budget.ts';
import { hitAt, type Hit } from './hit.ts';
import { layoutOf, alongAndAcross, type Layout } from '#ui/shared/drawing/layout.ts';
import { extraRoomForNames } from './paint-names.ts';
import { paint } from './paint.ts';
import { onThemeChange, paletteOf, type Palette } from '#ui/shared/drawing/palette.ts';
import type { Scene } from './scene.ts';
import { sceneOf } from './scene-of.ts';
import { extendTracks, tracksOf, type Tracks } from '#app/play/tracks/tracks.ts';
import { serversOf } from '#model/servers.ts';
import { clamped, panned, SCALE, timeAt, zoomed } from '#ui/shared/drawing/viewport.ts';
import { following } from '#ui/shared/drawing/follow-time.ts';
import type { TimelineStrings } from '#ui/run/timeline/strings/en.ts';
import { alongOf } from '#ui/shared/drawing/sheet.ts';

/** The maximum time per frame spent on processing new moments, in real milliseconds. */
const BUDGET_MS = 6;
const PORTION = 50;

export interface Parts {
  readonly root: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly handle: HTMLElement;
}

export interface Hooks {
  readonly flags: (placed: readonly PlacedFlag[], scene: Scene) => void;
  /** `hit` is null if nothing is under the pointer. The coordinates are in px from the corner of the diagram. */
  readonly hover: (hit: Hit | null, x: number, y: number) => void;
}

export class Diagram {
  scene: Scene | null = null;
  private readonly lab: Lab;
  private readonly parts: Parts;
  private readonly hooks: Hooks;
  private readonly strings: TimelineStrings;
  private readonly narrow = matchMedia('(width < 700px)');
  private readonly stillness = matchMedia('(prefers-reduced-motion: reduce)');
  private readonly zooming: ZoomBehavior<HTMLElement, unknown>;
  private readonly ends: (() => void)[] = [];
  private readonly budget = new FrameBudget();
  private palette: Palette;
  private font: string;
  private frame: number | null = null;
  private shown: { time: number; run: unknown; cursor: number; length: number } = {
    time: -1,
    run: null,
    cursor: -1,
    length: -1,
  };
  private matches: { readonly query: string; readonly nodes: string; readonly matches: Matches } | null = null;
  /** The run whose first window has been chosen. */
  private fittedRun: unknown = null;
  private scrubbing = false;
  private magnification = 1;
  /** Null after a resize. Measuring in every frame would force a layout of whatever React has just changed. */
  private size: Size | null = null;

  constructor(lab: Lab, parts: Parts, strings: TimelineStrings, hooks: Hooks) {
    this.lab = lab;
    this.parts = parts;
    this.strings = strings;
    this.hooks = hooks;
    this.palette = paletteOf(parts.root);
    this.font = getComputedStyle(parts.root).fontFamily;
    this.zooming = this.zoomBehavior();
    this.listen();
    this.invalidate();
  }

  /** Schedules a redraw for the next frame. */
  readonly invalidate = (): void => {
    this.frame ??= requestAnimationFrame((now) => {
      this.frame = null;
      if (this.lab.store.getState().status !== 'playing' || this.budget.allows(now)) this.draw();
      else this.invalidate();
    });
  };

  dispose(): void {
    if (this.frame !== null) cancelAnimationFrame(this.frame);
    this.frame = -1;
    select(this.parts.root).on('.zoom', null);
    for (const end of this.ends) end();
  }

  /** Moves to a time, showing the last moment at or before it. */
  seek(time: number): void {
    const { branch } = this.lab.store.getState();
    const head = branch.moments.at(-1)!.world.now;
    this.lab.seek(latestAt(branch, time), Math.min(head, Math.max(0, time)));
  }

  /** Returns the virtual time at a point on the page. */
  timeUnder(event: { readonly clientX: number; readonly clientY: number }): number {
    const { scene } = this;
    if (scene === null) return 0;
    const [along] = this.locate(event);
    return Math.max(0, timeAt(scene.viewport, along - scene.layout.start));
  }

  /** Returns what a click at a point on the page would hit. */
  hitUnder(event: Pick<MouseEvent, 'clientX' | 'clientY'>): Hit {
    return hitAt(this.scene!, ...this.locate(event), matchMedia('(pointer: coarse)').matches ? 14 : 6);
  }

  /** Returns the CSS position of a time in the diagram. */
  placeOf(time: number): { readonly left?: number; readonly top?: number } {
    if (this.scene === null) return {};
    const along = alongOf(this.scene, time);
    return this.scene.layout.vertical ? { top: along } : { left: along };
  }

  private locate(event: Pick<MouseEvent, 'clientX' | 'clientY'>): readonly [along: number, across: number] {
    return alongAndAcross(this.scene!.layout, ...this.pointOf(event));
  }

  private pointOf({ clientX, clientY }: Pick<MouseEvent, 'clientX' | 'clientY'>): readonly [x: number, y: number] {
    const { left, top } = this.parts.root.getBoundingClientRect();
    return [(clientX - left) / this.magnification, (clientY - top) / this.magnification];
  }

  // Frames

  /** Slow playback moves the diagram by less than a pixel in most frames, which is not worth a repaint. */
  private isVisibleChange(state: LabState, was: LabState): boolean {
    if (state.status !== 'playing' || !shallow({ ...state, time: was.time }, was)) return true;
    return Math.abs(state.time - this.shown.time) * this.lab.timeline.getState().viewport.scale >= 1;
  }

  private draw(): void {
    const { canvas } = this.parts;
    const { width, height } = (this.size ??= this.measure());
    if (width < 20 || height < 20) return;
    const begun = performance.now();
    const state = this.lab.store.getState();
    const tracks = this.takeIn(state, begun);
    const isVertical = this.narrow.matches;
    const layout = layoutOf(
      width,
      height,
      tracks.lanes.length,
      isVertical,
      extraRoomForNames(tracks.lanes, isVertical),
    );
    const viewport = this.windowFor(state, layout, tracks);
    const ratio = (window.devicePixelRatio || 1) * this.magnification;
    if (canvas.width !== Math.round(width * ratio) || canvas.height !== Math.round(height * ratio)) {
      canvas.width = Math.round(width * ratio);
      canvas.height = Math.round(height * ratio);
    }
    const sheet = { ctx: canvas.getContext('2d')!, ratio, layout, viewport, palette: this.palette, font: this.font };
    const { query, hideHeartbeats, order, markers } = this.lab.timeline.getState();
    const matches = this.matchesFor(query, state);
    const scene = sceneOf(sheet, state, tracks, { strings: this.strings, matches, hideHeartbeats, order, markers });
    this.scene = scene;
    const taken = Array.from({ length: layout.rows }, (): (readonly [number, number])[] => []);
    this.hooks.flags(placeFlags(scene, taken), scene);
    paint(scene, taken);
    this.placeHandle(scene);
    // Entries are cleared immediately, so they cost something only when they are observed, as in the benchmarks.
    performance.measure('timeline', { start: begun });
    performance.clearMeasures('timeline');
  }

  private measure(): Size {
    const { root } = this.parts;
    this.magnification = magnificationOf(root);
    return { width: root.clientWidth, height: root.clientHeight };
  }

  private takeIn(state: LabState, begun: number): Tracks {
    const focus = focusOf(state.branch, this.lab.timeline.getState().focus);
    const tracks = tracksOf(state.branch, viewOf(state.plugin, state.language), focus);
    const length = Math.min(state.length, state.branch.moments.length);
    do {
      extendTracks(tracks, state.branch, Math.min(length, tracks.length + PORTION));
      if (tracks.length < length && performance.now() - begun > BUDGET_MS) {
        this.invalidate();
        break;
      }
    } while (tracks.length < length);
    return tracks;
  }

  private matchesFor(query: string, { branch }: LabState): Matches {
    const nodes = [...serversOf(branch), ...clientsOf(branch)];
    if (this.matches?.query !== query || this.matches.nodes !== nodes.join())
      this.matches = { query, nodes: nodes.join(), matches: matchesOf(query, nodes) };
    return this.matches.matches;
  }

  /**
   * Returns this frame's viewport, adjusted to the canvas size, the current run and, when following, the current time.
   */
  private windowFor(state: LabState, layout: Layout, tracks: Tracks): Viewport {
    const { viewport: stored, follow } = this.lab.timeline.getState();
    const run = state.branches[0]!.scenario;
    let viewport: Viewport = stored.extent === layout.extent ? stored : { ...stored, extent: layout.extent };
    const isPushedOut = state.time <= timeAt(stored, stored.extent) && state.time > timeAt(viewport, viewport.extent);
    if (this.fittedRun !== run && tracks.arrows.items.length > 0 && tracks.length >= state.length) {
      this.fittedRun = run;
      if (follow && stored.scale === SCALE.first) viewport = fitToMessages(viewport, tracks, state.time);
    }
    // A diagram that has just opened or narrowed shows what led to the current time, and not an empty new page.
    if (this.shown.run !== run || isPushedOut) viewport = following(viewport, state.time, true);
    else if (follow && this.shown.time !== state.time) viewport = following(viewport, state.time, !this.still(state));
    viewport = clamped(viewport, endTime(this.lab), state.branch.origin?.world.now);
    this.shown = { ...this.shown, time: state.time, run };
    if (!same(viewport, stored)) {
      this.lab.timeline.setState({ viewport });
      this.hooks.hover(null, 0, 0);
    }
    this.syncZoom(viewport, layout);
    return viewport;
  }

  private still({ preferences: { motion } }: LabState): boolean {
    return motion === 'reduced' || (motion === 'system' && this.stillness.matches);
  }

  private placeHandle({ layout, viewport, state }: Scene): void {
    const { handle } = this.parts;
    const exact = (state.time - viewport.start) * viewport.scale;
    const along = layout.start + Math.max(0, Math.min(layout.extent, exact));
    handle.style.height = layout.vertical ? '' : `${layout.foot}px`;
    handle.style.transform = layout.vertical ? `translateY(${along}px)` : `translateX(${along}px)`;
    handle.dataset['away'] = String(exact < -1 || exact > layout.extent + 1);
    if (this.shown.cursor === state.cursor && this.shown.length === state.length) return;
    this.shown = { ...this.shown, cursor: state.cursor, length: state.length };
    handle.setAttribute('aria-valuemax', String(state.length - 1));
    handle.setAttribute('aria-valuenow', String(state.cursor));
    handle.setAttribute('aria-valuetext', this.strings.position(state.cursor, state.length - 1, state.time));
  }

  // Pointer

  private listen(): void {
    const { root } = this.parts;
    const on = <K extends keyof HTMLElementEventMap>(
      type: K,
      listener: (event: HTMLElementEventMap[K]) => void,
    ): void => {
      root.addEventListener(type, listener, { passive: false });
      this.ends.push(() => root.removeEventListener(type, listener));
    };
    const size = new ResizeObserver(() => {
      this.size = null;
      this.invalidate();
    });
    size.observe(root);
    this.ends.push(
      () => size.disconnect(),
      this.lab.store.subscribe((state, was) => this.isVisibleChange(state, was) && this.invalidate()),
      this.lab.timeline.subscribe(this.invalidate),
      onThemeChange(() => {
        this.palette = paletteOf(root);
        this.font = getComputedStyle(root).fontFamily;
        this.invalidate();
      }),
    );
    select(root).call(this.zooming).on('dblclick.zoom', null);
    on('pointerdown', (event) => this.beginScrub(event));
    on('pointermove', (event) => this.pointerMoved(event));
    on('pointerup', () => {
      this.scrubbing = false;
    });
    on('pointercancel', () => {
      this.scrubbing = false;
    });
    on('pointerleave', () => this.hooks.hover(null, 0, 0));
    on('click', (event) => this.clicked(event));
    on('wheel', (event) => this.wheelAcross(event));
  }

  private zoomBehavior(): ZoomBehavior<HTMLElement, unknown> {
    return zoom<HTMLElement, unknown>()
      .scaleExtent([SCALE.least, SCALE.most])
      .clickDistance(4)
      .filter((event: MouseEvent | TouchEvent | WheelEvent) => this.zoomable(event))
      .on('zoom', (event: D3ZoomEvent<HTMLElement, unknown>) => this.zoomedBy(event));
  }

  private zoomable(event: MouseEvent | TouchEvent | WheelEvent): boolean {
    if (this.scene === null) return false;
    if (event.type === 'wheel') return !this.lab.store.getState().embedded && !sideways(event as WheelEvent);
    if ('button' in event && (event.button !== 0 || event.ctrlKey)) return false;
    return event.target === this.parts.canvas && !this.scrubbing;
  }

  private zoomedBy({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>): void {
    const { scene } = this;
    if (scene === null || !(sourceEvent instanceof Event)) return;
    const { viewport, follow } = this.lab.timeline.getState();
    const head = endTime(this.lab);
    const scale = transform.k;
    const pans = Math.abs(scale / viewport.scale - 1) < 1e-9;
    const offset = (scene.layout.vertical ? transform.y : transform.x) / this.magnification;
    const present = (scene.state.time - viewport.start) * viewport.scale;
    const kept = follow && scene.state.status === 'playing' && !pans;
    const next = kept
      ? zoomed(viewport, scale / viewport.scale, present, head)
      : clamped({ ...viewport, scale, start: (scene.layout.start - offset) / scale }, head);
    this.hooks.hover(null, 0, 0);
    this.lab.timeline.setState({ viewport: next, follow: follow && !pans });
    this.syncZoom(next, scene.layout);
  }

  /** Updates d3's own zoom state to match our viewport. */
  private syncZoom({ start, scale }: Viewport, { vertical, start: begin }: Layout): void {
    const offset = (begin - start * scale) * this.magnification;
    select(this.parts.root).property(
      '__zoom',
      zoomIdentity.translate(vertical ? 0 : offset, vertical ? offset : 0).scale(scale),
    );
  }

  private wheelAcross(event: WheelEvent): void {
    if (!sideways(event) || this.lab.store.getState().embedded) return;
    event.preventDefault();
    const { viewport } = this.lab.timeline.getState();
    const pixels = event.deltaX === 0 ? event.deltaY : event.deltaX;
    this.lab.timeline.setState({ viewport: panned(viewport, pixels, endTime(this.lab)), follow: false });
  }

  private beginScrub(event: PointerEvent): void {
    if (event.button !== 0 || this.scene === null) return;
    const onHandle = this.parts.handle.contains(event.target as Node);
    if (!onHandle && (event.target !== this.parts.canvas || this.locate(event)[1] > this.scene.layout.ruler)) return;
    this.scrubbing = true;
    this.parts.root.setPointerCapture(event.pointerId);
    if (!onHandle) this.seek(this.timeUnder(event));
    this.parts.handle.focus({ preventScroll: true });
    event.preventDefault();
  }

  private pointerMoved(event: PointerEvent): void {
    if (this.scene === null) return;
    if (this.scrubbing) return this.seek(this.timeUnder(event));
    if (event.pointerType === 'touch' || event.buttons !== 0 || event.target !== this.parts.canvas)
      return this.hooks.hover(null, 0, 0);
    const [along, across] = this.locate(event);
    const hit = hitAt(this.scene, along, across, 6);
    this.parts.canvas.style.cursor =
      across < this.scene.layout.ruler ? 'ew-resize' : hit.type === 'time' ? '' : 'pointer';
    this.hooks.hover(hit, ...this.pointOf(event));
  }

  private clicked(event: MouseEvent): void {
    if (this.scene === null || event.target !== this.parts.canvas) return;
    const [along, across] = this.locate(event);
    if (across < this.scene.layout.ruler) return;
    this.parts.handle.focus({ preventScroll: true });
    this.choose(this.hitUnder(event), along < this.scene.layout.start);
  }

  /** Selects the item that was hit and moves to its time. */
  private choose(hit: Hit, onName: boolean): void {
    const { lab } = this;
    switch (hit.type) {
      case 'arrow': {
        const { packet, end } = hit.arrow;
        lab.select({ type: 'packet', packet: packet.id, seq: packet.seq });
        if (hit.near === 'sending') return lab.seek(packet.seq);
        if (hit.near === 'end' && end !== null) return lab.seek(end.seq);
        return this.seek(
          Math.max(
            packet.sent,
            Math.min(hit.time, end === null || end.seq === packet.seq ? packet.due : end.at - 0.01),
          ),
        );
      }
      case 'bar':
        lab.select({ type: 'operation', op: hit.bar.op });
        return this.seek(hit.time);
      case 'lane':
        lab.select({ type: 'node', node: hit.lane.id });
        return onName ? undefined : this.seek(hit.time);
      case 'time':
        return this.seek(hit.time);
    }
  }
}

function sideways(event: WheelEvent): boolean {
  return event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
}

function same(a: Viewport, b: Viewport): boolean {
  return a.start === b.start && a.scale === b.scale && a.extent === b.extent;
}
