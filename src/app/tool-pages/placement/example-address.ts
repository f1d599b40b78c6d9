/** The readable addresses of the placement tool. Links need them without the lab's code. */
import type { ExampleId } from './examples.ts';

export const PLACEMENT_ADDRESS = '#/placement';

export const addressOfExample = (id: ExampleId): string => `${PLACEMENT_ADDRESS}?example=${id}`;

export const addressOfScheme = (id: string): string => `${PLACEMENT_ADDRESS}?scheme=${id}`;
