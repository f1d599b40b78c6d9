/** The values of the scenario picker's items that are not scenarios. They are never selected. */

/** Shows the remaining scenarios. */
export const ALL = '(all)';
export const BACK = '(back)';
export const RESTART = '(restart)';
