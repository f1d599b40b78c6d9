import { createStore } from 'zustand/vanilla';
import type { Lab } from '#app/lab.ts';
import { cachedPerObject } from '#base/maps.ts';

/** The key of the message whose row in the Network drawer is under the pointer or has the focus. The stage outlines it. */
export const pointedMessageOf = cachedPerObject((_lab: Lab) => createStore<string | null>(() => null));
