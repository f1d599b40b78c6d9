import type { CSSProperties } from 'react';
import { seatColour } from '#model/panels/server-ring.ts';
import { paletteColour } from '#app/plugins/epoch-colours.ts';

/** Sets `--owner` to the colour of the server at this position. */
export const ownerStyle = (position: number): CSSProperties =>
  ({ '--owner': paletteColour(seatColour(position)) }) as CSSProperties;
