/** The regular expressions that find the events of a log. */

/**
 * `lines` has the groups `event` and `host`, and optionally `clock`, `time` and others. `executions` matches the
 * delimiter between executions, or is empty.
 */
export interface Expressions {
  readonly lines: string;
  readonly executions: string;
}

/** ShiViz's default expression. */
export const DEFAULT_EXPRESSION = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;
export const GOVECTOR_EXPRESSION = String.raw`(?<host>\S*) (?<clock>{.*})\n(?<event>.*)`;
/** The layouts of logs with vector clocks that are detected automatically. */
export const KNOWN_EXPRESSIONS: readonly Expressions[] = [
  { lines: String.raw`^(?<timestamp>\d+) (?<event>.*)\n(?<host>\S*) (?<clock>{.*})`, executions: '' },
  { lines: DEFAULT_EXPRESSION, executions: '' },
  { lines: GOVECTOR_EXPRESSION, executions: '' },
  {
    lines: String.raw`\[\w+\] \[(?<date>([^ ]+ [^ ]+))\] [^ ]+ \[akka://[^/]+/user/(?<host>\w+)\] (?<clock>.*\}) (?<event>.*)`,
    executions: '',
  },
  {
    lines: String.raw`^State [0-9]+: <(?<event>\w*) .*>\n\/\\ Host = (?<host>.*)\n\/\\ Clock = "(?<clock>.*)"`,
    executions: '',
  },
];
/** Starting points that the page offers for logs without vector clocks. */
export const COLLECTED_LOG_EXPRESSIONS: readonly string[] = [
  // docker compose logs, perhaps with --timestamps
  String.raw`^(?<host>[\w.-]+) *\| (?:(?<time>\d{4}-\d\d-\d\dT\S+) )?(?<event>.*)$`,
  // kubectl logs --prefix
  String.raw`^\[pod\/(?<host>[^\/\]]+)\/[^\]]+\] (?:(?<time>\d{4}-\d\d-\d\dT\S+) )?(?<event>.*)$`,
  // journalctl -o short-iso, and modern syslog
  String.raw`^(?<time>\d{4}-\d\d-\d\dT\S+) (?<host>[\w.-]+) (?<event>[\w.\/()-]+(?:\[\d+\])?: .*)$`,
  // syslog
  String.raw`^(?<time>[A-Z][a-z]{2} [ \d]\d \d\d:\d\d:\d\d) (?<host>[\w.-]+) (?<event>[\w.\/()-]+(?:\[\d+\])?: .*)$`,
];
export const EXECUTION_DELIMITER = '^=== (?<trace>.*) ===$';

/**
 * What the usual expressions of ShiViz are compiled as. They have no anchor, so they would take quadratic time on a long line
 * that does not match; a prefix skips the positions at which no match can begin. The line of a clock may also be padded.
 */
const COMPILED: ReadonlyMap<string, string> = new Map([
  [DEFAULT_EXPRESSION, String.raw`(?:^|(?<=\})(?=[^}\n]*\n))(?<event>.*)\n[ \t]*(?<host>\S*)[ \t](?<clock>{.*})`],
  [GOVECTOR_EXPRESSION, String.raw`^(?=.*\}[ \t]*\n).*?(?<!\S)(?<host>\S*)[ \t](?<clock>{.*})[ \t]*\n(?<event>.*)`],
]);

/** Returns the source to compile. Named groups may be written as in Python and Go: `(?P<host>…)`. */
export function toJavaScript(expression: string): string {
  const source = expression.replaceAll('(?P<', '(?<').replace(/\(\?P=(\w+)\)/g, String.raw`\k<$1>`);
  return COMPILED.get(source) ?? source;
}

export function hasGroup(expression: string, group: string): boolean {
  return expression.includes(`(?<${group}>`) || expression.includes(`(?P<${group}>`);
}
