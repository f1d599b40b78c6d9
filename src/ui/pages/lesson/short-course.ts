import { createStore } from 'zustand/vanilla';

/** The reader takes only the lessons of the short course. */
export const shortCourse = createStore<boolean>(() => false);
