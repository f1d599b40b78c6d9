export interface ReferenceStrings {
  readonly title: string;
  readonly text: string;
  readonly works: string;
  readonly reports: string;
  /** Of a citation: what a click does. */
  readonly open: string;
}
