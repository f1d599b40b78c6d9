/** Samples in a legend have a colour that their picture has: that of its newest epoch. Style sheets read it as `--sample`. */
import type { CSSProperties } from 'react';
import { momentOf } from '#app/state.ts';
import { lookOfNode } from './looks.ts';
import { epochColour } from '#ui/shared/theme/epochs.ts';
import { useLabState, useView } from '#ui/shared/use-lab.ts';

type Epochs = readonly (number | null)[];

/** `epochs`: all that are painted in the picture. */
export function sampleColour(epochs: Epochs): CSSProperties {
  return { '--sample': epochColour(Math.max(0, ...epochs.map((epoch) => epoch ?? 0))) } as CSSProperties;
}

/** Where nodes are painted in the colours of their epochs: those of the moment on screen. */
export function useEpochs(): Epochs {
  const view = useView();
  const { nodes } = useLabState(momentOf).world;
  return Object.entries(nodes).map(([id, record]) => lookOfNode(view, record, id).epoch);
}
