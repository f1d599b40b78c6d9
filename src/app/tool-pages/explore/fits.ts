/** Checks made before a search starts: whether its bounds fit, and whether symmetry reduction applies. */
export { budgetsFit } from '#checks/explore/plugin/faults.ts';
export { symmetricNodes } from '#checks/explore/plugin/symmetry.ts';
