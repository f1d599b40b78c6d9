/** For `ui`, which may not import `hosts`. */
export { inSlices, slices } from '#hosts/event-loop.ts';
