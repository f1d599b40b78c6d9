/** A timer in a sentence. Most timers are named after what they are for, such as '重试'. */
export const timerText = (name: string): string => (name.endsWith('定时器') ? name : `“${name}”定时器`);
