/** What is possible at all, before a search can be started: its bounds, and whether like servers can be exchanged. */
export { budgetsFit } from '#checks/explore/plugin/faults.ts';
export { symmetricNodes } from '#checks/explore/plugin/symmetry.ts';
