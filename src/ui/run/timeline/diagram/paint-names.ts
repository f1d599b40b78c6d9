/** Paints the names before the lanes: each node's, with its epoch at the current event, and those of their sites. */
import { siteRunsOf } from '#app/play/tracks/site-runs.ts';
import { segmentAt, type Lane } from '#app/play/tracks/tracks.ts';
import { shortNames } from '#app/run/short-names.ts';
import { cutToWidth, textWidth } from '#base/text-width.ts';
import { laneAt } from '#ui/shared/drawing/layout.ts';
import { write } from '#ui/shared/drawing/sheet.ts';
import type { Scene } from './scene.ts';

const FONT_PX = { name: 12, site: 11 } as const;
/** The usual margin has room for names up to the first width. Those over the second are shortened. */
const NAME_PX = { usual: 24, longest: 90 } as const;
const LONGEST_SITE_PX = 80;
/** The height of the sites' names above vertical lanes. */
const SITE_ROW_PX = 16;

/** How much more room than usual the names need before the lanes, in px. */
export function extraRoomForNames(lanes: readonly Lane[], isVertical: boolean): number {
  const widest = isVertical ? 0 : widestOf(labelsOf(lanes, NAME_PX.longest), FONT_PX.name);
  return roomForSites(lanes, isVertical) + Math.max(0, widest - NAME_PX.usual);
}

const widestOf = (texts: readonly string[], size: number): number =>
  Math.ceil(Math.max(0, ...texts.map((text) => textWidth(text, size))));

function roomForSites(lanes: readonly Lane[], isVertical: boolean): number {
  const sites = lanes.flatMap(({ site }) => site ?? []);
  if (sites.length === 0) return 0;
  return isVertical ? SITE_ROW_PX : Math.min(LONGEST_SITE_PX, widestOf(sites, FONT_PX.site)) + 12;
}

function labelsOf(lanes: readonly Lane[], room: number): readonly string[] {
  const servers = lanes.flatMap(({ label, client }) => (client ? [] : [label]));
  const short = widestOf(servers, FONT_PX.name) > room ? shortNames(servers) : undefined;
  return lanes.map(({ label }) => cutToWidth(short?.get(label) ?? label, FONT_PX.name, room));
}

export function paintNames(scene: Scene): void {
  const { ctx, layout, palette, tracks, state } = scene;
  ctx.fillStyle = palette('var(--surface)');
  ctx.fillRect(0, layout.ruler, layout.start - 2, Math.max(layout.foot, layout.height));
  const size = Math.max(9, Math.min(FONT_PX.name, layout.pitch));
  // If the lanes are too close together for all names, only some are labelled.
  const every = Math.ceil((layout.vertical ? 22 : 8) / layout.pitch);
  const labels = labelsOf(tracks.lanes, layout.vertical ? Math.max(30, every * layout.pitch) : NAME_PX.longest);
  const start = roomForSites(tracks.lanes, layout.vertical);
  paintSites(scene, start);
  tracks.lanes.forEach((lane, index) => {
    if (index % every !== 0) return;
    const across = laneAt(layout, index);
    const segment = segmentAt(lane, state.time, state.cursor);
    const isDown = segment?.status === 'down';
    const isChosen = state.selection?.type === 'node' && state.selection.node === lane.id;
    const usual = isDown ? 'var(--ink-faint)' : lane.client ? 'var(--ink-soft)' : 'var(--ink)';
    const name = { fill: isChosen ? 'var(--accent)' : usual, bold: !lane.client };
    const epoch =
      isDown || !segment?.epoch ? '' : scene.strings.epochShort(scene.epochWord, scene.epochText(segment.epoch));
    const tint = { fill: scene.epochColour(segment?.epoch ?? null), bold: true };
    if (layout.vertical) {
      write(scene, labels[index]!, start + (epoch === '' ? 20 : 13), across, { ...name, size: 12, align: 'center' });
      write(scene, epoch, start + 28, across, { ...tint, size: 10.5, align: 'center' });
    } else {
      const isLong = epoch.length > 3;
      write(scene, labels[index]!, start + 16, across, { ...name, size });
      write(scene, epoch, layout.start - (isLong ? 6 : 8), across, {
        ...tint,
        size: size - (isLong ? 2 : 1),
        align: 'right',
      });
    }
  });
}

/** Each site has its name and a line along the names of its servers. */
function paintSites(scene: Scene, room: number): void {
  const { ctx, layout, palette, tracks } = scene;
  const reach = 0.4 * layout.pitch;
  for (const { site, first, last } of siteRunsOf(tracks.lanes)) {
    const [from, to] = [laneAt(layout, first) - reach, laneAt(layout, last) + reach];
    ctx.fillStyle = palette('var(--line-strong)');
    ctx.fillRect(room + (layout.vertical ? 2 : 9), from, 1, to - from);
    const text = cutToWidth(site, FONT_PX.site, layout.vertical ? (last - first + 1) * layout.pitch : LONGEST_SITE_PX);
    const style = { fill: 'var(--ink-soft)', size: FONT_PX.site, align: layout.vertical ? 'center' : 'right' } as const;
    write(scene, text, layout.vertical ? 9 : room + 3, (from + to) / 2, style);
  }
}
