import { defineStrings } from '#model/language.ts';

const en = {
  time: 'Time in the charts',
  warmUp: 'Warm-up',
  keys: (action: string) => `Use the arrow keys to read values. Enter: ${action}.`,
  goTo: 'Go to this time',
  seconds: (seconds: string) => `${seconds} s`,
  percent: (number: string) => `${number}%`,
  interval: (from: string, to: string) => `${from}–${to} s`,
  noData: 'No data yet.',
  notRunning: 'not running',
  range: (label: string, low: string, high: string, at: string) =>
    `${label} ranges from ${low} to ${high}, with its peak at ${at}.`,
  spread: (low: string, high: string) => `The values range from ${low} to ${high}.`,
  mostCommon: 'most common',
  fewer: 'fewer',
  more: 'more',
  marks: 'Events on the time axis',
  andMore: (label: string, others: number) => `${label} +${others}`,
};

export const chartStrings = defineStrings('charts', en);
