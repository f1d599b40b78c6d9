/**
 * A server: role by shape, term by colour and number, its timer as an arc of what remains, votes as pips. Drawn anew
 * only when its record changes; the arc alone follows time.
 */
import { memo } from 'react';
import type { NodeId } from '#model/protocol.ts';
import type { NodeView } from '#model/view.ts';
import type { NodeRecord } from '#model/world.ts';
import { epochColour } from '#ui/shared/theme/epochs.ts';
import { Arc } from './Arc.tsx';
import { Crown, Cross, Cylinder, PauseBars, VoteDots } from '#ui/run/stage/glyphs.tsx';
import { clipped } from '#ui/run/stage/geometry/labels.ts';
import type { Place } from '#ui/run/stage/geometry/lane.ts';
import { hasNotStarted, stateName } from '#ui/run/stage/names.ts';
import styles from '#ui/run/stage/stage.module.css';
import { keyOf } from '#ui/run/stage/interaction/stops.ts';
import type { StageStrings } from '#ui/run/stage/strings/en.ts';

interface Props {
  readonly place: Place;
  readonly record: NodeRecord;
  readonly look: NodeView;
  readonly name: string;
  /** 'term 3'; null: it has none. `short`: '3', where there is no room for more. */
  readonly epoch: string | null;
  readonly short: string;
  readonly strings: StageStrings;
  readonly hatch: string;
  readonly selected: boolean;
  readonly tabbable: boolean;
  readonly stepping: boolean;
  /** What a full ring stands for, ms. */
  readonly longest: number;
}

/** From the ring to the crown of one that leads and counts votes still, px. */
const OVER_VOTES = 23;
/** Of the words under a server, px. */
const LINE = 14;
const CAPTION = 170;
/** Smaller type is not read, px. */
const LEGIBLE = 8;

export const ServerMark = memo(function ServerMark({
  place,
  record,
  look,
  name,
  epoch,
  short,
  strings,
  hatch,
  selected,
  tabbable,
  stepping,
  longest,
}: Props) {
  const { halfWidth: radius, leastText = 0 } = place;
  const ring = radius >= 30 ? 6 : 4;
  const body = radius - ring - (radius >= 30 ? 3 : 1.5);
  const down = record.status === 'down';
  const leads = look.tone === 'leading' && !down;
  const lower = look.store === true ? radius * 0.16 : 0;
  const sizeOf = (text: string) =>
    Math.min(clamp(radius * 0.3, leastText || 9, 13), (body * 1.75) / (text.length * 0.56));
  const said = down ? (stateName(strings, record) ?? '') : (epoch ?? look.role);
  const fits = sizeOf(said) >= (leastText || LEGIBLE);
  const sub = !down && epoch !== null && !fits ? short : said;
  const inside = sizeOf(sub) >= leastText;
  const below = captions(record, look, strings, said === look.role && fits);
  return (
    <g
      className={styles.server}
      transform={`translate(${place.x} ${place.y})`}
      style={{ color: epochColour(look.epoch) }}
      data-key={keyOf({ type: 'node', node: place.id })}
      data-tone={look.tone}
      data-status={record.status}
      role="button"
      tabIndex={tabbable ? 0 : -1}
      aria-label={name}
      aria-pressed={selected}
      aria-haspopup="menu"
    >
      <title>{name}</title>
      <circle className={styles.hit} r={Math.max(radius + 4, 22)} />
      <circle className={styles.halo} r={radius + 5} />
      {stepping && <circle className={styles.stepping} r={radius + 2} />}
      <Body {...{ record, look, longest, hatch, radius, ring, body }} />
      <text className={styles.id} y={lower - radius * 0.06} fontSize={clamp(radius * 0.42, 12, 18)}>
        {look.label ?? place.id}
      </text>
      <text className={styles.sub} y={lower + Math.max(radius * 0.3, leastText * 0.6)} fontSize={sizeOf(sub)}>
        {inside && sizeOf(sub) > 4.5 && sub}
      </text>
      {leads && <Crown y={-radius - (look.votes.length > 0 ? OVER_VOTES : 8)} size={radius >= 30 ? 9 : 7} />}
      {look.votes.length > 0 && <VoteDots votes={look.votes} radius={radius + 10} />}
      {down && !hasNotStarted(record) && <Cross x={radius * 0.74} y={-radius * 0.74} size={radius >= 30 ? 9 : 7} />}
      {record.status === 'paused' && <PauseBars x={radius * 0.74} y={-radius * 0.74} size={radius >= 30 ? 9 : 7} />}
      <Captions
        lines={inside || below[0]?.startsWith(sub) ? below : [sub, ...below]}
        top={radius + 14}
        id={place.id}
        error={record.error}
      />
    </g>
  );
});

/** `ring`: its width; `body`: the radius of what is inside it. */
function Body({
  record,
  look,
  longest,
  hatch,
  radius,
  ring,
  body,
}: Pick<Props, 'record' | 'look' | 'longest' | 'hatch'> & { readonly [size in 'radius' | 'ring' | 'body']: number }) {
  if (look.store === true) return <Cylinder radius={radius} />;
  const tone = record.status === 'down' ? null : look.tone;
  return (
    <>
      <circle className={styles.track} r={radius - ring / 2} strokeWidth={ring} />
      <Arc
        record={record}
        timer={look.timer}
        longest={longest}
        radius={radius - ring / 2}
        width={ring}
        full={tone === 'leading'}
      />
      <circle className={styles.body} r={body} />
      {tone === 'blocked' && <circle r={body} fill={`url(#${hatch})`} />}
    </>
  );
}

/** The role where its shape is not known to everybody and the body does not say it, badges, a clock that errs. */
function captions(record: NodeRecord, look: NodeView, strings: StageStrings, inside: boolean): readonly string[] {
  if (record.status === 'down') return [];
  const shown = look.tone === 'seeking' || look.tone === 'learning' || look.tone === 'blocked';
  const have = look.votes.filter(({ vote }) => vote === 'have').length;
  const pips = look.votes.length;
  const role = !shown || (inside && pips === 0) ? [] : [pips === 0 ? look.role : strings.votes(look.role, have, pips)];
  const badges = look.badges.filter((badge) => badge !== look.role);
  const clock = record.clock.rate === 1 ? [] : [strings.clock(record.clock.rate)];
  const all = [...role, ...(record.status === 'paused' ? [strings.state.paused] : []), ...badges, ...clock];
  return all.length <= 2 ? all : [all.slice(0, 2).join(' · '), all.slice(2).join(' · ')];
}

function Captions({
  lines,
  top,
  id,
  error,
}: {
  readonly lines: readonly string[];
  readonly top: number;
  readonly id: NodeId;
  readonly error: string | null;
}) {
  return (
    <g className={styles.captions}>
      {lines.map((line, i) => (
        <text key={`${id} ${line}`} y={top + i * LINE}>
          {clipped(line, CAPTION)}
        </text>
      ))}
      {error !== null && (
        <text className={styles.error} y={top + lines.length * LINE}>
          {clipped(error, CAPTION)}
          <title>{error}</title>
        </text>
      )}
    </g>
  );
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(max, value));
}
