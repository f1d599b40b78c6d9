/** An address as a QR code, black on white in every theme. */
import { encode } from 'uqr';
import { element } from './svg.ts';

/** Characters. The code of a longer address is too fine to be scanned from a slide or a sheet. */
export const LONGEST_ADDRESS = 1_500;
/** px */
const MODULE = 2;

/** `size`: px, with the quiet zone. null: the address is too long. */
export function qrCode(address: string): { readonly size: number; readonly image: SVGElement } | null {
  if (address.length > LONGEST_ADDRESS) return null;
  const { data, size } = encode(address, { border: 4 });
  const d = data.flatMap((row, y) => row.map((dark, x) => (dark ? `M${x} ${y}h1v1h-1z` : ''))).join('');
  const image = element(
    'g',
    { transform: `scale(${MODULE})`, 'shape-rendering': 'crispEdges' },
    element('rect', { width: size, height: size, fill: '#fff' }),
    element('path', { d, fill: '#000' }),
  );
  return { size: size * MODULE, image };
}
